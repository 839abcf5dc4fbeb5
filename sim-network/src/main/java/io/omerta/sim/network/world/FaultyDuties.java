package io.omerta.sim.network.world;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.world.DutyOrder.Witnessing;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Behaviour} or a {@link DutyOrder} means for the duties of a peer. A double spender does not repeat the entry that has
 * lost. A silent witness signs no testimony, and a two-faced one testifies for everything that it sees, rivals included.
 */
final class FaultyDuties implements V3Observer {

    private static final Set<Behaviour> DOUBLE_SPENDERS = EnumSet.of(
            Behaviour.FORKING_CONSUMER,
            Behaviour.TWO_HEADED_CONSUMER,
            Behaviour.TWICE_LOCKING_CONSUMER,
            Behaviour.CHAIN_WRITING_PEER);
    private static final int SIGNED_FOR_FEW_MAX = 16;

    private static final Set<Kind> OF_OFFICES = EnumSet.of(Kind.TESTIMONY, Kind.ADMISSION, Kind.SEAL);

    /** What holds for a node until its owner orders otherwise. It is part of the node's program, so no restart or restore ends it. */
    static final class Standing {
        private final Queue<Statement> signedForFew = new ArrayDeque<>(0);
        private Witnessing witnessing;
        private Set<Role> idle = EnumSet.noneOf(Role.class);
        private boolean spendsTwice;
        private boolean wasChanged;

        Standing(@Nullable Conduct conduct) {
            this.witnessing = conduct == Behaviour.TWO_FACED_WITNESS
                    ? Witnessing.EQUIVOCATE
                    : conduct == Behaviour.SILENT_WITNESS ? Witnessing.WITHHOLD : Witnessing.TESTIFY;
            this.spendsTwice = conduct instanceof Behaviour behaviour && DOUBLE_SPENDERS.contains(behaviour);
        }

        boolean hasSignedForFew() {
            return !signedForFew.isEmpty();
        }

        Witnessing witnessing() {
            return witnessing;
        }

        private LedgerCommand.Abstain abstentions() {
            Set<Role> roles = EnumSet.noneOf(Role.class);
            roles.addAll(idle);
            if (witnessing != Witnessing.TESTIFY) {
                roles.add(Role.WITNESS);
            }
            if (spendsTwice) {
                roles.add(Role.PAYER);
            }
            return new LedgerCommand.Abstain(roles);
        }
    }

    private final Standing standing;
    private final PeerId self;
    private final Author author;
    private final V3Observer next;
    private final Runnable deviated;
    private final Queue<Hash> unanswered = new ArrayDeque<>();

    /**
     * @param next sees the ledger too
     * @param deviated is told when a witness has had something to testify for
     */
    FaultyDuties(Standing standing, Reader reader, NodeIdentity identity, V3Observer next, Runnable deviated) {
        this.standing = standing;
        this.self = identity.peerId();
        this.author = new Author(reader, identity.signer());
        this.next = next;
        this.deviated = deviated;
    }

    @Override
    public void taken(Statement statement) {
        if (standing.witnessing != Witnessing.TESTIFY && !OF_OFFICES.contains(statement.kind())) {
            unanswered.add(statement.id());
        }
        next.taken(statement);
    }

    @Override
    public void paid(PeerId payee, long micros, Hash payment) {
        next.paid(payee, micros, payment);
    }

    @Override
    public void refused(String why) {
        next.refused(why);
    }

    Machine commanding(Peer peer) {
        return (nowNanos, input, effects) -> {
            peer.on(nowNanos, input, effects);
            if (input instanceof Input.Start
                    && (standing.wasChanged || !standing.abstentions().roles().isEmpty())) {
                peer.on(nowNanos, standing.abstentions().toInput(), effects);
            }
            testify(peer, nowNanos, effects);
        };
    }

    private void testify(Peer peer, long nowNanos, Effects effects) {
        while (!unanswered.isEmpty()) {
            Hash id = unanswered.remove();
            History history = peer.ledger().node().history();
            if (history.offices().present().witnesses().contains(self)) {
                deviated.run();
                if (standing.witnessing == Witnessing.EQUIVOCATE) {
                    peer.on(nowNanos, issue(testimony(history, id), null), effects);
                }
            }
        }
    }

    private Statement testimony(History history, Hash id) {
        return author.testimony(history.offices().present().name(), List.of(id));
    }

    private Input issue(Statement statement, @Nullable PeerId to) {
        if (to == null) {
            return LedgerCommand.Publish.of(statement).toInput();
        }
        if (standing.signedForFew.size() == SIGNED_FOR_FEW_MAX) {
            standing.signedForFew.remove();
        }
        standing.signedForFew.add(statement);
        return LedgerCommand.Send.of(to, List.of(statement)).toInput();
    }

    /** @param node takes the inputs that carry the order out */
    void obey(DutyOrder order, History history, long nowMillis, Consumer<Input> node) {
        switch (order) {
            case Witnessing witnessing -> {
                standing.witnessing = witnessing;
                if (witnessing == Witnessing.EQUIVOCATE) {
                    history.slots().unsealed().stream()
                            .flatMap(slot -> history.slots().candidates(slot).stream())
                            .filter(rival -> !history.slots().hasTestified(self, rival))
                            .forEach(rival -> unanswered.add(rival.id()));
                }
                abstain(node);
            }
            case DutyOrder.Abstain from -> {
                standing.idle = from.roles();
                abstain(node);
            }
            case DutyOrder.Testify one -> node.accept(issue(testimony(history, one.statement()), one.to()));
            case DutyOrder.Show show ->
                node.accept(LedgerCommand.Send.of(show.to(), List.copyOf(standing.signedForFew))
                        .toInput());
            case DutyOrder.Seal one -> {
                Hash head = history.heads(self).stream()
                        .filter(id -> history.fact(id) instanceof Fact.StewardAct act && !act.isWitnessed())
                        .findFirst()
                        .orElse(null);
                node.accept(issue(author.seal(head, List.of(one.statement())), one.to()));
            }
            case DutyOrder.DoubleSpend spend -> spendTwice(spend, history, nowMillis, node);
        }
    }

    private void abstain(Consumer<Input> node) {
        standing.wasChanged = true;
        node.accept(standing.abstentions().toInput());
    }

    private void spendTwice(DutyOrder.DoubleSpend spend, History history, long nowMillis, Consumer<Input> node) {
        if (!(history.fact(spend.entry()) instanceof Fact.Entry entry)) {
            next.refused("the node has lost the entry");
            return;
        }
        standing.spendsTwice = true;
        abstain(node);
        List<Fact.Candidate> rivals = history.slots().candidates(entry.slot());
        node.accept(issue(
                IdSearch.sign(
                        millis -> author.payment(entry.previous(), spend.payee(), spend.micros(), millis),
                        nowMillis,
                        id -> rivals.stream().allMatch(rival -> id.compareTo(rival.id()) < 0)),
                spend.to()));
    }
}
