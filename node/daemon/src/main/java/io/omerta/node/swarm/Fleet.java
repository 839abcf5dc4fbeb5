package io.omerta.node.swarm;

import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Port: the machines that one job can have. For use by several threads. */
public interface Fleet {
    /**
     * A provider whose machines suit.
     *
     * @param free machines that it would rent out now
     * @param micros most that one of them costs, with fees
     * @param leastMicros what the shortest rental may cost
     * @param isAccelerated whether its VMs are not emulated
     */
    record Place(PeerId provider, long free, long micros, long leastMicros, boolean isAccelerated) {
        public Place(PeerId provider, long free, long micros, boolean isAccelerated) {
            this(provider, free, micros, micros, isAccelerated);
        }
    }

    /** What becomes of a machine when this node is away. */
    enum Leave {
        /** It runs for all its time, on its provider's credit or on what meters sign. */
        GOES_ON,

        /** Its provider or its meters have not answered yet. */
        ASKED,

        /** Neither side trusts the other for all its time: see {@link Detachable#aloneSeconds}. */
        TOO_SHORT
    }

    /**
     * The rental of a VM.
     *
     * @param endMillis when it ends unless it is extended, since 1970
     * @param microsPerHour the most that further time costs
     */
    record Term(long endMillis, long microsPerHour) {}

    /**
     * The sum of a job's receipts.
     *
     * @param feesMicros what its locks have burnt besides
     * @param isFinal whether all its sessions are closed
     * @param byProvider by short id
     */
    record Cost(long micros, long feesMicros, boolean isFinal, Map<String, Long> byProvider) {
        public long microsWithFees() {
            return micros + feesMicros;
        }
    }

    /** The consumer's account cannot pay for a VM now. */
    final class NoMoneyException extends IOException {
        private static final long serialVersionUID = 1;

        public NoMoneyException(String message) {
            super(message);
        }
    }

    /** A machine that the job has. */
    interface Machine {
        String id();

        PeerId provider();

        /**
         * Runs a line of the machine's shell.
         *
         * @param reader takes what it writes
         * @return its exit code
         * @throws IOException if the connection breaks, or by the reader
         */
        int run(String line, Reader reader) throws IOException;

        /** The same, with a stream of any length as standard input. */
        default int run(String line, InputStream input, Reader reader) throws IOException {
            throw new IOException("this VM accepts no files");
        }

        /** Empty if its end is not known. */
        default Optional<Term> term() {
            return Optional.empty();
        }

        /** Its provider's latest notice, on the clock of {@link Fleet#nowMillis}; also after its end. */
        default Optional<Notice> notice() {
            return Optional.empty();
        }

        /** Adds time to the rental; completes with the reason for a failure, or an empty text. */
        default CompletableFuture<String> extend(long seconds) {
            return CompletableFuture.completedFuture("this VM cannot be renewed");
        }

        /** Lets a {@link #run} that has begun fail soon; a later one may go through. */
        void interrupt();

        /** Why the machine cannot be used any more, or an empty text. */
        String trouble();

        /** How far it counts against its provider if the job loses it now. */
        default Blame blame() {
            return Blame.PUBLIC;
        }

        /** The trust limit at which its provider has paused it, or an empty text. */
        default String holdUp() {
            return "";
        }

        /** Whether it has missed two probes. It may still run. */
        boolean isSilent();

        /** Lets the machine go on while this node is away, if that can be done; to be called until it is known. */
        Leave leave();

        /** Gives the machine back, and interrupts it; may be called again. */
        void release();
    }

    /** Takes what a command writes. */
    @FunctionalInterface
    interface Reader {
        /** Reads up to the end, or as far as it wants. */
        void read(InputStream output) throws IOException;
    }

    /** Who has machines that suit, the best first. */
    List<Place> places() throws IOException;

    /**
     * Rents a machine; takes as long as it boots.
     *
     * @param say takes a line for each step
     * @throws IOException with the reason if it cannot be had
     */
    Machine rent(PeerId provider, Consumer<String> say) throws IOException;

    /** The same for no longer than an amount pays. For a fleet whose prices or times vary. */
    default Machine rent(PeerId provider, long microsMax, Consumer<String> say) throws IOException {
        return rent(provider, say);
    }

    /**
     * Tells a full provider that the job waits for a VM, without blocking; to be repeated while it does.
     *
     * @return what the provider has last answered, for people; empty if it keeps no queue
     */
    default String waitAt(PeerId provider) {
        return "";
    }

    /** Whether a line from {@link #rent} says that the provider has set the machine aside. */
    default boolean saysReserved(String line) {
        return false;
    }

    /** The machines that an earlier life of this node has rented for the job and that still run. */
    List<Machine> present();

    /** What all machines of the job have cost, or may still cost. */
    long spentMicros();

    /** What the job has cost so far. */
    default Cost cost() {
        return new Cost(spentMicros(), 0, true, Map.of());
    }

    /** The time since 1970 on the clock by which rentals end. */
    default long nowMillis() {
        return System.currentTimeMillis();
    }
}
