package io.omerta.protocol.money.journal;

/** When the node was online. */
public sealed interface OnlineEntry extends JournalEntry {
    /** The first second of an interval online. */
    record Online(long seconds) implements OnlineEntry {}

    /** Written at each tick, so that a crash ends the interval there. */
    record StillOnline(long seconds) implements OnlineEntry {}

    /** The last second of an interval online. */
    record Offline(long seconds) implements OnlineEntry {}
}
