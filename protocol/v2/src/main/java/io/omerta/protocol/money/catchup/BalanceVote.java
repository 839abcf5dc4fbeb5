package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.ledger.Absences;
import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the jury's answers about one account.
 *
 * @param isFounder whether the asking node has been there from the beginning
 * @param hasGap see {@link Absences#hasGap}
 */
record BalanceVote(Jury jury, boolean isFounder, boolean hasGap) {
    /** No signature bounds a balance, so those who report it must be trusted for this much, however few peers a node knows. */
    static final long TRUST_MICROS = Anchors.INTRODUCED_MICROS / 4;

    /** The highest balance that the jury finds after one and the same lock. */
    Optional<Balance> finding(Map<PeerId, Balance> answers) {
        return answers.values().stream()
                .distinct()
                .filter(balance -> isFound(balance, answers))
                .max(Comparator.comparingLong(Balance::freeMicros));
    }

    /** Whether these peers could make a finding if they agreed. */
    boolean hasQuorum(Set<PeerId> peers) {
        Set<PeerId> jurors = new LinkedHashSet<>(peers);
        jurors.retainAll(jury.beliefMicros().keySet());
        return jury.hasQuorum(jurors)
                && jury.trustMicros(jurors) >= TRUST_MICROS
                && (jurors.size() > 1 || isOneEnough(jurors));
    }

    private boolean isFound(Balance balance, Map<PeerId, Balance> answers) {
        Predicate<Balance> supports =
                one -> one.last().equals(balance.last()) && one.freeMicros() >= balance.freeMicros();
        Set<PeerId> supporters = new LinkedHashSet<>();
        answers.forEach((juror, answer) -> {
            if (supports.test(answer)) {
                supporters.add(juror);
            }
        });
        return jury.trustMicros(supporters) >= TRUST_MICROS
                && (supporters.size() > 1 || isOneEnough(supporters))
                && jury.finds(answers, supports, one -> true);
    }

    /** A newcomer may have only its inviter. A founder's ledger is as good as any one other, unless it has a gap. */
    private boolean isOneEnough(Set<PeerId> supporter) {
        return !isFounder || (hasGap && jury.anchors().stream().anyMatch(supporter::contains));
    }
}
