package io.omerta.sim.network.session;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Conduct;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What a {@link Behaviour} means for the duties of a peer. A double spender does not repeat the entry that has lost. A
 * silent witness signs no testimony, and a two-faced one testifies for everything that it sees, rivals included.
 */
final class V3Attacker implements V3Observer {
    private static final Set<Behaviour> DOUBLE_SPENDERS = EnumSet.of(
            Behaviour.FORKING_CONSUMER,
            Behaviour.TWO_HEADED_CONSUMER,
            Behaviour.TWICE_LOCKING_CONSUMER,
            Behaviour.CHAIN_WRITING_PEER);
    private static final Set<Kind> OF_OFFICES = EnumSet.of(Kind.TESTIMONY, Kind.ADMISSION, Kind.SEAL);

    private final Author author;
    private final Runnable deviated;
    private final Set<Role> abstentions = EnumSet.noneOf(Role.class);
    private final boolean testifiesForAll;
    private final List<Hash> unanswered = new ArrayList<>();

    /** @param deviated is told when a witness has had something to testify for */
    V3Attacker(Conduct conduct, boolean isWitness, Author author, Runnable deviated) {
        this.author = author;
        this.deviated = deviated;
        this.testifiesForAll = isWitness && conduct == Behaviour.TWO_FACED_WITNESS;
        if (testifiesForAll || (isWitness && conduct == Behaviour.SILENT_WITNESS)) {
            abstentions.add(Role.WITNESS);
        }
        if (conduct instanceof Behaviour behaviour && DOUBLE_SPENDERS.contains(behaviour)) {
            abstentions.add(Role.PAYER);
        }
    }

    @Override
    public void taken(Statement statement) {
        if (abstentions.contains(Role.WITNESS) && !OF_OFFICES.contains(statement.kind())) {
            deviated.run();
            if (testifiesForAll) {
                unanswered.add(statement.id());
            }
        }
    }

    Machine commanding(Machine peer) {
        return (nowNanos, input, effects) -> {
            peer.on(nowNanos, input, effects);
            if (input instanceof Input.Start && !abstentions.isEmpty()) {
                peer.on(nowNanos, new LedgerCommand.Abstain(abstentions).toInput(), effects);
            }
            testify(peer, nowNanos, effects);
        };
    }

    private void testify(Machine peer, long nowNanos, Effects effects) {
        while (!unanswered.isEmpty()) {
            Statement testimony = author.testimony(null, List.of(unanswered.remove(0)));
            peer.on(nowNanos, LedgerCommand.Publish.of(testimony).toInput(), effects);
        }
    }
}
