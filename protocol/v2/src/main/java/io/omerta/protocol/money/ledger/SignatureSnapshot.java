package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a node has signed and the receipts that it keeps, at one moment. No balance shows them, but a node that lost one could sign a
 * conflict or go unpaid. Immutable, and independent of the code that writes checkpoints.
 */
public final class SignatureSnapshot {
    private final Optional<Hash> pending;
    private final Map<Hash, Hash> promises;
    private final Map<Hash, Struct> closings;
    private final Map<Hash, ?> receipts;

    /** @param isHeld whether the ledger still holds a lock; a checkpoint drops the claims on all others */
    SignatureSnapshot(OwnSignatures own, Predicate<Hash> isHeld) {
        this.pending = own.pending().peek().map(MoneyLock::id);
        this.promises = new LinkedHashMap<>(own.witness().successors());
        this.closings = new LinkedHashMap<>(own.claims().closings());
        this.receipts = new LinkedHashMap<>(own.claims().receipts());
        closings.keySet().removeIf(isHeld.negate());
        receipts.keySet().removeIf(isHeld.negate());
    }

    /** Names the first item that a replayed node lacks or has in another form. */
    public Optional<String> firstLostIn(OwnSignatures replayed) {
        return pending.filter(lock -> !replayed.pending().is(lock))
                .map(lock -> name("the pending", lock))
                .or(() -> firstLost(
                        "the witness signature after",
                        promises,
                        replayed.witness().successors()))
                .or(() ->
                        firstLost("the closing of", closings, replayed.claims().closings()))
                .or(() ->
                        firstLost("the receipt for", receipts, replayed.claims().receipts()));
    }

    private static Optional<String> firstLost(String kind, Map<Hash, ?> expected, Map<Hash, ?> found) {
        return expected.entrySet().stream()
                .filter(item -> !item.getValue().equals(found.get(item.getKey())))
                .findFirst()
                .map(item -> name(kind, item.getKey()));
    }

    private static String name(String kind, Hash lock) {
        return kind + " lock " + lock.toHex().substring(0, 16);
    }
}
