package io.omerta.sim.network.club;

import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.world.Ruling;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Judges a club after its ordinary days. News needs a day for each pair of members that only meet daily, so ledgers that are not yet
 * right get more time, which is reported. Then each member pays its whole balance to another: equal ledgers do not show a frozen account.
 */
final class ClubAudit {
    /** A payment is made when both stay for some minutes. */
    private static final int STAYING_MINUTES = 5;

    /** A member's last payment. */
    private static final class Spending {
        final long micros;
        int payee = -1;

        @Nullable
        Hash id;

        String refusal = "";

        Spending(long micros) {
            this.micros = micros;
        }
    }

    private final Club club;
    private final ClubSteward steward;
    private final MembershipAudit membership;
    private final Copies copies;
    private final BitSet staying;
    private final Map<Integer, Spending> unspent = new TreeMap<>();

    private @Nullable LedgerVerdict verdict;
    private int judgedMinute;
    private int actsJudged;
    private int spent;

    ClubAudit(Club club, ClubSteward steward, MembershipAudit membership, Copies copies) {
        this.club = club;
        this.steward = steward;
        this.membership = membership;
        this.copies = copies;
        this.staying = club.plan.staying();
    }

    /** To be called at each wake-up. */
    void act(int minute) {
        if (minute < club.plan.auditMinute()) {
            club.agenda.wakeAt(club.plan.auditMinute());
            return;
        }
        // A new term can decide rivals otherwise, so the balances are then judged again.
        if (verdict != null && verdict.holds() && !isOver() && steward.done().size() > actsJudged) {
            verdict = null;
            unspent.clear();
        }
        if (verdict == null) {
            judge(minute);
        }
        if (verdict != null) {
            List.copyOf(unspent.entrySet()).forEach(each -> spend(each.getKey(), each.getValue(), minute));
        }
        // Nothing else would wake a club of servers.
        club.agenda.wakeAt(Math.min(club.plan.lastMinute(), (minute / Habit.HOUR + 1L) * Habit.HOUR));
    }

    private void judge(int minute) {
        // A fault of the scenario may have taken a disk for good.
        club.plan
                .members()
                .filter(node -> steward.isUnwanted(node) || club.ledger(node).isEmpty())
                .forEach(staying::clear);
        if (staying.isEmpty()) {
            return;
        }
        LedgerVerdict now = new LedgerVerdict(club, copies, staying, club.trade.rentals());
        // What an owner has just ordered is still under way.
        boolean isCalm = steward.done().stream().allMatch(act -> act.minute() + Habit.HOUR <= minute);
        if ((isCalm && now.holds()) || minute >= club.plan.settledMinute()) {
            verdict = now;
            judgedMinute = minute;
            actsJudged = steward.done().size();
            club.requireInvariants();
            if (club.spec.mishaps().changeMembership()) {
                membership.conclude();
            }
            staying.stream()
                    .filter(member -> staying.cardinality() > 1
                            && now.balanceMicros(member) > club.chargeMicros()
                            && !now.owes(member))
                    .forEach(member ->
                            unspent.put(member, new Spending(now.balanceMicros(member) - club.chargeMicros())));
        }
    }

    private void spend(int payer, Spending spending, int minute) {
        Hash id = spending.id;
        if (spending.payee < 0) {
            club.neighbours(payer)
                    .filter(other -> club.plan.areOnline(payer, other, minute, minute + STAYING_MINUTES))
                    .findFirst()
                    .ifPresent(payee -> {
                        spending.payee = payee;
                        club.nodes.command(
                                payer, new LedgerCommand.Pay(club.peer(payee), spending.micros).toInput(), 0);
                        club.agenda.wakeAt(minute + 1L);
                    });
        } else if (id != null
                && club.ledger(spending.payee)
                        .filter(payee -> payee.history().ledger().paidMicros(id) == spending.micros)
                        .isPresent()) {
            unspent.remove(payer);
            spent++;
        }
    }

    void paid(int payer, Hash id) {
        Spending spending = unspent.get(payer);
        if (spending != null) {
            spending.id = id;
        }
    }

    void refused(int payer, String why) {
        Spending spending = unspent.get(payer);
        if (spending != null && spending.payee >= 0 && spending.id == null) {
            spending.refusal = why;
        }
    }

    /** Whether every payment has arrived or was refused. */
    boolean isOver() {
        return verdict != null
                && (club.minute() >= club.plan.lastMinute()
                        || unspent.values().stream()
                                .allMatch(spending -> spending.id == null && !spending.refusal.isEmpty()));
    }

    List<Check> checks() {
        Findings spending = new Findings();
        if (isOver()) {
            spending.held(spent);
            unspent.forEach((payer, last) -> spending.expect(
                    false,
                    club.nowNanos(),
                    () -> club.name(payer) + " cannot spend its " + LedgerVerdict.credits(last.micros) + ": "
                            + why(last)));
        }
        List<Check> checks = new ArrayList<>(List.of(
                checkOfPairs(
                        "ledgers-agree",
                        "all members end with the same statements, member list, balances and firm balances",
                        of(judged -> judged.agreement)),
                check("plain-sums", "every balance is the plain sum of what was signed", of(judged -> judged.sums)),
                check(
                        "earnings-confirmed",
                        "every receipt is paid, and no lock stays open beyond its time",
                        of(judged -> judged.earnings)),
                check(
                        "earnings-firm",
                        "all payments become firm while the witnesses have a quorum, and none that was firm is lost",
                        of(judged -> judged.firmness)),
                checkOfPairs("balances-spendable", "every member can pay its whole balance to another", spending)));
        if (!club.spec.faulty().isEmpty()) {
            checks.add(check(
                    "bounded-losses",
                    "no honest provider loses more to attackers than its trust limits, plus its allowance",
                    of(judged -> judged.bounds)));
        }
        membership.properties().forEach(property -> checks.add(property.check(isOver())));
        return checks;
    }

    private Findings of(Function<LedgerVerdict, Findings> part) {
        return verdict == null ? new Findings() : part.apply(verdict);
    }

    private String why(Spending spending) {
        if (spending.payee < 0) {
            return "it met no other member";
        }
        return spending.refusal.isEmpty() ? club.name(spending.payee) + " never counts the payment" : spending.refusal;
    }

    private Check check(String id, String statement, Findings findings) {
        return new ClubProperty(id, statement, findings).check(isOver());
    }

    private Check checkOfPairs(String id, String statement, Findings findings) {
        Check check = check(id, statement, findings);
        return isOver() && staying.cardinality() < 2
                ? check.idle("only one honest member stays; increase workload.fewest_members")
                : check;
    }

    List<String> losses() {
        return verdict == null ? List.of() : verdict.losses();
    }

    List<Observation> observations() {
        LedgerVerdict judged = isOver() ? verdict : null;
        double good = checks().stream().allMatch(Check::held) ? 1 : 0;
        List<Observation> seen = new ArrayList<>(List.of(
                new Observation(
                                "club.good",
                                "clubs in which all properties hold",
                                "",
                                judged == null ? Double.NaN : good)
                        .as(MetricKind.YES_NO),
                new Observation(
                        "club.settling",
                        "time that the ledgers needed beyond the three ordinary days",
                        "h",
                        judged == null ? Double.NaN : (double) (judgedMinute - club.plan.auditMinute()) / Habit.HOUR),
                Observation.count(
                        "club.contested",
                        "slots with rival statements",
                        judged == null ? Double.NaN : (double) judged.contestedSlots()),
                Observation.count(
                        "club.keys_lost",
                        "network keys of which no copy survives",
                        judged == null ? Double.NaN : membership.isKeyLost() ? 1 : 0),
                Observation.share(
                        "firm.share",
                        "share of earnings that are firm",
                        judged == null ? Double.NaN : judged.firmShare())));
        seen.addAll(Ruling.observations("club", judged == null ? null : judged.ruling));
        if (!club.spec.faulty().isEmpty()) {
            seen.add(new Observation(
                    "club.attacker_gain",
                    "VM time that attackers signed for and did not pay",
                    "cr",
                    judged == null ? Double.NaN : judged.attackerGainMicros / 1e6));
        }
        for (Excuse excuse : Excuse.values()) {
            seen.add(new Observation(
                    excuse.metric(),
                    "not guaranteed: " + excuse.label,
                    "cr",
                    judged == null ? Double.NaN : judged.excusedMicros.getOrDefault(excuse, 0L) / 1e6));
        }
        return seen;
    }
}
