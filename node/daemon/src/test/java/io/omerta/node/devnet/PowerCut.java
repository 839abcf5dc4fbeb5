package io.omerta.node.devnet;

import io.omerta.protocol.chain.Journal;
import java.util.List;

/** A journal whose node is killed at one of its writes, counted from some moment on. */
final class PowerCut implements Journal {
    /** How far the entry has come by then. */
    enum Reached {
        NOTHING,
        FILE,
        DISK
    }

    private final Journal journal;
    private final Reached reached;
    private volatile boolean counting;
    private int entriesLeft;

    /** @param entries that are written, from {@link #count} on, before the one at which it happens */
    PowerCut(Journal journal, int entries, Reached reached) {
        this.journal = journal;
        this.entriesLeft = entries;
        this.reached = reached;
    }

    void count() {
        counting = true;
    }

    private static IllegalStateException killed() {
        return new IllegalStateException("killed");
    }

    @Override
    public void append(byte[] entry) {
        if (counting) {
            entriesLeft--;
        }
        if (entriesLeft < 0 && reached == Reached.NOTHING) {
            throw killed();
        }
        journal.append(entry);
        if (entriesLeft < 0 && reached == Reached.FILE) {
            throw killed();
        }
    }

    @Override
    public void sync() {
        journal.sync();
        if (entriesLeft < 0) {
            throw killed();
        }
    }

    @Override
    public List<byte[]> readAll() {
        return journal.readAll();
    }

    @Override
    public void replace(List<byte[]> entries) {
        journal.replace(entries);
    }
}
