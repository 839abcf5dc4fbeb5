package io.omerta.node.host;

import io.omerta.protocol.chain.InMemoryJournal;
import io.omerta.protocol.chain.Journal;
import java.util.List;

/** A journal in memory whose disk takes its time, and which can lose its power. */
final class SlowJournal implements Journal {
    private final InMemoryJournal entries = new InMemoryJournal();
    private final long syncNanos;
    private long lives;

    SlowJournal(long syncNanos) {
        this.syncNanos = syncNanos;
    }

    @Override
    public synchronized void append(byte[] entry) {
        entries.append(entry);
    }

    @Override
    public synchronized void sync() {
        long life = lives;
        long until = System.nanoTime() + syncNanos;
        for (long left = syncNanos; left > 0 && life == lives; left = until - System.nanoTime()) {
            try {
                wait(left / 1_000_000 + 1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
        if (life != lives) {
            throw new IllegalStateException("the power has failed");
        }
        entries.sync();
    }

    @Override
    public synchronized List<byte[]> readAll() {
        return entries.readAll();
    }

    @Override
    public synchronized void replace(List<byte[]> others) {
        entries.replace(others);
    }

    /** Loses what no finished sync has covered. */
    synchronized void crash() {
        lives++;
        entries.crash(0);
        notifyAll();
    }
}
