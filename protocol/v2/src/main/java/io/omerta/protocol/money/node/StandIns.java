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
 * node for a night.
 */
final class StandIns {
    private static final long ANSWERED = Long.MAX_VALUE;

    private final MoneyNode node;

    /** The time of the first question since the last one that enough jurors answered. */
    private long unansweredSinceSeconds = ANSWERED;

    StandIns(MoneyNode node) {
        this.node = node;
    }

    /** The members to ask besides the jury. */
    List<PeerId> toAsk(Jury jury) {
        if (!jury.beliefMicros().isEmpty() && node.nowSeconds() - unansweredSinceSeconds < MoneyTerms.DAY) {
            return List.of();
        }
        return node.presence().present(node.nowSeconds()).stream()
                .filter(node.known()::isListed)
                .limit(Jury.MEMBERS_MAX)
                .toList();
    }

    /** Notes who has answered a question, and returns who decides it: the jury, or the members that answered, with one vote each. */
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
        members.forEach(member -> weights.put(member, MoneySetup.INTRODUCED_MICROS));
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
