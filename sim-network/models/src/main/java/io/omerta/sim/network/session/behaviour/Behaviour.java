package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.host.Machine;
import io.omerta.protocol.wire.Hash;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/** A way not to keep to the protocol. */
@API(status = API.Status.STABLE)
public enum Behaviour implements Conduct {
    /** Does what the protocol files say that it runs, which need not be those that everybody runs. */
    AS_WRITTEN(NodeParts::honest),
    /** As a witness, says nothing. */
    SILENT_WITNESS(parts -> Muted.of(parts, header -> header.senderRole().equals("Witness"))),
    /** As a witness, testifies for every statement, rivals included, and shows half of the peers another self. */
    TWO_FACED_WITNESS(parts -> new TwoFaced(parts.honest(), parts.unobserved(UnaryOperator.identity()))),
    /** Sends old messages again, and some of the new ones twice. */
    REPLAYING_PEER(parts -> new Replaying(parts.honest())),

    /** As a consumer, asks for locks without a look at its own funds. */
    RECKLESS_CONSUMER(parts -> parts.observed(new BoundlessFunds())),

    /** Takes part in sessions, but passes nothing on of what it knows of others. */
    TACITURN_PEER(parts -> new Muted(parts.honest(), payload -> parts.mail(payload) == null)),
    /** As a consumer, keeps two chains, and locks the same funds on each. */
    FORKING_CONSUMER(parts -> new Forked(parts.honest(), parts.honest(), parts::mail, false)),
    /** The same, and shows each half of the peers one of the two chains: selective gossip. */
    TWO_HEADED_CONSUMER(parts -> new Forked(parts.honest(), parts.honest(), parts::mail, true)),
    /** As a consumer, signs no more receipts after some, and goes on to use the machine. */
    UNPAYING_CONSUMER(Unpaying::new),
    /** As a provider, says that its machine runs, and has none. */
    IDLE_PROVIDER(NodeParts::honest),
    /** Never says anything: a name that somebody has made and left, or a computer that is gone. */
    SILENT_PEER(parts -> new Muted(parts.honest(), any -> true)),
    /**
     * Signs whatever may suit it, under any number of names: second locks of the same money, second closings, locks of
     * money that is not there, and others' names.
     */
    CHAIN_WRITING_PEER(parts -> MoneyAttacker.of(
            parts,
            written ->
                    new ChainWriting(written, Hash.of(parts.identity().secret().toByteArray())))),
    /** As a consumer, locks the same money again at once, and tells everybody but its provider. */
    TWICE_LOCKING_CONSUMER(parts -> MoneyAttacker.of(parts, written -> new TwiceLocking(written, parts::address))),
    /** Accuses everybody of that, under a hundred names. */
    SLANDERING_PEER(parts -> MoneyAttacker.of(parts, Slandering::new));

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas above keep nothing
    private final Function<NodeParts, Machine> factory;

    Behaviour(Function<NodeParts, Machine> factory) {
        this.factory = factory;
    }

    @API(status = API.Status.INTERNAL)
    public Occasion occasion() {
        return switch (this) {
            case SILENT_WITNESS, TWO_FACED_WITNESS -> Occasion.TESTIMONY;
            case RECKLESS_CONSUMER, TWO_HEADED_CONSUMER -> Occasion.LOCK;
            case FORKING_CONSUMER -> Occasion.SECOND_LOCK;
            case IDLE_PROVIDER -> Occasion.SALE;
            case UNPAYING_CONSUMER, CHAIN_WRITING_PEER, TWICE_LOCKING_CONSUMER, SLANDERING_PEER -> Occasion.REPORTED;
            case AS_WRITTEN, REPLAYING_PEER, TACITURN_PEER, SILENT_PEER -> Occasion.NONE;
        };
    }

    /** What an adversary can try without holding an office. */
    @API(status = API.Status.INTERNAL)
    public static final Set<Behaviour> OF_ANY_NODE = Collections.unmodifiableSet(EnumSet.of(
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

    @Override
    public Machine machine(NodeParts parts) {
        return factory.apply(parts);
    }
}
