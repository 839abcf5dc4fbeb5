package io.omerta.protocol.explore.search;

/**
 * A property that does not hold.
 *
 * @param property its name, as in {@code Report#properties}
 * @param detail where and how, one line
 */
public record Violation(String property, String detail) {}
