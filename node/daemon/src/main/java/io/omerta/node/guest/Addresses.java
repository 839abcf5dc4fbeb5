package io.omerta.node.guest;

/** Addresses in the network of a machine, as numbers. */
public final class Addresses {
    /** The network is 10.0.2.0/24. */
    public static final int NETWORK = 10 << 24 | 2 << 8;

    /** The machine, or the first one of a private network; the others follow. */
    public static final int MACHINE = NETWORK | 15;

    /** How many machines have a place in a private network. */
    public static final int MACHINES_MAX = 240;

    public static final int ROUTER = NETWORK | 2;

    /** Answers questions for names. */
    public static final int NAMES = NETWORK | 3;

    /** The consumer's own computer, as far as it opens ports of its loopback. */
    public static final int CONSUMER = NETWORK | 4;

    /** Of the names in this network. A machine is told to try it, since systemd asks no server for a name without a dot. */
    public static final String DOMAIN = "swarm";

    static final int MASK = 0xffffff00;

    /** The hardware address of the machine's card. */
    public static final String MACHINE_CARD = "52:54:00:12:34:56";

    static final long MACHINE_CARD_NUMBER = 0x525400123456L;
    static final long NODE_CARD_NUMBER = 0x525500123457L;

    private Addresses() {}
}
