package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.node.Watcher;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.shared.SharedLedger;
import io.omerta.sim.network.shared.SharedWorld;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The books of an economy with full nodes. Statements are signed, and the steward and the witnesses do their duties as live ones do.
 * A payment can be lost to a rival here, so members' holdings are read from the shared ledger.
 */
final class SignedBooks implements Books, Watcher {
    private record Grant(long totalMicros, @Nullable PolicyNote note) {}

    private final Ledger ledger;
    private final SharedWorld world;
    private final SharedLedger shared;
    private final Map<PeerId, Holder> holders = new LinkedHashMap<>();

    /** By account: the locks that may lack an outcome. */
    private final Map<PeerId, List<Fact.Lock>> open = new LinkedHashMap<>();

    /** The accounts whose holdings may have changed. */
    private final Set<PeerId> changed = new LinkedHashSet<>();

    /** What the steward has yet to sign. It signs many admissions in one input, since each input reviews all that are unsealed. */
    private final Map<Holder, Grant> unsigned = new LinkedHashMap<>();

    private long drafts;
    private long candidates;

    SignedBooks(Ledger ledger, SharedWorld world) {
        this.ledger = ledger;
        this.world = world;
        this.shared = world.ledger();
        shared.watch(this, this::readHoldings);
    }

    @Override
    public PeerId open(int number) {
        return world.join("member " + number);
    }

    @Override
    public PeerId steward() {
        return shared.steward();
    }

    @Override
    public Network network() {
        return shared.network();
    }

    @Override
    public History history() {
        signAdmissions();
        return shared.history();
    }

    // ---- The steward and the witnesses

    @Override
    public void grant(Holder member, long micros, @Nullable PolicyNote note) {
        if (unsigned.get(member) instanceof Grant earlier && earlier.note != null) {
            signAdmissions(); // each decision of the policy has its own
        }
        Grant earlier = unsigned.get(member);
        long before =
                earlier == null ? shared.history().ledger().account(member.id).grantMicros() : earlier.totalMicros;
        if (unsigned.isEmpty()) {
            ledger.kernel.scheduleControl(ledger.kernel.now(), "the steward signs", this::signAdmissions);
        }
        unsigned.put(member, new Grant(before + micros, note));
        member.holdingMicros += micros;
    }

    @Override
    public void listChanged(Holder member) {
        if (ledger.listed().contains(member.id)) {
            grant(member, 0, null);
        } else if (history().roll().isListed(member.id)) {
            shared.remove(List.of(member.id));
        }
    }

    /** Only an admission creates money, so whoever is not to be listed is removed again. */
    @Override
    public void signAdmissions() {
        if (unsigned.isEmpty()) {
            return;
        }
        Map<Grant, List<PeerId>> batches = new LinkedHashMap<>();
        unsigned.forEach((member, grant) ->
                batches.computeIfAbsent(grant, _ -> new ArrayList<>()).add(member.id));
        List<PeerId> unlisted = unsigned.keySet().stream()
                .map(Holder::id)
                .filter(id -> !ledger.listed().contains(id))
                .toList();
        unsigned.clear();
        batches.forEach((grant, members) -> shared.admit(members, grant.totalMicros, grant.note));
        if (!unlisted.isEmpty()) {
            shared.remove(unlisted);
        }
    }

    /** The term is proposed when the day's witnesses are awake. */
    @Override
    public void appoint(List<PeerId> witnesses) {}

    @Override
    public void beginOffice() {
        Stewardship stewardship = ledger.stewardship();
        List<Integer> lodgers = new ArrayList<>();
        for (PeerId id : Stream.concat(history().members().witnesses().stream(), stewardship.chosen().stream())
                .distinct()
                .toList()) {
            if (holder(id) instanceof Identity witness && world.isInFull(witness.number)) {
                world.setTestifies(witness.number, stewardship.signs(witness));
            } else if (holder(id) instanceof Identity witness && stewardship.isAwake(witness)) {
                lodgers.add(witness.number);
            }
        }
        shared.setOnDuty(ledger.admits(), lodgers);
        if (ledger.admits() && !history().members().witnesses().equals(stewardship.chosen())) {
            shared.propose(stewardship.chosen(), stewardship::hasGivenUpOn);
        }
    }

    @Override
    public void endDay() {
        ledger.providers().review();
    }

    // ---- Members

    @Override
    public long spendableMicros(Holder payer) {
        signAdmissions();
        return world.spendableMicros(payer.number);
    }

    @Override
    public void pay(Holder payer, Holder payee, long micros) {
        world.pay(payer.number, payee.id, micros);
    }

    @Override
    public Hash draftId() {
        return UnsignedBooks.hash(drafts++);
    }

    @Override
    public MoneyLock lock(Holder payer, MoneyLock draft) {
        return shared.lock(payer.number, draft);
    }

    @Override
    public void close(Holder payer, Holder payee, MoneyLock lock, long micros) {
        shared.close(payer.number, payee.number, lock.id(), micros);
    }

    @Override
    public long candidates() {
        return candidates;
    }

    @Override
    public Check audit(long createdMicros) {
        Audit audit = Audit.of(history().ledger(), history().terms());
        long sum = audit.withheldMicros().longValueExact()
                + history().ledger().accounts().values().stream()
                        .mapToLong(account -> account.balanceMicros())
                        .sum();
        return Ledger.moneyAddsUp(sum == createdMicros, Ledger.text(sum) + " of " + Ledger.text(createdMicros));
    }

    // ---- Holdings

    @Override
    public void taken(Fact fact, boolean isSignedHere, long nowMillis) {
        candidates += fact instanceof Fact.Candidate ? 1 : 0;
        if (fact instanceof Fact.Lock lock) {
            open.computeIfAbsent(lock.account(), _ -> new ArrayList<>(1)).add(lock);
        }
        switch (fact) {
            case Fact.Admission admission -> changed.add(admission.member());
            case Fact.Outcome outcome -> touch(outcome.lock());
            case Fact.TopUp topUp ->
                touch((Fact.Entry) Objects.requireNonNull(shared.history().fact(topUp.lock())));
            case Fact.Entry entry -> touch(entry);
            default -> {}
        }
    }

    @Override
    public void recounted(Fact.Entry entry) {
        ledger.providers().recounted(entry);
        touch(entry);
    }

    @Override
    public void slotChanged(Slot slot) {
        ledger.providers().slotChanged(slot);
    }

    private void touch(Fact.Entry entry) {
        changed.add(entry.account());
        switch (entry.origin()) {
            case Fact.Lock lock -> changed.add(lock.payee());
            case Fact.Payment payment -> changed.add(payment.payee());
            default -> {}
        }
    }

    /** Reading a balance can change others. */
    private void readHoldings() {
        while (!changed.isEmpty()) {
            List<PeerId> accounts = List.copyOf(changed);
            changed.clear();
            accounts.forEach(this::readHolding);
        }
    }

    /** What is locked is still held. */
    private void readHolding(PeerId account) {
        long micros = shared.history().ledger().balanceMicros(account);
        List<Fact.Lock> locks = open.get(account);
        if (locks != null) {
            locks.removeIf(lock -> shared.history().slots().winner(Slot.outcomeOf(lock)) != null);
            micros += locks.stream()
                    .filter(lock -> shared.history().ledger().counts(lock.id()))
                    .mapToLong(Fact.Lock::amountMicros)
                    .sum();
        }
        Holder holder = holder(account);
        if (holder != null) {
            Grant due = unsigned.get(holder);
            holder.holdingMicros = micros
                    + (due == null
                            ? 0
                            : due.totalMicros
                                    - shared.history().ledger().account(account).grantMicros());
        }
    }

    private @Nullable Holder holder(PeerId id) {
        List<Holder> accounts = ledger.accounts();
        accounts.subList(holders.size(), accounts.size()).forEach(holder -> holders.put(holder.id, holder));
        return holders.get(id);
    }
}
