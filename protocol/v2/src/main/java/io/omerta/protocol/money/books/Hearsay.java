package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * What others have told of locks that this peer missed, and how far they are believed.
 *
 * @param words by who said it and lock
 * @param beliefMicros in a peer
 * @param stakeMicros for how much those who speak must be believed together
 */
public record Hearsay(
        Map<PeerId, ? extends Map<Hash, Word>> words, ToLongFunction<PeerId> beliefMicros, long stakeMicros) {
    /** The same words, limited so that none returns what a ledger has paid or pays what it has returned. */
    public Hearsay within(Settled own) {
        Map<PeerId, Map<Hash, Word>> limited = new LinkedHashMap<>();
        words.forEach((peer, said) -> {
            Map<Hash, Word> copy = new LinkedHashMap<>(said);
            copy.replaceAll((lock, word) -> new Word(
                    Math.min(word.paidMicros(), own.capMicros(lock)),
                    Math.max(word.capMicros(), own.paidMicros(lock))));
            limited.put(peer, copy);
        });
        return new Hearsay(limited, beliefMicros, stakeMicros);
    }

    /** The weight of some voices with one more. */
    long withMicros(long weightMicros, PeerId name) {
        return weightMicros + Math.min(beliefMicros.applyAsLong(name), Long.MAX_VALUE - weightMicros);
    }
}
