package io.omerta.sim.network.world;

import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.host.Eavesdropper;
import io.omerta.sim.network.host.SimHostOptions;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A network of full nodes, and what befalls them. {@link FullNodes} runs it. */
public record World(Participants participants, Rules rules, Wiring wiring, List<Mishap> mishaps) {
    /** What clocks show when a run begins. */
    public static final long EPOCH_MILLIS = 1_700_000_000_000L;

    public World {
        mishaps = List.copyOf(mishaps);
    }

    /**
     * What all nodes are set up with.
     *
     * @param founder whom an empty ledger takes for the steward
     * @param programs compiles transactions, once for all nodes that run them
     * @param rateMicros the price of an hour
     * @param memberMicros what a provider trusts a listed member for
     */
    public record Rules(
            Reader reader,
            PeerId founder,
            List<TransactionSpec> transactions,
            Function<List<TransactionSpec>, Programs> programs,
            SessionLimits limits,
            long rateMicros,
            long memberMicros) {
        private static final int CACHED_MAX = 1_024;

        /** With the limits of a live node, and caches that all nodes share. */
        public static Rules of(
                Reader reader,
                PeerId founder,
                List<TransactionSpec> transactions,
                Identities identities,
                long rateMicros,
                long memberMicros) {
            return new Rules(
                    reader,
                    founder,
                    transactions,
                    some -> Programs.of(some, identities.hasher(), identities.verifier(), CACHED_MAX, CACHED_MAX),
                    SessionLimits.OF_NODE,
                    rateMicros,
                    memberMicros);
        }
    }

    /**
     * How messages travel.
     *
     * @param overlay who keeps a connection with whom
     * @param headerBytes of each datagram
     * @param mayRestart whether any node may need its journal
     * @param retransmits whether lost messages are sent again, as live nodes do
     * @param tracesBytes whether the trace hashes the bytes of messages, and not what they would be made from
     */
    public record Wiring(
            Overlay overlay,
            int headerBytes,
            boolean mayRestart,
            boolean retransmits,
            boolean tracesBytes,
            Eavesdropper eavesdropper) {
        /** IP, UDP, and the transport's sequence number and tag. */
        public static final int HEADER_BYTES = 60;

        /** All nodes are neighbours. */
        public static Wiring complete(int nodes, int headerBytes, boolean retransmits) {
            Overlay overlay = Overlay.build(new OverlaySpec.Complete(), nodes, new RandomStreams(0));
            return new Wiring(overlay, headerBytes, true, retransmits, false, Eavesdropper.NOBODY);
        }

        SimHostOptions options() {
            long epochNanos = EPOCH_MILLIS * VirtualTime.MILLISECOND;
            return new SimHostOptions(
                    HostLimits.DEFAULT, headerBytes, 0, epochNanos, mayRestart, retransmits, tracesBytes);
        }
    }

    /** What a correct clock shows at a virtual time. */
    public static long clockMillis(long timeNanos) {
        return EPOCH_MILLIS + TimeUnit.NANOSECONDS.toMillis(timeNanos);
    }
}
