package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.PolicyNote;
import io.omerta.sim.economics.nodes.api.Account;
import io.omerta.sim.economics.nodes.api.Issuer;
import io.omerta.sim.economics.nodes.api.Supply;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects a scenario's money supply to the ledger, and records who receives what it issues. */
final class Issuance implements Issuer {
    private final NodesStudy study;
    private final Ledger ledger;
    private final Neighbourhood neighbourhood;
    private final RandomStream random;
    private final List<Holder> stewards = new ArrayList<>();
    private Supply supply = new Supply() {};
    private long grantMicros;

    Issuance(NodesStudy study, Ledger ledger, Neighbourhood neighbourhood, RandomStream random) {
        this.study = study;
        this.ledger = ledger;
        this.neighbourhood = neighbourhood;
        this.random = random;
        this.grantMicros = study.supply().spec().grantMicros();
    }

    void start() {
        supply = study.supply()
                .call(0, () -> Objects.requireNonNull(study.supply().spec().create(this), "create() returned null"));
    }

    void joined(Identity identity) {
        study.supply().run(ledger.day(), () -> supply.joined(identity));
    }

    void admitted(Identity identity) {
        study.supply().run(ledger.day(), () -> supply.admitted(identity));
        long raisedMicros = grantMicros - study.supply().spec().grantMicros();
        if (raisedMicros > 0) {
            mint(identity, raisedMicros);
        }
    }

    boolean admits() {
        return ledger.admits() && study.supply().call(ledger.day(), supply::admits);
    }

    List<Notice> notices() {
        return study.supply().call(ledger.day(), supply::notices);
    }

    /** The supply's, or what the monetary policy has raised it to. */
    long grantMicros() {
        return grantMicros;
    }

    /** Signs a decision of the monetary policy. Each member gets what it lacks of this grant. */
    void grant(List<Identity> members, long micros, PolicyNote note) {
        grantMicros = micros;
        io.omerta.protocol.v3.ledger.Ledger before = ledger.history().ledger();
        for (Identity member : members) {
            long lacking = Math.max(0, micros - before.account(member.id).grantMicros());
            ledger.create(member, lacking, note);
            issued(member, lacking);
        }
    }

    void day() {
        study.supply().run(ledger.day(), supply::day);
    }

    void sold(Identity seller, long micros) {
        study.supply().run(ledger.day(), () -> supply.sold(seller, micros));
    }

    /** Takes the first stewards offline, and brings the others back. */
    void silence(int count) {
        for (int i = 0; i < stewards.size(); i++) {
            stewards.get(i).isOnline = i >= count;
        }
    }

    @Override
    public long nowSeconds() {
        return ledger.nowSeconds();
    }

    @Override
    public int plannedMembers() {
        return study.groups().stream()
                .filter(group -> !group.isAttacker())
                .mapToInt(GroupSpec::finalSize)
                .sum();
    }

    @Override
    public RandomStream random() {
        return random;
    }

    @Override
    public Account appoint(long reserveMicros) {
        Holder steward = ledger.open(Holder::new);
        ledger.create(steward, reserveMicros);
        stewards.add(steward);
        return steward;
    }

    @Override
    public @Nullable Account inviter() {
        List<Identity> members = neighbourhood.members();
        Identity drawn = members.isEmpty() ? null : members.get(random.nextInt(members.size()));
        return drawn == null || drawn.group.isAttacker || drawn.jobsPerDay == 0 ? null : drawn;
    }

    @Override
    public long spendableMicros(Account account) {
        return ledger.spendableMicros((Holder) account);
    }

    @Override
    public long depositMicros() {
        return ledger.feeMicros();
    }

    @Override
    public boolean give(Account giver, Account receiver, long micros) {
        ledger.give((Holder) giver, (Holder) receiver, micros);
        if (!(giver instanceof Identity)) {
            issued(receiver, micros);
        } else if (!(receiver instanceof Identity)) {
            issued(giver, -micros);
        }
        return true;
    }

    @Override
    public void mint(Account receiver, long micros) {
        ledger.create((Holder) receiver, micros);
        issued(receiver, micros);
    }

    private void issued(Account receiver, long micros) {
        if (receiver instanceof Identity member) {
            Group group = member.group;
            group.add(Flow.ISSUED, micros / Ledger.CREDIT);
            group.add(Flow.ISSUED_UNADMITTED, member.isAdmitted ? 0 : micros / Ledger.CREDIT);
            member.issuedThatDayMicros = micros + (member.issuedOnDay == ledger.day() ? member.issuedThatDayMicros : 0);
            member.issuedMicros += micros;
            group.issuedMaxMicros = Math.max(group.issuedMaxMicros, member.issuedMicros);
            member.issuedOnDay = ledger.day();
            group.issuedDailyMaxMicros = Math.max(group.issuedDailyMaxMicros, member.issuedThatDayMicros);
        }
    }
}
