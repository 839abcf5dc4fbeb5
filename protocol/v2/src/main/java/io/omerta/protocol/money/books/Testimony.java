package io.omerta.protocol.money.books;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One juror's answer about one lock, in nodes and simulators. It holds only what a message of transaction 03 can carry.
 *
 * @param word the lock's amounts; null if it does not stand in the juror's ledger
 * @param confirms whether the juror also confirms the money behind it; null without a word, or if the juror is unsure
 * @param isMissed whether the juror was offline for the lock, and cannot judge it
 */
public record Testimony(@Nullable Word word, @Nullable Boolean confirms, boolean isMissed) {
    /** The lock is unknown, too new, or has lost to a conflicting one. */
    public static final Testimony OMITTED = new Testimony(null, null, false);

    public static final Testimony MISSED = new Testimony(null, null, true);

    /**
     * What an honest juror answers.
     *
     * @param isSure {@link Inquiry#isSure} of the juror's own inquiry
     */
    public static Testimony of(Books books, Hash lock, boolean isSure, boolean isOnline) {
        Word word = books.word(lock).orElse(null);
        if (word == null) {
            return books.cannotJudge(lock) ? MISSED : OMITTED;
        }
        boolean confirms = books.own().counts(lock);
        // A juror that was offline may lack the money behind a lock, and does not say no.
        boolean canTell = isSure && (confirms || (isOnline && books.hasMissedNothingSince(lock)));
        return new Testimony(word, canTell ? confirms : null, false);
    }

    /** Whether a provider may rely on the lock; empty if it stands but the juror is unsure. */
    public Optional<Boolean> vote() {
        return word == null ? Optional.of(false) : Optional.ofNullable(confirms);
    }

    /** Enters this answer in the inquiry of the node that asked. */
    public void addTo(Inquiry inquiry, PeerId juror, Hash lock) {
        if (isMissed) {
            inquiry.abstain(juror, lock);
        } else {
            inquiry.hear(juror, lock, word, confirms != null);
        }
    }
}
