package io.omerta.node.ledger;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.host.HostClock;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.store.CompactionStep;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.peer.JournalThinning;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Decides when a running node compacts its journal, does it on a thread of its own, and turns failures into warnings. */
public final class JournalCare implements AutoCloseable {
    /** For a compaction that is due and waits: nothing tells of new room on the disk. */
    private static final Duration POLL = Duration.ofSeconds(1);

    /** A node that has just started first catches up. */
    private static final Duration SETTLING = Duration.ofMinutes(2);

    private static final Duration RETRY = Duration.ofHours(1);

    /** A longer journal could become full before a running node has compacted it. */
    private static final long NEARLY_FULL_BYTES = ShrinkingJournal.FULL_BYTES - (100 << 20);

    /** The disk warning comes so much before a compaction can fail. */
    private static final long DISK_MARGIN_BYTES = 512 << 20;

    private final ShrinkingJournal journal;
    private final Supplier<LivePeer.Self> self;
    private final long thresholdBytes;
    private final LongSupplier freeBytes;
    private final HostClock clock;
    private final EventLog log;
    private final Semaphore news = new Semaphore(0);
    private final AtomicLong compactions = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile Optional<String> failure = Optional.empty();
    private volatile Supplier<Optional<String>> archiveWarning = Optional::empty;
    private volatile long pauseNanos;
    private volatile boolean isClosed;
    private volatile CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);

    /** @param self gives the peer with a verifier of its own each time, for use on another thread */
    public JournalCare(
            FileJournal file,
            Supplier<LivePeer.Self> self,
            long thresholdBytes,
            LongSupplier freeBytes,
            HostClock clock,
            EventLog log) {
        this.journal = new ShrinkingJournal(file, thresholdBytes, freeBytes);
        this.self = self;
        this.thresholdBytes = thresholdBytes;
        this.freeBytes = freeBytes;
        this.clock = clock;
        this.log = log;
    }

    public ShrinkingJournal journal() {
        return journal;
    }

    /** The only compaction at a start: without it, a node that has stopped with a full journal could never run again. */
    public void makeRoom() {
        if (journal.bytes() > NEARLY_FULL_BYTES) {
            log.info("compacting the journal, which is nearly full", "bytes", "" + journal.bytes());
            compactStopped();
        }
    }

    public void compactStopped() {
        try (ShrinkingJournal.Draft draft = journal.draft(this::report)) {
            draft.add(new JournalThinning(self.get().apart()).thinned(draft.replaced(), bytes -> true));
            draft.commit();
        } catch (JournalException e) {
            fail(e);
        }
    }

    public AutoCloseable watch(LivePeer peer) {
        archiveWarning = peer::archiveWarning;
        long startBytes = journal.bytes();
        journal.onDue(news::release);
        ended = CompletableFuture.runAsync(() -> run(peer, startBytes), task -> {
            Thread thread = new Thread(task, "journal compaction");
            thread.setDaemon(true);
            thread.start();
        });
        return this;
    }

    private void run(LivePeer peer, long startBytes) {
        long settledNanos = after(SETTLING);
        long retryNanos = after(Duration.ZERO);
        boolean lackedRoom = false;
        while (awaitNews()) {
            if (journal.isDue()
                    && (hasCome(settledNanos) || journal.bytes() - startBytes > thresholdBytes)
                    && (hasCome(retryNanos) || (lackedRoom && journal.hasRoom()))) {
                lackedRoom = !journal.hasRoom();
                retryNanos = after(compact(peer) ? Duration.ZERO : RETRY);
            }
        }
    }

    private long after(Duration time) {
        return clock.elapsedNanos() + time.toNanos();
    }

    private boolean hasCome(long nanos) {
        return clock.elapsedNanos() - nanos >= 0;
    }

    private boolean awaitNews() {
        try {
            boolean unused = news.tryAcquire(journal.isDue() ? POLL.toNanos() : Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            return !isClosed;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Compacts now, and returns whether the journal was replaced. */
    public boolean compact(LivePeer peer) {
        long before = journal.bytes();
        try {
            replace(peer).ifPresentOrElse(this::fail, () -> failure = Optional.empty());
        } catch (RuntimeException | VirtualMachineError e) { // a read error in a mapped file is an InternalError
            if (!isClosed()) {
                fail(e);
            }
            return false;
        } finally {
            if (before > FileJournal.COPIED_BYTES_MAX) {
                System.gc(); // only this unmaps a deleted file, and so frees its disk space
            }
        }
        compactions.incrementAndGet();
        log.info(
                "journal compacted",
                "from bytes",
                "" + before,
                "to bytes",
                "" + journal.bytes(),
                "pause ms",
                "" + pauseNanos / 1_000_000);
        return true;
    }

    /** Returns a warning if the journal is longer than it needs to be. */
    private Optional<String> replace(LivePeer peer) {
        try (Compaction compaction = peer.lookWhenSynced(paused -> begin()).join()) {
            compaction.finish(self.get().apart(), this::isClosed);
            return compaction.warning();
        }
    }

    private Compaction begin() {
        long began = clock.elapsedNanos();
        Compaction compaction = new Compaction(journal.draft(this::report));
        pauseNanos = clock.elapsedNanos() - began;
        return compaction;
    }

    private void report(CompactionStep step) {
        log.log(
                ConfigKey.LogLevel.DEBUG,
                "compacting the journal",
                "draft",
                step.name().toLowerCase(Locale.ROOT));
    }

    private void fail(Throwable thrown) {
        if (thrown.getCause() != null) {
            fail(thrown.getCause());
        } else {
            fail("the journal could not be compacted and is unchanged; the node will try again: "
                    + (thrown instanceof IOException e
                            ? FileTrouble.describe(e)
                            : Objects.toString(thrown.getMessage(), thrown.toString())));
        }
    }

    private void fail(String warning) {
        failure = Optional.of(warning);
        failures.incrementAndGet();
        log.warn(warning);
    }

    public List<String> warnings() {
        return Stream.of(
                        failure,
                        archiveWarning.get(),
                        diskWarning(freeBytes.getAsLong(), journal.bytes()),
                        lengthWarning(journal.bytes()))
                .flatMap(Optional::stream)
                .toList();
    }

    static Optional<String> diskWarning(long freeBytes, long journalBytes) {
        long wanted = 2 * journalBytes + DISK_MARGIN_BYTES;
        return freeBytes >= wanted
                ? Optional.empty()
                : Optional.of("the disk has only " + (freeBytes >> 20)
                        + " MiB free, and the node stops when it is full; keep " + (wanted >> 20)
                        + " MiB free for the journal and its compaction");
    }

    static Optional<String> lengthWarning(long journalBytes) {
        return journalBytes <= ShrinkingJournal.FULL_BYTES / 5 * 4
                ? Optional.empty()
                : Optional.of("the journal has " + (journalBytes >> 20) + " MiB, and the node stops at "
                        + (ShrinkingJournal.FULL_BYTES >> 20)
                        + " MiB; the other warnings and the log say why it does not shrink");
    }

    public long compactions() {
        return compactions.get();
    }

    public long failures() {
        return failures.get();
    }

    /** How long the peer stood still for the last compaction. */
    public long pauseNanos() {
        return pauseNanos;
    }

    private boolean isClosed() {
        return isClosed;
    }

    /** Cancels a compaction and waits for its draft to be gone. An interrupt would close the journal's channel. */
    @Override
    public void close() {
        isClosed = true;
        news.release();
        ended.join();
    }
}
