package io.omerta.node.host;

import io.omerta.protocol.chain.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Brings entries to the disk on a thread of its own. What is appended while the disk is busy goes there together, with the
 * next sync, so that a slow disk costs time but no throughput. A sync costs more than most inputs do, so the host says when it
 * wants one.
 */
final class GroupCommit {
    private final Journal journal;
    private final LongConsumer durable;
    private final Consumer<Throwable> failed;
    private final Thread thread;

    private List<byte[]> pending = new ArrayList<>();
    private boolean isWanted;
    private boolean ending;
    private boolean halted;

    /**
     * @param durable is told how many entries, of all that were appended, are durable
     * @param failed is told when the journal does not work; nothing is written after that
     */
    GroupCommit(String name, Journal journal, LongConsumer durable, Consumer<Throwable> failed) {
        this.journal = journal;
        this.durable = durable;
        this.failed = failed;
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
        thread.start();
    }

    synchronized void append(byte[] entry) {
        pending.add(entry);
    }

    /** Brings all that was appended to the disk, as soon as that is free. */
    synchronized void write() {
        isWanted = !pending.isEmpty();
        notifyAll();
    }

    /** Writes what is there and ends. */
    synchronized void end() {
        ending = true;
        notifyAll();
    }

    /** Writes nothing more. What the disk is busy with may or may not get there. */
    synchronized void halt() {
        halted = true;
        notifyAll();
    }

    void join() throws InterruptedException {
        thread.join();
    }

    private void run() {
        long written = 0;
        try {
            for (List<byte[]> batch = next(); !batch.isEmpty(); batch = next()) {
                journal.appendAll(batch);
                journal.sync();
                written += batch.size();
                if (!isHalted()) {
                    durable.accept(written);
                }
            }
        } catch (Throwable e) {
            if (!isHalted()) {
                failed.accept(e);
            }
        }
    }

    private synchronized boolean isHalted() {
        return halted;
    }

    /** All that waits; empty at the end. */
    private synchronized List<byte[]> next() {
        while (!isWanted && !ending && !halted) {
            try {
                wait();
            } catch (InterruptedException e) {
                halted = true;
            }
        }
        List<byte[]> batch = halted ? List.of() : pending;
        pending = new ArrayList<>();
        isWanted = false;
        return batch;
    }
}
