package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a peer is told of locks that it has slept through, and what of that its books take for good. An answer stays until the same
 * peer gives another, so that liars gain nothing by waiting until the honest have gone to sleep. Mutable; owned by one peer.
 */
public final class Inquiry {

    /** @param word null if the lock does not stand with who answers */
    private record Answer(@Nullable Word word, boolean isSure, long seconds) {

        long paidMicros() {
            return word == null ? 0 : word.paidMicros();
        }

        long capMicros() {
            return word == null ? Long.MAX_VALUE : word.capMicros();
        }
    }

    private final Books books;
    private final Map<Hash, Map<PeerId, Answer>> answers = new LinkedHashMap<>();

    /** Locks with a claim that came too late for those who were awake, too. */
    private final Set<Hash> closed = new LinkedHashSet<>();

    public Inquiry(Books books) {
        this.books = books;
    }

    /** The locks to ask about. */
    public List<MoneyLock> open() {
        closed.removeIf(lock -> !books.isMissed(lock));
        answers.keySet().removeIf(this::isSure);
        return books.missed().stream()
                .filter(lock -> !closed.contains(lock.id()))
                .toList();
    }

    /** Whether others can tell this peer nothing more of a lock. */
    public boolean isSure(Hash lock) {
        return !books.isMissed(lock) || closed.contains(lock);
    }

    /**
     * Takes an answer in place of an older one.
     *
     * @param word null if the lock does not stand with who answers
     * @param isSure see {@link #isSure}
     */
    public void hear(PeerId from, Hash lock, @Nullable Word word, boolean isSure) {
        if (!isSure(lock)) {
            answers.computeIfAbsent(lock, first -> new LinkedHashMap<>())
                    .put(from, new Answer(word, isSure, books.nowSeconds()));
        }
    }

    /** A juror has missed a lock too, and counts as offline for it. It may have said no before gossip brought it the lock. */
    public void abstain(PeerId from, Hash lock) {
        Map<PeerId, Answer> said = answers.get(lock);
        if (said != null) {
            said.remove(from);
        }
    }

    /** Forgets all answers: after a nap they are out of date. */
    public void forget() {
        answers.clear();
    }

    /** Once all have had time to answer: lets the books adopt what the jury finds, and returns what was new to them. */
    public Map<Hash, Word> decide(Jury jury) {
        Map<Hash, Word> adopted = new LinkedHashMap<>();
        answers.forEach((id, said) -> books.lock(id).filter(lock -> !isSure(id)).ifPresent(lock -> {
            if (books.isQuiet(id) || jury.finds(said, one -> one.word() != null, one -> true)) {
                Word found = new Word(paidMicros(jury, said), capMicros(jury, said, lock));
                if (books.adopt(id, found)) {
                    adopted.put(id, found);
                } else if (isFinal(jury, said, lock)) {
                    closed.add(id);
                }
            }
        }));
        return adopted;
    }

    /** Who has missed a claim itself, and still holds the money back for it, abstains. */
    private static long paidMicros(Jury jury, Map<PeerId, Answer> said) {
        return said.values().stream()
                .mapToLong(Answer::paidMicros)
                .distinct()
                .filter(paid -> jury.finds(
                        said,
                        one -> one.paidMicros() >= paid,
                        one -> one.word() == null || one.isSure() || one.capMicros() < paid))
                .max()
                .orElse(0);
    }

    private static long capMicros(Jury jury, Map<PeerId, Answer> said, MoneyLock lock) {
        return said.values().stream()
                .mapToLong(Answer::capMicros)
                .distinct()
                .filter(cap ->
                        cap < lock.amountMicros() && jury.finds(said, one -> one.capMicros() <= cap, one -> true))
                .min()
                .orElse(lock.amountMicros());
    }

    private boolean isFinal(Jury jury, Map<PeerId, Answer> said, MoneyLock lock) {
        Word own = books.word(lock.id()).orElse(null);
        long over = lock.deadlineSeconds() + MoneyTerms.HOUR;
        return own != null
                && jury.finds(said, one -> one.isSure() && one.seconds() > over && own.equals(one.word()), one -> true);
    }
}
