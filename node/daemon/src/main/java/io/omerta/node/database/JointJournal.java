package io.omerta.node.database;

import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A peer's journal and its store as one log: a crash keeps all that a call has changed in both, or nothing of it.
 *
 * <p>Each call becomes one commit of the store, which also holds the call's entries ({@link Outbox}). The host sees one empty entry in
 * their place. So it holds the call's messages back until the next {@link #sync}, and many calls share that.
 */
public final class JointJournal implements Journal {
    private static final byte[] COMMIT = new byte[0];

    /** A crash loses no more than this of a lazy table's changes. */
    private static final long LAZY_NANOS = Duration.ofDays(1).toNanos();

    private final DiskStore store;
    private final ShrinkingJournal journal;
    private final Outbox outbox;

    /** From the host's thread to the one that syncs. */
    private final Queue<Outbox.Letter> posted = new ConcurrentLinkedQueue<>();

    private long lazyWrittenNanos;

    /** @param journal must have been {@linkplain #complete completed} */
    public JointJournal(DiskStore store, ShrinkingJournal journal) {
        this.store = store;
        this.journal = journal;
        this.outbox = new Outbox(store);
    }

    /**
     * Brings a journal level with its store after a crash. Call it before anything else reads or changes the journal.
     *
     * @param isCopy whether the two may be of different moments, as after a repair or in the copy of a running node. The journal may
     *     then have the store's last entries already, or lack those before them.
     */
    public static void complete(DiskStore store, FileJournal journal, boolean isCopy) {
        Outbox outbox = new Outbox(store);
        if (isCopy) {
            outbox.dropUncopied();
        }
        outbox.complete(journal);
    }

    /** Whether an empty journal would be a new one in the place of that which the store has fed. */
    public static boolean hasFed(DiskStore store) {
        return new Outbox(store).hasFed();
    }

    /** The machine that a host with this journal must run in place of one that acts on the store. */
    public Machine committing(Machine machine) {
        return (nowNanos, input, effects) -> {
            Call call = new Call(effects);
            machine.on(nowNanos, input, call);
            Changes changes = store.takeChanges();
            if (!call.entries.isEmpty()
                    || store.needsCommit(changes)
                    || Math.abs(nowNanos - lazyWrittenNanos) >= LAZY_NANOS) {
                store.withLazy(changes);
                lazyWrittenNanos = nowNanos;
            }
            if (!call.entries.isEmpty()) {
                Outbox.Letter letter = outbox.post(call.entries, changes);
                store.write(changes);
                posted.add(letter);
                effects.append(COMMIT);
            } else if (store.needsCommit(changes)) {
                store.write(changes);
                effects.append(COMMIT);
            }
            call.sends.forEach(Runnable::run);
        };
    }

    /** Entries other than a call's go straight to the journal. They are for the time before a host runs. */
    @Override
    public void append(byte[] entry) {
        if (entry.length > 0) {
            journal.append(entry);
            journal.sync();
        }
    }

    @Override
    public void sync() {
        List<Outbox.Letter> letters = new ArrayList<>();
        for (Outbox.Letter next = posted.poll(); next != null; next = posted.poll()) {
            letters.add(next);
        }
        if (letters.isEmpty()) {
            store.sync();
        } else {
            journal.appendAndSync(Outbox.entriesOf(letters), end -> outbox.beginCopy(letters, end));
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

    /** Keeps a call's entries and messages until it is over. */
    private static final class Call extends ForwardedEffects {
        final List<byte[]> entries = new ArrayList<>();
        final List<Runnable> sends = new ArrayList<>();
        private final Effects host;

        Call(Effects host) {
            super(host);
            this.host = host;
        }

        @Override
        public void append(byte[] entry) {
            entries.add(entry.clone());
        }

        @Override
        public void send(int to, byte[] payload) {
            sends.add(() -> host.send(to, payload));
        }
    }
}
