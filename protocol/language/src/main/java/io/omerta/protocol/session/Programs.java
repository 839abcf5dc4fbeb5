package io.omerta.protocol.session;

import io.omerta.protocol.account.ChainStates;
import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.envelope.EnvelopeWriter;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.KnownResults;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Hash;
import java.util.Arrays;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that nodes take part in, with what guards their roles, and the chains that were read last. Nothing here is
 * one node's own: nodes that run in one thread, and use one hasher and verifier, share it.
 */
@API(status = API.Status.STABLE)
public final class Programs {
    /** Chains that one node remembers: one step asks several questions about the same bytes. */
    public static final int SEGMENTS_OF_ONE_NODE = 16;

    /** Messages that one node remembers: hardly any of its own comes back. */
    private static final int MESSAGES_OF_ONE_NODE = 1;

    private final Program[] programs;
    private final Hasher hasher;
    private final Verifier verifier;
    private final SegmentReader segments;
    private final EnvelopeWriter writer;
    private final KnownResults results;
    private final int segmentsMax;
    private final boolean restAtFirst;
    final RecentSessions recent = new RecentSessions();
    private Engine engine = Engine.FAST;
    private long opened;
    private @Nullable Turn spare;
    private @Nullable ChainStates states;

    private Programs(Program[] programs, Hasher hasher, Verifier verifier, int segmentsMax, int resultsMax) {
        this.programs = programs;
        this.hasher = hasher;
        this.verifier = verifier;
        this.results = new KnownResults(resultsMax);
        this.segments = new SegmentReader(hasher, verifier, segmentsMax);
        this.writer = new EnvelopeWriter(hasher);
        this.segmentsMax = segmentsMax;
        this.restAtFirst = Arrays.stream(programs)
                .flatMap(program -> Arrays.stream(program.parts))
                .allMatch(part -> part.machine().restsAtFirst());
    }

    /**
     * @param transactions each id once
     * @param segmentsMax chains that are remembered, at least 1
     * @param messagesMax payloads that nodes which share this remember of those that came as bytes, and as many results of functions, a power of two
     */
    public static Programs of(
            List<TransactionSpec> transactions, Hasher hasher, Verifier verifier, int segmentsMax, int messagesMax) {
        Program[] programs = transactions.stream()
                .map(transaction -> new Program(transaction, hasher, verifier, messagesMax))
                .toArray(Program[]::new);
        return new Programs(programs, hasher, verifier, segmentsMax, messagesMax);
    }

    /** Of one node alone. */
    public static Programs of(List<TransactionSpec> transactions, NodeIdentity identity) {
        return of(transactions, identity.hasher(), identity.verifier(), SEGMENTS_OF_ONE_NODE, MESSAGES_OF_ONE_NODE);
    }

    /** The same, with more room for the machines of a role that looks after the locks of others. */
    public Programs withRoomForLocks(String transaction, String role) {
        Program program = find(transaction);
        if (program != null) {
            program.roleForLocks = role;
        }
        return this;
    }

    /** The same, run by another engine than {@link Engine#FAST}. */
    public Programs runBy(Engine other) {
        engine = other;

        spare = null;
        return this;
    }

    /** @param whether the bytes of own chains are made only when somebody looks at them, which must then be in this thread */
    public Programs deferring(boolean whether) {
        segments.defer(whether);
        return this;
    }

    /** Whether the reference repeats the steps of a machine that is opened now. */
    boolean compares(Hash session) {
        return engine.compares(session, opened++);
    }

    /**
     * Whether each name of a timer belongs to one machine for good. The number of a machine that comes to nothing passes to the next, so
     * that none may have a timer before an input has moved it. The reference knows timers by their names alone.
     */
    boolean lendRoomForTimers() {
        return restAtFirst && engine != Engine.REFERENCE;
    }

    /** A parcel as the engine takes it: the reference takes nothing but its bytes. */
    public Parcel received(Parcel parcel) {
        return engine == Engine.REFERENCE ? new Parcel.Bytes(parcel.bytes()) : parcel;
    }

    /** A turn that nobody else has until it is given back. */
    Turn borrowTurn() {
        Turn turn = spare == null
                ? new Turn(engine.execution(), engine == Engine.FAST ? results : null, hasher, verifier)
                : spare;
        spare = null;
        return turn;
    }

    void giveBack(Turn turn) {
        spare = turn;
    }

    /** A transaction by its id, or null if nodes do not take part in it. */
    @Nullable
    Program find(String transaction) {
        int hash = transaction.hashCode();
        for (Program program : programs) {
            if (program.hashOfId == hash && program.id.equals(transaction)) {
                return program;
            }
        }
        return null;
    }

    EnvelopeWriter writer() {
        return writer;
    }

    /** What chains say by a trust, which nodes that share this have in common. */
    ChainStates states(ChainTrust trust) {
        ChainStates known = states;
        if (known == null || !known.trust().equals(trust)) {
            known = new ChainStates(trust, segmentsMax);
            states = known;
        }
        return known;
    }

    SegmentReader segments() {
        return segments;
    }
}
