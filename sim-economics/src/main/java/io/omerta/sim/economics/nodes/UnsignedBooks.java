package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Pruner;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The books of an economy without full nodes. Nobody signs rivals here, so statements need no signatures, and are forgotten once they
 * are sealed and settled. Members' holdings are added up beside the ledger, and the audit compares the two.
 *
 * <p>A live witness testifies within ten minutes. Only a provider at its limit can tell that from later, so to save time testimony is
 * given at the end of the day, and at once whenever a provider needs it.
 */
final class UnsignedBooks implements Books {
    private static final PeerId STEWARD = PeerId.of(hash(-1).toByteArray());

    private final Ledger ledger;
    private final Network network;
    private final History history;
    private final Pruner pruner;
    private final Map<Hash, Fact.Lock> open = new LinkedHashMap<>();

    /** The statements that the history has yet to forget, in their order. An outcome goes with its lock. */
    private final List<Fact> kept = new ArrayList<>();

    /** The statements since the last time that all were decided, and how many of them each witness has dealt with. */
    private final List<Fact.Candidate> pending = new ArrayList<>();

    private final Map<PeerId, Integer> testifiedUpTo = new LinkedHashMap<>();
    private final List<Hash> toSeal = new ArrayList<>();
    private @Nullable Hash head;
    private long statements;
    private long candidates;
    private long burntMicros;

    UnsignedBooks(Ledger ledger, RuleSet rules, long grantMicros) {
        this.ledger = ledger;
        this.network = new Network(hash(-1), MoneyTerms.of(rules), LedgerTerms.of(rules, List.of()));
        this.history = new History(
                new PlainStore(),
                network.ledger(),
                new Members(STEWARD, List.of(STEWARD), grantMicros, List.of()),
                ledger.providers());
        this.pruner = new Pruner(history);
    }

    /** Stands in for a hash or a key: nothing is signed here, so it only has to be unique. */
    static Hash hash(long number) {
        return Hash.ofWords(number * 0x9e3779b97f4a7c15L, number, 0, 0);
    }

    @Override
    public PeerId open(int number) {
        return PeerId.of(hash(number).toByteArray());
    }

    @Override
    public PeerId steward() {
        return STEWARD;
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public Hash draftId() {
        return hash(statements++);
    }

    private void publish(Fact fact) {
        if (!history.add(fact)) {
            throw new IllegalStateException("the ledger refuses " + fact);
        }
        if (fact instanceof Fact.Candidate candidate) {
            candidates++;
            pending.add(candidate);
        }
        if (!(fact instanceof Fact.Outcome)) {
            kept.add(fact);
        }
    }

    // ---- The steward and the witnesses

    /** A founder's balance or a control may need more than the list's grant, which then rises. */
    @Override
    public void grant(Holder member, long micros, @Nullable PolicyNote note) {
        long totalMicros = history.ledger().account(member.id).grantMicros() + micros;
        if (totalMicros > history.members().grantMicros()) {
            follow(history.members().witnesses(), 2 * totalMicros);
        }

        extend(new Fact.Admission(draftId(), STEWARD, head, member.id, totalMicros, false, false, List.of(), note));
        member.holdingMicros += micros;
    }

    @Override
    public void appoint(List<PeerId> witnesses) {
        seal(); // testimony of former witnesses does not count
        List<Fact.Candidate> waiting = undecided(0);
        follow(witnesses, history.members().grantMicros());
        sealLater(waiting); // fewer witnesses have a smaller quorum
    }

    /** Today's witnesses testify for every statement that is not decided, until it is. */
    @Override
    public void hurry() {
        List<PeerId> awake = ledger.stewardship().awake();
        int quorum = history.terms().quorum(history.members().witnesses().size());
        for (PeerId witness : awake.subList(0, Math.min(quorum, awake.size()))) {
            List<Fact.Candidate> owed = undecided(testifiedUpTo.getOrDefault(witness, 0));
            testifiedUpTo.put(witness, pending.size());
            if (!owed.isEmpty()) {
                publish(new Fact.Testimony(
                        draftId(), witness, owed.stream().map(Fact::id).toList()));
                sealLater(owed);
            }
        }
        if (ledger.stewardship().hasQuorum()) {
            clearPending();
        }
    }

    /** The steward seals what is decided. Testimony in sealed slots is forgotten, so that of a quorum need not be written first. */
    @Override
    public void endDay() {
        if (ledger.admits() && ledger.stewardship().hasQuorum()) {
            undecided(0).forEach(statement -> toSeal.add(statement.id()));
            clearPending();
        } else {
            hurry();
        }
        boolean hasSealed = seal();
        ledger.providers().review();
        if (hasSealed) {
            kept.removeIf(this::prune);
        }
    }

    private boolean prune(Fact fact) {
        boolean isRemoved = pruner.remove(fact);
        if (isRemoved) {
            ledger.providers().forget(fact.id());
        }
        return isRemoved;
    }

    /** Those that are decided now go into the next seal. */
    private void sealLater(List<Fact.Candidate> statements) {
        statements.stream().filter(this::isDecided).forEach(statement -> toSeal.add(statement.id()));
    }

    private List<Fact.Candidate> undecided(int from) {
        return pending.subList(from, pending.size()).stream()
                .filter(statement -> !isDecided(statement))
                .toList();
    }

    private boolean isDecided(Fact.Candidate statement) {
        return history.slots().decided(statement.slot()) != null;
    }

    private void clearPending() {
        pending.clear();
        testifiedUpTo.clear();
    }

    private boolean seal() {
        if (!ledger.admits() || toSeal.isEmpty()) {
            return false;
        }
        extend(new Fact.Seal(draftId(), STEWARD, head, toSeal));
        toSeal.clear();
        return true;
    }

    private void extend(Fact.StewardAct act) {
        publish(act);
        head = act.id();
    }

    private void follow(List<PeerId> witnesses, long grantMicros) {
        history.assume(new Members(STEWARD, witnesses, grantMicros, List.of()));
    }

    // ---- Members

    @Override
    public long spendableMicros(Holder payer) {
        return LedgerNode.spendableMicros(history, payer.id);
    }

    @Override
    public void pay(Holder payer, Holder payee, long micros) {
        enter(payer, new Fact.Payment(draftId(), payer.id, history.ledger().head(payer.id), payee.id, micros));
        move(payer, payee, micros);
    }

    @Override
    public MoneyLock lock(Holder payer, MoneyLock draft) {
        Fact.Lock fact = new Fact.Lock(
                draft.id(),
                payer.id,
                draft.before(),
                draft.provider(),
                draft.amountMicros(),
                draft.serveUntilSeconds());
        open.put(fact.id(), fact);
        enter(payer, fact);
        return draft;
    }

    @Override
    public void close(Holder payer, Holder payee, MoneyLock lock, long micros) {
        publish(new Fact.Outcome(draftId(), Objects.requireNonNull(open.remove(lock.id())), micros));
        move(payer, payee, micros);
    }

    private void enter(Holder payer, Fact.Entry entry) {
        publish(entry);
        payer.holdingMicros -= network.ledger().feeMicros();
        burntMicros += network.ledger().feeMicros();
    }

    private static void move(Holder payer, Holder payee, long micros) {
        payer.holdingMicros -= micros;
        payee.holdingMicros += micros;
    }

    @Override
    public long candidates() {
        return candidates;
    }

    /** A run that is cut short has open locks, which are released for nothing first. */
    @Override
    public Check audit(long createdMicros) {
        open.values().forEach(lock -> publish(new Fact.Outcome(draftId(), lock, 0)));
        open.clear();
        pruner.audit();
        long sum = burntMicros;
        int differing = 0;
        for (Holder holder : ledger.accounts()) {
            long free = history.ledger().balanceMicros(holder.id);
            sum += free;
            differing += free == holder.holdingMicros && free >= 0 ? 0 : 1;
        }
        return Ledger.moneyAddsUp(
                sum == createdMicros && differing == 0,
                Ledger.text(sum) + " of " + Ledger.text(createdMicros) + "; " + differing + " of "
                        + ledger.accounts().size() + " accounts differ");
    }
}
