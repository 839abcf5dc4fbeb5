package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets listed members stand in for a jury that has not answered for a day. A node whose trusted peers have left, or keep other hours,
 * could otherwise never learn the balances that it has missed. The day keeps a member from deciding just because it is alone with the
 * node for a night. A node that has missed nothing has no stand-ins.
 */
final class StandIns {
    private static final long ANSWERED = Long.MAX_VALUE;

    /** Of that day, the node must have been online for so long: about what an evening laptop has. */
    private static final long ONLINE_SECONDS = 2L * MoneyTerms.HOUR;

    /** The time of the first question since the last one that enough jurors answered. */
    private long unansweredSinceSeconds = ANSWERED;

    private final Books books;
    private final Risk risk;
    private final Freshness freshness;
    private final Journal journal;
    private final MoneyClock clock;

    StandIns(Books books, Risk risk, Freshness freshness, Journal journal, MoneyClock clock) {
        this.books = books;
        this.risk = risk;
        this.freshness = freshness;
        this.journal = journal;
        this.clock = clock;
    }

    /** The members to ask besides the jury. */
    List<PeerId> toAsk(Jury jury) {
        boolean isJuryGone = jury.beliefMicros().isEmpty() || hasWaited();
        if (!isJuryGone || !freshness.needsRepair()) {
            return List.of();
        }
        return risk.presence().present(clock.seconds()).stream()
                .filter(risk.known()::isListed)
                .limit(Jury.MEMBERS_MAX)
                .toList();
    }

    /** The day begins anew after a long absence, since that is when the ledger is open to corrections. */
    private boolean hasWaited() {
        long now = clock.seconds();
        long since = Math.max(unansweredSinceSeconds, freshness.returnedSeconds());
        return now - since >= MoneyTerms.DAY
                && books.awakeSpans().stream()
                                .mapToLong(span -> Math.max(0, Math.min(now, span[1]) - Math.max(span[0], since)))
                                .sum()
                        >= ONLINE_SECONDS;
    }

    /** Notes who has answered a question, and returns who decides it: the jury, or all who answered. */
    Jury answeredBy(Set<PeerId> peers, Jury jury) {
        // Only a node with a gap ever has stand-ins.
        boolean isEnough = new BalanceVote(jury, freshness.isFounder(), true).hasQuorum(peers);
        if (isEnough != (unansweredSinceSeconds == ANSWERED)
                && (isEnough || risk.online().isOnline())) {
            unansweredSinceSeconds = isEnough ? ANSWERED : clock.seconds();
            journal.append(entry());
        }
        List<PeerId> members = toAsk(jury).stream().filter(peers::contains).toList();
        if (members.isEmpty()) {
            return jury;
        }
        Map<PeerId, Long> weights = new LinkedHashMap<>(jury.beliefMicros());
        weights.keySet().retainAll(peers);
        members.forEach(member -> weights.merge(member, BalanceVote.TRUST_MICROS, Long::sum));
        return new Jury(weights, jury.companions(), jury.isWeighed(), members);
    }

    void replay(CatchUpEntry.JuryAbsence entry) {
        unansweredSinceSeconds = entry.isAbsent() ? entry.seconds() : ANSWERED;
    }

    void checkpoint(Checkpoint out) {
        if (unansweredSinceSeconds != ANSWERED) {
            out.add(entry());
        }
    }

    private CatchUpEntry entry() {
        return new CatchUpEntry.JuryAbsence(
                Math.min(clock.seconds(), unansweredSinceSeconds), unansweredSinceSeconds != ANSWERED);
    }
}
