package io.omerta.node.store;

/** How far the replacement of a journal has come. A crash before {@link #RENAMED} leaves the old journal, and a later one the new. */
public enum CompactionStep {
    /** An empty draft exists beside the journal. */
    CREATED,
    /** Entries were added to the draft; this happens several times. */
    WRITTEN,
    /** The draft is on the disk, without what the journal has gained meanwhile. */
    SYNCED,
    /** The draft is on the disk with those entries too. Appends wait from here on. */
    COMPLETED,
    /** The record of how much was synced is right for both files. */
    MARKED,
    /** The draft is the journal. */
    RENAMED,
    /** The new length is recorded, and appends go on. */
    DONE
}
