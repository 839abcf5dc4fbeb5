package io.omerta.protocol.money.node;

import io.omerta.protocol.money.risk.Presence;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * Why a node signs no lock now: fewer than four of its five witnesses are connected. A signed lock cannot be taken back, and would
 * tie up its amount for nothing.
 *
 * @param absent the witnesses that are not connected
 * @param untilSeconds from when the next lock needs none of them
 */
public record MissingWitnesses(List<PeerId> absent, long untilSeconds) {
    public MissingWitnesses {
        absent = List.copyOf(absent);
    }

    /** Empty if the next lock needs no witnesses, or enough of them are connected. */
    public static Optional<MissingWitnesses> of(MoneyNode node) {
        return node.books()
                .lastLock(node.self())
                .map(last -> new MissingWitnesses(
                        last.witnesses().stream()
                                .filter(witness -> !node.risk().presence().maySign(witness, node.clockSeconds()))
                                .toList(),
                        last.aloneFromSeconds() + Presence.CLOCK_SECONDS))
                .filter(missing -> missing.absent.size() > 1 && node.clockSeconds() < missing.untilSeconds);
    }
}
