package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.MoneyTerms;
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

    private final MoneyNode node;
    private final Freshness freshness;

    /** The time of the first question since the last one that enough jurors answered. */
    private long unansweredSinceSeconds = ANSWERED;

    StandIns(MoneyNode node, Freshness freshness) {
        this.freshness = freshness;
        this.node = node;
    }

    /** The members to ask besides the jury. */
    List<PeerId> toAsk(Jury jury) {
        boolean isJuryGone = jury.beliefMicros().isEmpty() || hasWaited();
        if (!isJuryGone || !freshness.needsRepair()) {
            return List.of();
        }
        return node.presence().present(node.nowSeconds()).stream()
                .filter(node.known()::isListed)
                .limit(Jury.MEMBERS_MAX)
                .toList();
    }

    private boolean hasWaited() {
        long now = node.nowSeconds();
        return now - unansweredSinceSeconds >= MoneyTerms.DAY
                && node.books().awakeSpans().stream()
                                .mapToLong(span ->
                                        Math.max(0, Math.min(now, span[1]) - Math.max(span[0], unansweredSinceSeconds)))
                                .sum()
                        >= ONLINE_SECONDS;
    }

    /** Notes who has answered a question, and returns who decides it: the jury, or all who answered. */
    Jury answeredBy(Set<PeerId> peers, Jury jury) {
        boolean isEnough = jury.hasQuorum(peers) && jury.trustMicros(peers) >= BalanceVote.BELIEVED_MICROS;
        if (isEnough != (unansweredSinceSeconds == ANSWERED) && (isEnough || node.isAwake())) {
            unansweredSinceSeconds = isEnough ? ANSWERED : node.nowSeconds();
            node.write(entry());
        }
        List<PeerId> members = toAsk(jury).stream().filter(peers::contains).toList();
        if (members.isEmpty()) {
            return jury;
        }
        Map<PeerId, Long> weights = new LinkedHashMap<>(jury.beliefMicros());
        weights.keySet().retainAll(peers);
        members.forEach(member -> weights.merge(member, BalanceVote.BELIEVED_MICROS, Long::sum));
        return new Jury(weights, jury.companions(), jury.isWeighed(), members);
    }

    void restore(MoneyEntry entry) {
        unansweredSinceSeconds = entry.micros() == 0 ? ANSWERED : entry.seconds();
    }

    List<MoneyEntry> checkpoint() {
        return unansweredSinceSeconds == ANSWERED ? List.of() : List.of(entry());
    }

    private MoneyEntry entry() {
        return new MoneyEntry(
                MoneyEntry.Kind.UNANSWERED,
                Math.min(node.nowSeconds(), unansweredSinceSeconds),
                MoneyEntry.NOTHING,
                unansweredSinceSeconds == ANSWERED ? 0 : 1,
                List.of());
    }
}
