package io.omerta.node.stream;

/**
 * Where a stream is to lead.
 *
 * @param address IPv4 address, as a number: where the machine wants to go, or who wants to reach it; 0 for its consumer
 * @param port of TCP
 */
public record Target(int address, int port) {}
