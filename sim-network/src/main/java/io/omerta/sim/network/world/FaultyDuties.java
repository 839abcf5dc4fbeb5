package io.omerta.sim.network.world;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Conduct;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/**
 * What a {@link Behaviour} means for the duties of a peer. A double spender does not repeat the entry that has lost. A
 * silent witness signs no testimony, and a two-faced one testifies for everything that it sees, rivals included.
 */
final class FaultyDuties implements V3Observer {
    private static final Set<Behaviour> DOUBLE_SPENDERS = EnumSet.of(
            Behaviour.FORKING_CONSUMER,
            Behaviour.TWO_HEADED_CONSUMER,
            Behaviour.TWICE_LOCKING_CONSUMER,
            Behaviour.CHAIN_WRITING_PEER);
    private static final Set<Kind> OF_OFFICES = EnumSet.of(Kind.TESTIMONY, Kind.ADMISSION, Kind.SEAL);

    private final PeerId self;
    private final Author author;
    private final Runnable deviated;
    private final Set<Role> abstentions = EnumSet.noneOf(Role.class);
    private final boolean testifiesForAll;
    private final Queue<Hash> unanswered = new ArrayDeque<>();

    /** @param deviated is told when a witness has had something to testify for */
    FaultyDuties(Conduct conduct, Reader reader, NodeIdentity identity, Runnable deviated) {
        this.self = identity.peerId();
        this.author = new Author(reader, identity.signer());
        this.deviated = deviated;
        this.testifiesForAll = conduct == Behaviour.TWO_FACED_WITNESS;
        if (testifiesForAll || conduct == Behaviour.SILENT_WITNESS) {
            abstentions.add(Role.WITNESS);
        }
        if (conduct instanceof Behaviour behaviour && DOUBLE_SPENDERS.contains(behaviour)) {
            abstentions.add(Role.PAYER);
        }
    }

    @Override
    public void taken(Statement statement) {
        if (abstentions.contains(Role.WITNESS) && !OF_OFFICES.contains(statement.kind())) {
            unanswered.add(statement.id());
        }
    }

    Machine commanding(Peer peer) {
        return (nowNanos, input, effects) -> {
            peer.on(nowNanos, input, effects);
            if (input instanceof Input.Start && !abstentions.isEmpty()) {
                peer.on(nowNanos, new LedgerCommand.Abstain(abstentions).toInput(), effects);
            }
            testify(peer, nowNanos, effects);
        };
    }

    private void testify(Peer peer, long nowNanos, Effects effects) {
        while (!unanswered.isEmpty()) {
            Hash id = unanswered.remove();
            Fact.Term term = peer.ledger().node().history().offices().present();
            if (term.witnesses().contains(self)) {
                deviated.run();
                if (testifiesForAll) {
                    Statement testimony = author.testimony(term.name(), List.of(id));
                    peer.on(nowNanos, LedgerCommand.Publish.of(testimony).toInput(), effects);
                }
            }
        }
    }
}
