package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Inquiry;
import io.omerta.protocol.money.books.Testimony;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a juror says about the locks of a query in transaction 03. A lock that it omits is a no, so a juror that has missed a lock must
 * say so. Older requesters would read that as a yes. Each query therefore negotiates it: the requester adds {@link #ABSTENTIONS} to
 * its locks, which an older juror omits like any unknown lock.
 *
 * @param words for the locks that stand in the juror's ledger
 * @param confirmed whether the juror confirms them, as far as it is sure
 * @param missed locks that the juror was offline for and cannot judge
 */
public record JurorAnswer(Map<Hash, Word> words, Map<Hash, Boolean> confirmed, Set<Hash> missed) {
    /** No lock has this hash. */
    public static final Hash ABSTENTIONS = Hash.ofWords(0, 0, 0, 0);

    /** No ledger pays more than the cap. */
    private static final Word MISSED = new Word(1, 0);

    /** A node's answer, as a list of {@code Word} structs. */
    static ValueList write(Books books, Inquiry inquiry, boolean isOnline, List<Hash> locks) {

        boolean mayAbstain = locks.contains(ABSTENTIONS);
        List<Struct> words = new ArrayList<>();
        for (Hash lock : locks) {
            Testimony said = Testimony.of(books, lock, inquiry.isSure(lock), isOnline);
            Word word = said.word();
            if (word != null) {
                words.add(struct(lock, word, value(said.confirms())));
            } else if (mayAbstain && said.isMissed()) {
                words.add(struct(lock, MISSED, Value.Absent.INSTANCE));
            }
        }
        return ValueList.of(words);
    }

    private static Value value(@Nullable Boolean confirms) {
        if (confirms == null) {
            return Value.Absent.INSTANCE;
        }
        return confirms ? Value.Bool.TRUE : Value.Bool.FALSE;
    }

    private static Struct struct(Hash lock, Word word, Value confirms) {
        return Struct.of(
                MoneyForms.WORD.shape(),
                lock,
                new Value.Int(word.paidMicros()),
                new Value.Int(word.capMicros()),
                confirms);
    }

    /** Empty if an amount is out of range. */
    public static Optional<JurorAnswer> read(ValueList words) {
        JurorAnswer answer = new JurorAnswer(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashSet<>());
        for (Struct struct : words.elements(Struct.class)) {
            Hash lock = (Hash) struct.get(0);
            Word word = new Word(((Value.Int) struct.get(1)).value(), ((Value.Int) struct.get(2)).value());
            if (Math.max(word.paidMicros(), word.capMicros()) > MoneyTerms.AMOUNT_MAX) {
                return Optional.empty();
            }
            if (word.equals(MISSED)) {
                answer.missed.add(lock);
            } else {
                answer.words.put(lock, word);
                if (struct.get(3) instanceof Value.Bool confirms) {
                    answer.confirmed.put(lock, confirms.value());
                }
            }
        }
        return Optional.of(answer);
    }

    /** Whether a provider may rely on a lock; empty if the lock stands but the juror is unsure of the money behind it. */
    Optional<Boolean> vote(Hash lock) {
        return on(lock).vote();
    }

    Testimony on(Hash lock) {
        return new Testimony(words.get(lock), confirmed.get(lock), missed.contains(lock));
    }
}
