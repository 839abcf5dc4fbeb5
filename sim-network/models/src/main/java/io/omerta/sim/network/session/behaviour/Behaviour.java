package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.host.Machine;
import io.omerta.protocol.wire.Hash;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import org.apiguardian.api.API;

/** A way not to keep to the protocol. */
@API(status = API.Status.STABLE)
public enum Behaviour implements Conduct {
    /** Does what the protocol files say that it runs, which need not be those that everybody runs. */
    AS_WRITTEN(NodeParts::honest),
    /** As a witness, says nothing. */
    SILENT_WITNESS(parts -> Muted.of(parts, header -> header.senderRole().equals("Witness"))),
    /** As a witness, claims that nobody has any funds. */
    REFUSING_WITNESS(Needs.VERSION_1, parts -> parts.observed(FalseFunds.NONE)),
    /** As a witness, claims that everybody has all funds. */
    APPROVING_WITNESS(Needs.VERSION_1, parts -> parts.observed(FalseFunds.UNLIMITED)),
    /** Tells half of the peers that there are funds, and the other half that there are none; signs both. */
    TWO_FACED_WITNESS(parts -> new TwoFaced(parts.observed(FalseFunds.UNLIMITED), parts.unobserved(FalseFunds.NONE))),
    /** Sends old messages again, and some of the new ones twice. */
    REPLAYING_PEER(parts -> new Replaying(parts.honest())),
    /** As a provider, never acknowledges a lock. */
    UNACKNOWLEDGING_PROVIDER(
            Needs.VERSION_1, parts -> Muted.of(parts, header -> header.message().equals("LOCK_ACKNOWLEDGEMENT"))),
    /** As a consumer, asks for locks without a look at its own funds. */
    RECKLESS_CONSUMER(parts -> parts.observed(new BoundlessFunds(parts.heard() != null))),
    /** As a consumer, asks for a lock and forgets about it. */
    VANISHING_CONSUMER(
            Needs.VERSION_1,
            parts -> Muted.of(
                    parts,
                    header -> header.message().equals("LOCK_FINAL")
                            || header.message().equals("LOCK_RELEASED"))),
    /** Takes part in sessions, but passes nothing on of what it knows of others, and gives nobody its chain. */
    TACITURN_PEER(Needs.WHOLE_PEERS, Hushed::new),
    /** As a consumer, keeps two chains, and locks the same funds on each. */
    FORKING_CONSUMER(parts -> new Forked(parts.honest(), parts.honest(), parts::mail, false)),
    /** The same, and shows each half of the peers one of the two chains: selective gossip. */
    TWO_HEADED_CONSUMER(parts -> new Forked(parts.honest(), parts.honest(), parts::mail, true)),
    /** As a consumer of version 2, signs no more receipts after some, and goes on to use the machine. */
    UNPAYING_CONSUMER(Needs.VERSION_2, Unpaying::new),
    /** As a provider of version 2, says that its machine runs, and has none. */
    IDLE_PROVIDER(NodeParts::honest),
    /** Never says anything: a name that somebody has made and left, or a computer that is gone. */
    SILENT_PEER(parts -> new Muted(parts.honest(), any -> true)),
    /**
     * In version 2, signs whatever may suit it, under any number of names: second locks of the same money, second closings, locks of
     * money that is not there, and others' names.
     */
    CHAIN_WRITING_PEER(
            Needs.VERSION_2,
            parts -> MoneyAttacker.of(
                    parts,
                    written -> new ChainWriting(
                            written, Hash.of(parts.identity().secret().toByteArray())))),
    /** As a consumer of version 2, locks the same money again at once, and tells everybody but its provider. */
    TWICE_LOCKING_CONSUMER(
            Needs.VERSION_2, parts -> MoneyAttacker.of(parts, written -> new TwiceLocking(written, parts::address))),
    /** In version 2, accuses everybody of that, under a hundred names. */
    SLANDERING_PEER(Needs.VERSION_2, parts -> MoneyAttacker.of(parts, Slandering::new));

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas above keep nothing
    private final Function<NodeParts, Machine> factory;

    private final Needs needs;

    /** Without what a behaviour has nothing to act on, so that its nodes keep to the protocol. */
    public enum Needs {
        NOTHING,
        /** Sessions of that version. */
        VERSION_1,
        VERSION_2,
        WHOLE_PEERS
    }

    Behaviour(Function<NodeParts, Machine> factory) {
        this(Needs.NOTHING, factory);
    }

    Behaviour(Needs needs, Function<NodeParts, Machine> factory) {
        this.needs = needs;
        this.factory = factory;
    }

    public Needs needs() {
        return needs;
    }

    @API(status = API.Status.INTERNAL)
    public Occasion occasion() {
        return switch (this) {
            case SILENT_WITNESS, REFUSING_WITNESS, APPROVING_WITNESS, TWO_FACED_WITNESS -> Occasion.WITNESS;
            case RECKLESS_CONSUMER, TWO_HEADED_CONSUMER -> Occasion.LOCK;
            case FORKING_CONSUMER -> Occasion.SECOND_LOCK;
            case IDLE_PROVIDER -> Occasion.SALE;
            case UNACKNOWLEDGING_PROVIDER,
                    VANISHING_CONSUMER,
                    UNPAYING_CONSUMER,
                    CHAIN_WRITING_PEER,
                    TWICE_LOCKING_CONSUMER,
                    SLANDERING_PEER -> Occasion.REPORTED;
            case AS_WRITTEN, REPLAYING_PEER, TACITURN_PEER, SILENT_PEER -> Occasion.NONE;
        };
    }

    /** Those that mean something where money is that of version 2. */
    private static final Set<Behaviour> OF_MONEY = Collections.unmodifiableSet(EnumSet.of(
            REPLAYING_PEER,
            TACITURN_PEER,
            FORKING_CONSUMER,
            TWO_HEADED_CONSUMER,
            UNPAYING_CONSUMER,
            IDLE_PROVIDER,
            SILENT_PEER,
            CHAIN_WRITING_PEER,
            TWICE_LOCKING_CONSUMER,
            SLANDERING_PEER));

    /** What an adversary can try in sessions of a version of the protocol. */
    public static Set<Behaviour> ofVersion(int version) {
        return version >= 2 ? OF_MONEY : EnumSet.range(SILENT_WITNESS, IDLE_PROVIDER);
    }

    @Override
    public Machine machine(NodeParts parts) {
        return factory.apply(parts);
    }
}
