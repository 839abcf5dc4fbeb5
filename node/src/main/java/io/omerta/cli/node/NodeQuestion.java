package io.omerta.cli.node;

/** What a running node is asked, each by a command of the same name. */
enum NodeQuestion {
    STATUS("Show how a running node is.", "", ""),
    PEERS("List the peers of a running node.", "", ""),
    NAT("Show what stands between a running node and its peers, and who relays for it.", "", ""),
    RELAY("Show what a running node carries for others.", "", ""),
    PING("Send something to a peer and back.", "peer", "id of the peer, long or short"),
    TX("List the sessions that a running node takes part in.", "session", "beginning of the id of one session"),
    CHAIN("Show the last blocks of a node's chain.", "blocks", "how many"),
    WALLET("Show what a running node has, owes and earns, and whom it trusts.", "", ""),
    TRUST(
            "Set for how many credits a running node trusts a member. Payments count only while it hears three that it"
                    + " trusts; one that lies can cost it that much.",
            "peer",
            "PEER=AMOUNT, such as anna=20; PEER=0 trusts it no longer"),
    INVITE(
            "Make an invite to the node's network. Who has it has the network's key.",
            "address",
            "host:port at which the node can be reached"),
    NAME("Give a peer a name, by which other commands know it.", "peer", "PEER=NAME; PEER= takes the name away"),
    REKEY(
            "Change the network's key while it runs: who does not get the new one is left out.",
            "key",
            "nothing for a new key, an invite that has it, or \"done\" to forget the former one"),
    RELOAD("Let a running node read its configuration again.", "", ""),
    STOP("Stop a running node; says first which machines that ends.", "", "");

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
        return this == PING || this == NAME || this == TRUST;
    }
}
