package io.omerta.protocol.explore.search;

import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Answer;
import io.omerta.protocol.explore.state.Flight;
import io.omerta.protocol.explore.state.Moves;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.Successors;
import io.omerta.protocol.explore.state.Sum;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.explore.symmetry.StateSums;
import io.omerta.protocol.wire.Fingerprint;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Where the moves of one state lead, after what is then delivered in vain. Where fingerprints are {@link StateSums} over a
 * bag of letters, they are found from what each move changes; otherwise, and for crashes, the states are built.
 */
public final class Arrivals implements VainLetters.Tally {
    private static final int NO_PLACE = -1;

    private final Successors successors;
    private final Reactions reactions;
    private final VainLetters vain;
    private final Function<SystemState, Fingerprint> fingerprints;
    private final @Nullable StateSums sums;
    private final Sum sum = new Sum();
    private final long[] sentByFault = new long[1];

    /** Two words for each move. */
    private long[] found = {};

    private boolean[] busy = {};

    /** For each move, where its deliveries in vain begin; then where the last one's end. */
    private int[] vainFrom = {0};

    /** Numbers of reactions, each followed by how often. */
    private int[] deliveries = new int[64];

    private int delivered;
    private long[] suspects = {};

    /** @param sums null unless they are the fingerprints and letters are a bag */
    public Arrivals(
            Successors successors,
            Reactions reactions,
            VainLetters vain,
            Function<SystemState, Fingerprint> fingerprints,
            @Nullable StateSums sums) {
        this.successors = successors;
        this.reactions = reactions;
        this.vain = vain;
        this.fingerprints = fingerprints;
        this.sums = sums;
    }

    /** The fingerprint of a state that has been built. */
    Fingerprint fingerprint(SystemState state) {
        return fingerprints.apply(state);
    }

    /** Looks at the moves of a state, which has the given fingerprint. */
    void find(SystemState state, long high, long low, Moves moves) {
        if (moves.size() > busy.length) {
            busy = new boolean[2 * moves.size()];
            found = new long[2 * busy.length];
            vainFrom = new int[busy.length + 1];
        }
        delivered = 0;
        for (int i = 0; i < moves.size(); i++) {
            long move = moves.get(i);
            if (sums == null || Moves.isInterrupted(move) || Moves.kind(move) == Moves.CRASH) {
                SystemState next = vain.settled(successors.after(state, move), this);
                Fingerprint built = fingerprint(next);
                sum.set(built.high(), built.low());
                busy[i] = next.letters.length > 0;
            } else {
                sum.set(high, low);
                busy[i] = Moves.isInput(move) ? addInput(sums, state, move) : addFault(sums, state, move);
            }
            found[2 * i] = sum.high;
            found[2 * i + 1] = sum.low;
            vainFrom[i + 1] = delivered;
        }
    }

    long high(int move) {
        return found[2 * move];
    }

    long low(int move) {
        return found[2 * move + 1];
    }

    /** Whether a letter is still in flight afterwards. */
    boolean isBusy(int move) {
        return busy[move];
    }

    /** Tells what is delivered in vain after a move. False if nothing is. */
    boolean countVain(int move, Coverage coverage) {
        for (int at = vainFrom[move]; at < vainFrom[move + 1]; at += 2) {
            coverage.count(deliveries[at], deliveries[at + 1]);
        }
        return vainFrom[move] < vainFrom[move + 1];
    }

    @Override
    public void count(int reaction, int times) {
        if (delivered == deliveries.length) {
            deliveries = Arrays.copyOf(deliveries, 2 * delivered);
        }
        deliveries[delivered++] = reaction;
        deliveries[delivered++] = times;
    }

    private boolean addInput(StateSums parts, SystemState state, long move) {
        Reaction reaction = reactions.get(Moves.number(move));
        parts.addChange(sum, reaction);
        for (Answer answer : reaction.asked()) {
            if (!state.knows(answer)) {
                parts.addAnswer(sum, answer);
            }
        }
        int taken = NO_PLACE;
        if (Moves.kind(move) == Moves.DELIVER) {
            taken = Moves.index(move);
            parts.addLetter(sum, Flight.number(state.letters[taken]), -1);
        } else if (Moves.kind(move) == Moves.CALL) {
            StateSums.addCalls(sum, successors.once(move));
        }
        boolean isLater = false;
        if (state.due != null) {
            long nowMillis = Moves.kind(move) == Moves.EXPIRE ? state.due.next() : state.due.nowMillis();
            state.due.addChange(sum, nowMillis, reaction);
            reactions.setClock(nowMillis);
            isLater = nowMillis != state.due.nowMillis();
        }
        long changed = reaction.next() == reaction.before() ? 0 : 1L << reaction.next().place;
        return settle(
                parts,
                state,
                reaction.next(),
                isLater ? Successors.EVERYBODY : changed,
                taken,
                reaction.words(),
                state.faults.lies());
    }

    private boolean addFault(StateSums parts, SystemState state, long move) {
        int kind = Moves.kind(move);
        boolean isLost = kind == Moves.LOSE;
        boolean isLie = kind == Moves.LIE || (isLost && state.faults.drops() == 0);
        sum.add(isLie ? StateSums.LIE : isLost ? StateSums.DROP : StateSums.DUPLICATE, -1);
        parts.addLetter(sum, Moves.number(move), isLost ? -1 : 1);
        if (!isLie) {
            // Nothing was in vain before, and the network changes nobody's mind.
            return !isLost || state.letters.length > 1 || Flight.copies(state.letters[0]) > 1;
        }
        reactions.setClock(state.due);
        sentByFault[0] = Flight.word(reactions.letter(Moves.number(move)));
        return settle(
                parts,
                state,
                state.actors[0],
                state.faults.lies() == 1 ? Successors.EVERYBODY : 0,
                isLost ? Moves.index(move) : NO_PLACE,
                isLost ? Flight.empty() : sentByFault,
                state.faults.lies() - 1);
    }

    /**
     * Takes out of the sum what is in vain after a move. Whether a letter is left.
     *
     * @param moved a member as it is afterwards; all others stay as they were
     * @param anew a bit for each member for whom a letter may be in vain that was not before
     * @param taken place of a letter of which one copy is gone
     */
    private boolean settle(
            StateSums parts, SystemState state, ActorState moved, long anew, int taken, long[] sent, int lies) {
        long[] flight = state.letters;
        if (suspects.length < flight.length + sent.length) {
            suspects = new long[2 * (flight.length + sent.length)];
        }
        boolean isLeft = false;
        int size = 0;
        for (int i = 0; i < flight.length; i++) {
            long word = i == taken ? Flight.fewer(flight[i]) : flight[i];
            if (Flight.copies(word) == 0) {
                continue;
            }
            if ((anew >>> Flight.to(word) & 1) != 0
                    && vain.isSuspect(word, recipient(state, moved, word).awaited, lies)) {
                suspects[size++] = word;
            } else {
                isLeft = true;
            }
        }
        for (long word : sent) {
            if (vain.isSuspect(word, recipient(state, moved, word).awaited, lies)) {
                size = Flight.insert(suspects, size, word);
            } else {
                isLeft = true;
            }
        }
        for (int i = 0; i < size; i++) {
            long word = suspects[i];
            Reaction refusal = vain.refusal(recipient(state, moved, word), word);
            if (refusal == null) {
                isLeft = true;
            } else {
                parts.addLetter(sum, Flight.number(word), -Flight.copies(word));
                count(refusal.number(), Flight.copies(word));
            }
        }
        return isLeft;
    }

    private static ActorState recipient(SystemState state, ActorState moved, long word) {
        return Flight.to(word) == moved.place ? moved : state.actors[Flight.to(word)];
    }
}
