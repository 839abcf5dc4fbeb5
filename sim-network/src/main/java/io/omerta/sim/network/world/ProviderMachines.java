package io.omerta.sim.network.world;

import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/** The machine that a node provides: nobody misuses it. */
public final class ProviderMachines implements ComputePort {
    private final NodeIdentity machine;
    private final BiPredicate<Hash, PeerId> reaches;
    private final Predicate<Hash> runs;
    private final Function<Hash, OptionalLong> price;

    /**
     * @param reaches whether the node, as a consumer, has a way to the machine that a provider has for a session
     * @param runs whether the machine of a session is there
     */
    public ProviderMachines(NodeIdentity machine, BiPredicate<Hash, PeerId> reaches, Predicate<Hash> runs) {
        this(machine, reaches, runs, session -> OptionalLong.empty());
    }

    /** @param price of an hour in a session; empty for the one that the node has started with */
    public ProviderMachines(
            NodeIdentity machine,
            BiPredicate<Hash, PeerId> reaches,
            Predicate<Hash> runs,
            Function<Hash, OptionalLong> price) {
        this.price = price;
        this.machine = machine;
        this.reaches = reaches;
        this.runs = runs;
    }

    @Override
    public Optional<Signature> answer(Hash session, ByteString nonce) {
        return runs.test(session)
                ? Optional.of(machine.signer().sign(ComputeNatives.statement(session, nonce, machine.hasher())))
                : Optional.empty();
    }

    @Override
    public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
        return price.apply(session);
    }

    @Override
    public boolean isConnected(Hash session, PeerId provider) {
        return reaches.test(session, provider) && runs.test(session);
    }
}
