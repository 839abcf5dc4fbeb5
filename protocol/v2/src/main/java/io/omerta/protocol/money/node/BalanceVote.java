package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.node.ToldBalances.Balance;
import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** The answers of a jury about one account. */
record BalanceVote(MoneyNode node, Map<PeerId, Balance> answers, Jury jury) {
    /** Nothing that is signed bounds a balance: those who tell it must be believed for so much, however few a peer knows. */
    static final long BELIEVED_MICROS = MoneySetup.INTRODUCED_MICROS / 4;

    /** The most that the jury finds an account to have, after one and the same lock. */
    Optional<Balance> found() {
        return answers.values().stream()
                .distinct()
                .filter(told -> isFound(told))
                .max(Comparator.comparingLong(Balance::freeMicros));
    }

    private boolean isFound(Balance told) {
        Predicate<Balance> supports = one -> one.last().equals(told.last()) && one.freeMicros() >= told.freeMicros();
        LongSummaryStatistics voices = answers.entrySet().stream()
                .filter(answer -> supports.test(answer.getValue()))
                .mapToLong(answer -> jury.beliefMicros().getOrDefault(answer.getKey(), 0L))
                .summaryStatistics();
        return voices.getSum() >= BELIEVED_MICROS
                && (voices.getCount() > 1 || isOneEnough(supports))
                && jury.finds(answers, supports, one -> true);
    }

    /**
     * A newcomer may have nobody but its inviter. A founder's own books are as good as those of one other, unless it has been away
     * for days and that one is its anchor.
     */
    private boolean isOneEnough(Predicate<Balance> supports) {
        boolean isFounder =
                node.terms().grantsMicros().containsKey(node.identity().peerId());
        boolean isAnchor = jury.anchors().stream()
                .map(answers::get)
                .filter(Objects::nonNull)
                .anyMatch(supports);
        return !isFounder || (isAnchor && node.catchingUp().hasGap());
    }
}
