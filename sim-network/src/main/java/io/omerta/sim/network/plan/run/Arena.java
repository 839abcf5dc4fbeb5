package io.omerta.sim.network.plan.run;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Roster;
import io.omerta.sim.network.plan.sign.Floods;
import io.omerta.sim.network.plan.sign.MoveSigner;
import io.omerta.sim.network.session.SessionListener;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.StatementWords;
import io.omerta.sim.network.world.WorldListener;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The honest nodes of one run, as the attacker can reach them. */
final class Arena {
    final Challenge challenge;
    final EventKernel kernel;
    final Members members;
    final Answers answers;

    /** Why each node last declined a lock. It has one VM, so that is about its current rental. */
    final Map<Integer, Decline> declines = new TreeMap<>();

    final Roster roster;
    final RuleSet rules;
    final Reader reader;
    final FullNodes full;
    final List<TransactionSpec> transactions;
    final AttackerSessions sessions;
    final Hires hires;
    final V3Watch watch;
    final V3Attacker attacker;
    final MoveSigner signer;
    final Floods floods;
    final V3Stewardship stewardship;

    /** Null unless somebody watches. */
    @Nullable
    SessionListener listener;

    Arena(Challenge challenge, Network network) {
        this.challenge = challenge;
        this.kernel = network.kernel();
        this.members = new Members(challenge);
        this.answers = new Answers(members);
        this.roster = challenge.roster();
        this.rules = challenge.ruleSet();
        this.reader = newReader();
        this.transactions = challenge.protocol().with(challenge.planted());
        this.full = new FullNodes(network, new PlanParticipants(this).world(), new Events());
        this.sessions = new AttackerSessions(this);
        this.hires = new Hires(this);
        this.watch = new V3Watch(this);
        this.attacker = new V3Attacker(this);
        this.signer = new MoveSigner(attacker);
        this.floods = new Floods(attacker);
        this.stewardship = new V3Stewardship(this);
    }

    /** With the challenge's terms and planted flaws. */
    private Reader newReader() {
        return new Reader(
                Flaw.network(members.hash(new Text("this network")), rules, challenge.planted()),
                members.hasher,
                members.verifier);
    }

    int nodes() {
        return challenge.world().nodes();
    }

    /** Since the run began. */
    long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(kernel.now());
    }

    long clockSeconds() {
        return Members.EPOCH_SECONDS + seconds();
    }

    void after(long seconds, String label, Runnable action) {
        kernel.scheduleControl(kernel.now() + TimeUnit.SECONDS.toNanos(seconds), label, action);
    }

    boolean isOnline(int node) {
        return challenge.world().isOnline(node, seconds(), seconds());
    }

    /** What some time on a VM is worth. */
    long priceMicros(long seconds) {
        return Price.ofSeconds(seconds, challenge.world().rateMicros(), MoneyTerms.AMOUNT_MAX);
    }

    /** To be read only. */
    LedgerNode ledger(int node) {
        return full.ledger(node);
    }

    /** Whether a node's {@code status} would offer {@code --force}. */
    boolean needsForce(int node) {
        return peer(node).ledger().needsForce();
    }

    Membership membership(int node) {
        return peer(node).members();
    }

    History history(int node) {
        return ledger(node).history();
    }

    /** The nodes that never leave for good. */
    IntStream staying() {
        return IntStream.range(0, nodes()).filter(challenge.world()::stays);
    }

    private Peer peer(int node) {
        return full.peer(node).orElseThrow();
    }

    long memberTrustMicros() {
        return priceMicros((long) roster.memberHours() * MoneyTerms.HOUR);
    }

    /** Acts as the owner of an honest node. */
    void trigger(int node, SessionKey key, String trigger, Value... arguments) {
        trigger(node, new SessionCommand.Trigger(key, trigger, List.of(arguments)));
    }

    void trigger(int node, SessionCommand.Trigger trigger) {
        full.command(node, trigger.toInput(), 0);
    }

    // ---- The attacker's reach

    /**
     * Hands statements to a node without delay, whatever its links carry.
     *
     * @param isListed whether they come from one of the attacker's listed identities, if it has any
     * @param statements chosen when the node takes them
     */
    void push(int node, boolean isListed, Supplier<List<Statement>> statements) {
        push(node, isListed, statements, Statement::bytes);
    }

    /** The same with each statement's bytes changed. */
    void push(
            int node,
            boolean isListed,
            Supplier<List<Statement>> statements,
            Function<Statement, ByteString> encoding) {
        int from = isListed && !roster.admitted().isEmpty() ? nodes() + 1 : nodes();
        full.at(
                node,
                inputs -> Floods.forEachMessage(
                        statements.get(),
                        encoding,
                        message -> inputs.accept(
                                new Input.MessageReceived(from, Frame.telling(members.peer(from), message)))));
    }

    /** Sends a statement to the honest nodes that are online. */
    void publish(Struct statement) {
        IntStream.range(0, nodes()).filter(this::isOnline).forEach(node -> attacker.tell(node, signer.keep(statement)));
    }

    /** Why a lock does not count in a node's ledger. */
    String obstacle(int node, MoneyLock lock) {
        return "it is " + StatementWords.standing(history(node), lock.id()) + " there";
    }

    /** Ends the run if an honest node's ledger is unsound. */
    void requireInvariants() {
        if (challenge.planted().contains(Flaw.LASTING_TESTIMONY)) {
            return; // that flaw makes a ledger depend on the order of arrival, so it cannot be recomputed
        }
        for (int node = 0; node < nodes(); node++) {
            Audit.recompute(history(node), new HeapStore());
        }
    }

    private final class Events implements WorldListener {
        @Override
        public SessionObserver sessionsOf(int node) {
            return new SessionObserver() {
                @Override
                public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
                    sessions.observe(session, outcome.next());
                    hires.observe(node, session, outcome.next());
                    if (listener != null) {
                        listener.stepped(kernel.now(), node, session, input, outcome);
                    }
                }

                @Override
                public void refused(SessionRefusal reason, String detail) {}
            };
        }

        @Override
        public void declined(int provider, PeerId consumer, Decline reason) {
            declines.put(provider, reason);
        }

        @Override
        public boolean matters(Statement statement) {
            return !floods.ids().contains(statement.id());
        }

        @Override
        public void taken(int node, Statement statement) {
            watch.taken(node, statement);
        }

        @Override
        public void changed(int node) {
            watch.read(node);
            History history = history(node);
            Audit.of(history.ledger(), history.terms());
            Audit.of(history.firm(), history.terms());
            attacker.answerAsWitnesses(node);
            stewardship.changed();
        }

        @Override
        public void paid(int node, PeerId payee, long micros, Hash payment) {
            watch.paid(node, payee, micros, payment);
        }

        @Override
        public void refused(int node, String why) {
            watch.refused(node, why);
        }

        @Override
        public void restored(int node, OptionalLong backupNanos) {
            watch.restored(node);
        }
    }
}
