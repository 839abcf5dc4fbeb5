package io.omerta.cli.node;

/** What a running node is asked, each by a command of the same name. */
enum NodeQuestion {
    STATUS("Show the status of a running node.", "", ""),
    PEERS("List the peers of a running node.", "", ""),
    MEMBERS("Show the member list, and known peers that are not on it.", "", ""),
    NAT("Show the node's NAT type and its relays.", "", ""),
    RELAY("Show the traffic that the node relays for others.", "", ""),
    PING("Measure the round trip to a peer.", "peer", "id of the peer, long or short"),
    TX("List the sessions that a running node takes part in.", "session", "beginning of the id of one session"),
    CHAIN("Show the last blocks of a node's chain.", "blocks", "how many"),
    WALLET("Show the balance, debts, earnings and trust limits.", "", ""),
    TRUST(
            "Set the trust limit for a member. It replaces what admission and trade have given, and clears what is unpaid. A dishonest member can cost you its limit.",
            "peer",
            "PEER=AMOUNT, such as anna=20; PEER=0 trusts it no longer"),
    INVITE(
            "Create an invite. It contains the network's key, so keep it secret.",
            "address",
            "public HOST:PORT of this node; its LAN, IPv6 and mapped addresses are added"),
    CONNECT(
            "Call a member at an address. The node repeats this after each start. Two homes connect if each calls the other.",
            "address",
            "the member's public HOST or HOST:PORT"),
    NAME("Give a peer a name to use in other commands.", "peer", "PEER=NAME; PEER= takes the name away"),
    HANDOVER(
            "Make another member the steward. The witnesses sign off first, and only that member can hand it back.",
            "peer",
            "id or name of a listed, connected member"),
    REKEY(
            "Replace a lost steward. Without an argument this node asks to be appointed, under a new network key. With its invite, a member follows it.",
            "key",
            "nothing for a new key, an invite that has it (- reads it from standard input), or \"done\" to forget the former one"),
    RELOAD("Reload the configuration of a running node.", "", ""),
    STOP("Stop a running node. First lists the VMs that this ends.", "", "");

    private final String description;
    private final String argument;
    private final String meaning;

    NodeQuestion(String description, String argument, String meaning) {
        this.description = description;
        this.argument = argument;
        this.meaning = meaning;
    }

    /** For the usage text. */
    String description() {
        return description;
    }

    /** Name of what may be given beside the command, or an empty text. */
    String argument() {
        return argument;
    }

    /** What the argument is. */
    String meaning() {
        return meaning;
    }

    /** Whether the question makes no sense without its argument. */
    boolean needsArgument() {
        return this == PING || this == CONNECT || this == NAME || this == TRUST || this == HANDOVER;
    }
}
