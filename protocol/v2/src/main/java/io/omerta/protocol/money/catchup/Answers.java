package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Hearsay;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.ledger.JuryAnswers;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The latest answers of jurors about locks, whether or not they made a finding. Bounded, and not journalled. */
public final class Answers implements JuryAnswers {
    private static final int JURORS_MAX = 64;
    private static final int LOCKS_MAX = 4_096;

    private final Map<PeerId, Map<Hash, Word>> words = new LinkedHashMap<>();
    private final Map<PeerId, Map<Hash, Boolean>> votes = new LinkedHashMap<>();

    private final Books books;
    private final Trust trust;

    public Answers(Books books, Trust trust) {
        this.books = books;
        this.trust = trust;
    }

    @Override
    public Map<PeerId, Boolean> votes(Hash lock) {
        Map<PeerId, Boolean> byJuror = new LinkedHashMap<>();
        votes.forEach((juror, locks) -> {
            Boolean confirms = locks.get(lock);
            if (confirms != null) {
                byJuror.put(juror, confirms);
            }
        });
        return byJuror;
    }

    @Override
    public boolean isVouchedFor(Hash lock) {
        return words.entrySet().stream()
                .anyMatch(said -> said.getValue().containsKey(lock) && trust.limitMicros(said.getKey()) > 0);
    }

    @Override
    public Settled balances(long stakeMicros) {
        return words.isEmpty()
                ? books.own()
                : books.with(new Hearsay(words, trust::limitMicros, stakeMicros).within(books.own()));
    }

    /** Takes the amounts that a peer reports, if it is trusted. */
    void addWords(PeerId juror, Map<Hash, Word> reported) {
        if (trust.limitMicros(juror) > 0) {
            reported.forEach((lock, word) -> withRoom(words, juror).put(lock, word));
        }
    }

    /** Replaces a vote; an empty one withdraws it. */
    public void vote(PeerId juror, Hash lock, Optional<Boolean> confirms) {
        if (confirms.isPresent()) {
            withRoom(votes, juror).put(lock, confirms.get());
        } else if (votes.containsKey(juror)) {
            votes.get(juror).remove(lock);
        }
    }

    /** Forgets answers about locks that the ledger has settled or pruned. */
    void prune() {
        prune(words);
        prune(votes);
    }

    private <T> void prune(Map<PeerId, Map<Hash, T>> all) {
        all.values().forEach(locks -> locks.keySet().removeIf(this::isSettled));
        all.values().removeIf(Map::isEmpty);
    }

    private boolean isSettled(Hash lock) {
        Settled own = books.own();
        return !books.isKnown(lock) || (own.counts(lock) && own.paidMicros(lock) == own.capMicros(lock));
    }

    private static <T> Map<Hash, T> withRoom(Map<PeerId, Map<Hash, T>> all, PeerId juror) {
        if (all.size() == JURORS_MAX && !all.containsKey(juror)) {
            all.remove(all.keySet().iterator().next());
        }
        Map<Hash, T> locks = all.computeIfAbsent(juror, first -> new LinkedHashMap<>());
        if (locks.size() == LOCKS_MAX) {
            locks.remove(locks.keySet().iterator().next());
        }
        return locks;
    }
}
