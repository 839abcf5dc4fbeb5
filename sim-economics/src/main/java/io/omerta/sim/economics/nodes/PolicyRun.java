package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.protocol.v3.node.MonetaryPolicy.Decision;
import io.omerta.protocol.v3.node.MonetaryPolicy.Reading;
import io.omerta.sim.economics.nodes.api.PolicyMaker;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Records;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Carries out the decisions of the steward's {@link MonetaryPolicy}, and reports them as the history has them. */
final class PolicyRun {
    private final MonetaryPolicy policy;
    private final PolicyMaker maker;
    private final Ledger ledger;
    private final Admissions admissions;
    private final Issuance issuance;

    PolicyRun(MonetaryPolicy policy, PolicyMaker maker, Ledger ledger, Admissions admissions, Issuance issuance) {
        this.policy = policy;
        this.maker = maker;
        this.ledger = ledger;
        this.admissions = admissions;
        this.issuance = issuance;
    }

    void day(int day) {
        for (Optional<Decision> due = next(day); due.isPresent(); due = next(day)) {
            Decision decision = due.get();
            List<Identity> members = decision.note().isRaise() ? listed() : admissions.release(decision.admissions());
            issuance.grant(members, decision.grantMicros(), decision.note());
        }
    }

    private Optional<Decision> next(int day) {
        if (!issuance.admits()) {
            return Optional.empty();
        }
        Reading now =
                policy.read(ledger.history(), ledger.listed(), issuance.grantMicros(), admissions.approved(day), day);
        return policy.next(now, maker.stance(policy, now));
    }

    private List<Identity> listed() {
        return ledger.accounts().stream()
                .filter(holder -> ledger.listed().contains(holder.id))
                .map(Identity.class::cast)
                .toList();
    }

    List<Observation> observations() {
        List<Decision> all = MonetaryPolicy.decisions(ledger.history());
        return List.of(
                new Observation("policy.grant", "the grant at the end", "cr", issuance.grantMicros() / Ledger.CREDIT),
                new Observation("policy.raises", "raises of the grant, also in the warm-up", "", (double)
                        all.stream().filter(one -> one.note().isRaise()).count()),
                new Observation("policy.waiting", "approved admissions that wait at the end", "", (double)
                        admissions.approved(ledger.day())));
    }

    /** The table {@code policy}: a row for each decision. */
    Records records() {
        List<Decision> all = MonetaryPolicy.decisions(ledger.history());
        double[][] rows = all.stream()
                .map(one -> new double[] {
                    (double) one.note().day(),
                    (double) one.grantMicros(),
                    one.admissions(),
                    (double) one.note().medianMicros()
                })
                .toArray(double[][]::new);
        List<PolicyNote> notes = all.stream().map(Decision::note).toList();
        return new Records("policy", List.of("day", "grant_ucr", "admissions", "median_ucr"), rows)
                .withText(
                        "decision",
                        notes.stream()
                                .map(note -> note.isRaise() ? "raise" : "release")
                                .toList())
                .withText(
                        "cause",
                        notes.stream()
                                .map(note -> note.cause().name().toLowerCase(Locale.ROOT))
                                .toList());
    }
}
