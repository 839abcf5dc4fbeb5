package io.omerta.node.guest;

/** Why a frame of a machine was dropped. */
public enum FrameFault {
    /** Shorter than what it says it is. */
    LENGTH,
    /** Neither ARP nor IPv4, or of a protocol that is not carried. */
    PROTOCOL,
    /** From an address that is not the machine's. */
    SENDER,
    /** To everybody, or to a group. */
    RECEIVER,
    /** A part of a packet: no packet need be longer than a frame. */
    FRAGMENT,
    /** More connections than a machine may have, or more frames while it reads none. */
    TOO_MANY,
    /** A part of a connection that does not exist. */
    NO_CONNECTION
}
