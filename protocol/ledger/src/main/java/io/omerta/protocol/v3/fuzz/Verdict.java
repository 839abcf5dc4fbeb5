package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.OfOffice;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Judge;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Checks {@link Claim#FIRM_PAYMENTS_STAY}: notes what honest nodes hold as decided or firm, and gives that to the {@link Judge}. */
final class Verdict {
    private final Log log;
    private final FirmPayments payments = new FirmPayments();
    private final Set<Judge.Decision> decisions = new LinkedHashSet<>();

    /** The members that have taken statements in their present input, and whether any of those can change what is sealed. */
    private final Map<Member, Boolean> news = new LinkedHashMap<>();

    Verdict(Log log) {
        this.log = log;
    }

    void took(Member member, Statement statement) {
        news.merge(
                member,
                statement.kind() == Kind.SEAL || member.history().fact(statement.id()) instanceof OfOffice,
                Boolean::logicalOr);
    }

    /** After each input. */
    void step(Member member, boolean haveAccountsChanged) {
        Boolean isFarReaching = news.remove(member);
        if (isFarReaching != null) {
            decisions.addAll(
                    isFarReaching ? Judge.decisions(member.history()) : Judge.unsealedDecisions(member.history()));
        }
        if (haveAccountsChanged) {
            payments.note(member.firm());
        }
    }

    /** @param end has every statement */
    void end(History end, boolean isWithinAssumptions) {
        Set<Slot> slots = new LinkedHashSet<>();
        Set<PeerId> ungranted = new LinkedHashSet<>();
        new Judge(end).overturned(decisions).forEach((id, cause) -> {
            Fact fact = requireNonNull(end.fact(id));
            String what = "a decided " + fact.getClass().getSimpleName().toLowerCase(Locale.ROOT) + " was overturned";
            Claim.FIRM_PAYMENTS_STAY.require(cause != Judge.Cause.NONE, what + ", and no statement shows why");
            Claim.FIRM_PAYMENTS_STAY.require(cause != Judge.Cause.STEWARD, what + " by an honest steward");
            Claim.FIRM_PAYMENTS_STAY.require(
                    !isWithinAssumptions, what + " within the assumptions, with the cause " + cause);
            log.count(cause == Judge.Cause.FORCED ? Count.OVERTURNED_BY_FORCE : Count.OVERTURNED_BY_WITNESSES, 1);
            if (fact instanceof Candidate candidate) {
                slots.add(candidate.slot());
            } else if (fact instanceof Admission admission) {
                ungranted.add(admission.member());
            }
        });
        List<Hash> lost = payments.lost(end.ledger());
        Claim.FIRM_PAYMENTS_STAY.require(
                payments.dependentOn(slots, ungranted, end.ledger()).containsAll(lost),
                "a firm payment was lost, and no decision behind it was overturned");
        log.count(Count.FIRM_PAYMENTS, payments.count());
        log.count(Count.FIRM_PAYMENTS_LOST_WITH_THEM, lost.size());
    }
}
