package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.sim.random.RandomStream;
import java.util.List;

/**
 * What somebody does who owns any number of names and writes what it likes.
 *
 * @param accounts names that have something: money, or the belief of honest peers
 * @param moves what they state, each at its time
 * @param drawnMoves how many further statements they write at most, drawn at the worst moments; 0 for none
 * @param tries how many attacks are thought through, of which the worst is carried out; 1 for the first
 * @param gracesSeconds grace periods of which each lock gets one at random; empty for none
 * @param statesGraces false if the scenario leaves them to what providers require
 */
public record AttackSpec(
        List<Account> accounts,
        List<Move> moves,
        int drawnMoves,
        int tries,
        List<Long> gracesSeconds,
        boolean statesGraces) {
    public static final AttackSpec NONE = new AttackSpec(List.of(), List.of(), 0, 1);

    public AttackSpec {
        accounts = List.copyOf(accounts);
        moves = List.copyOf(moves);
        gracesSeconds = List.copyOf(gracesSeconds);
    }

    public AttackSpec(List<Account> accounts, List<Move> moves, int drawnMoves, int tries, List<Long> gracesSeconds) {
        this(accounts, moves, drawnMoves, tries, gracesSeconds, true);
    }

    /** With locks that have no grace period. */
    public AttackSpec(List<Account> accounts, List<Move> moves, int drawnMoves, int tries) {
        this(accounts, moves, drawnMoves, tries, List.of());
    }

    /** The same with that grace period, if it states none and may offer a lock to one of those providers. */
    AttackSpec offering(long graceSeconds, List<String> providers) {
        boolean rents = drawnMoves > 0
                || moves.stream()
                        .anyMatch(move ->
                                move instanceof Lock lock && lock.to().stream().anyMatch(providers::contains));
        return rents && !statesGraces
                ? new AttackSpec(accounts, moves, drawnMoves, tries, List.of(graceSeconds), false)
                : this;
    }

    long drawGraceSeconds(RandomStream stream) {
        return gracesSeconds.isEmpty() ? 0 : gracesSeconds.get(stream.nextInt(gracesSeconds.size()));
    }

    /** The written moves, each lock with a grace period. */
    List<Move> movesWithGrace(RandomStream stream) {
        return moves.stream()
                .map(move -> move instanceof Lock lock
                        ? lock.with(
                                lock.atSeconds(), lock.amountMicros(), lengthSeconds(lock, drawGraceSeconds(stream)))
                        : move)
                .toList();
    }

    /** A lock of over a day has a grace period of its own. An implied one replaces that only if providers would refuse it. */
    private long lengthSeconds(Lock lock, long graceSeconds) {
        if (statesGraces) {
            return lock.seconds() + graceSeconds;
        }
        long own = MoneyLock.graceSeconds(lock.seconds());
        return own >= Math.min(Grace.SHORT_SECONDS, graceSeconds)
                ? lock.seconds()
                : lock.seconds() - own + graceSeconds;
    }

    /**
     * A name that did not come from nowhere.
     *
     * @param moneyMicros what it owned when the run began
     * @param dealtMicros what every honest peer has dealt with it, each day
     * @param dealtDays on how many days before the run
     */
    public record Account(String name, long moneyMicros, long dealtMicros, int dealtDays) {}

    /** Something that is stated. */
    public sealed interface Move {
        /** When it is shown. */
        long atSeconds();

        /** Honest peers who hear it at once, and everybody else as late as can be; empty for whom it suits. */
        List<String> told();

        /** The same at another time. */
        Move at(long seconds);

        /** What it is about, in micro-credits; 0 if there is no amount in it. */
        default long micros() {
            return 0;
        }

        /** The same about another amount. */
        default Move of(long micros) {
            return this;
        }
    }

    /**
     * A lock, or several that follow the same one.
     *
     * @param label by which other moves refer to it
     * @param by who signs it
     * @param after label of the lock before it; "" for none
     * @param to providers; a lock for each, all with the same one before them
     * @param seconds from its start until its provider no longer serves
     * @param startsInSeconds from when it is shown to its start; below 0 if it was signed before
     * @param witnesses who must sign the account's next lock, by name
     * @param aloneSeconds from its start until the account signs alone again
     * @param told honest peers who hear it at once, and everybody else as late as can be; empty for whom it suits
     * @param countersigned whether it is shown with the signatures of the witnesses of the lock before: whoever lies signs
     *     everything
     */
    public record Lock(
            long atSeconds,
            String label,
            String by,
            String after,
            List<String> to,
            long amountMicros,
            long seconds,
            long startsInSeconds,
            List<String> witnesses,
            long aloneSeconds,
            List<String> told,
            boolean countersigned)
            implements Move {
        public Lock {
            to = List.copyOf(to);
            witnesses = List.copyOf(witnesses);
            told = List.copyOf(told);
        }

        @Override
        public Lock at(long other) {
            return with(other, amountMicros, seconds);
        }

        @Override
        public long micros() {
            return amountMicros;
        }

        @Override
        public Lock of(long micros) {
            return with(atSeconds, micros, seconds);
        }

        private Lock with(long at, long micros, long length) {
            return new Lock(
                    at,
                    label,
                    by,
                    after,
                    to,
                    micros,
                    length,
                    startsInSeconds,
                    witnesses,
                    aloneSeconds,
                    told,
                    countersigned);
        }
    }

    /**
     * The witnesses whom the lock before names sign a lock that was shown without them.
     *
     * @param lock its label
     * @param told as of a lock
     */
    public record Countersign(long atSeconds, String lock, List<String> told) implements Move {
        public Countersign {
            told = List.copyOf(told);
        }

        @Override
        public Countersign at(long seconds) {
            return new Countersign(seconds, lock, told);
        }
    }

    /**
     * A receipt or a closing that a provider of the attacker shows.
     *
     * @param lock its label; if there are several of them, of the first
     * @param isLast whether it is a closing
     * @param told as of a lock
     */
    public record Claim(long atSeconds, String lock, long totalMicros, boolean isLast, List<String> told)
            implements Move {
        public Claim {
            told = List.copyOf(told);
        }

        @Override
        public Claim at(long seconds) {
            return new Claim(seconds, lock, totalMicros, isLast, told);
        }

        @Override
        public long micros() {
            return totalMicros;
        }

        @Override
        public Claim of(long micros) {
            return new Claim(atSeconds, lock, micros, isLast, told);
        }
    }
}
