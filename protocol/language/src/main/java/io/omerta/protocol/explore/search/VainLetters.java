package io.omerta.protocol.explore.search;

import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Flight;
import io.omerta.protocol.explore.state.Move;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.Successor;
import io.omerta.protocol.explore.state.Successors;
import io.omerta.protocol.explore.state.SystemState;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Letters of which nothing can ever come: in every run they could as well be delivered at once, and a search that reduces
 * does so. Liars learn even from such a letter, and may know what they have sent only as long as it is on its way.
 */
public final class VainLetters {
    static final Tally UNCOUNTED = (reaction, times) -> {};

    /** Is told of deliveries, by number of the reaction. */
    interface Tally {
        void count(int reaction, int times);
    }

    private final Reactions reactions;
    private final Successors successors;
    private final boolean reduced;

    /** @param reduced if false, no letter counts as vain */
    public VainLetters(Reactions reactions, Successors successors, boolean reduced) {
        this.reactions = reactions;
        this.successors = successors;
        this.reduced = reduced;
    }

    /**
     * Whether a letter may be in vain, which only {@link #refusal} tells for sure.
     *
     * @param awaited {@link ActorState#awaited} of its recipient
     * @param lies that are left
     */
    boolean isSuspect(long word, long awaited, int lies) {
        return (awaited & Flight.kindBit(word)) == 0 && reduced && (lies == 0 || !Flight.isOfLiar(word));
    }

    /** The reaction to a suspect letter if it is in vain, or null. */
    @Nullable
    Reaction refusal(ActorState to, long word) {
        Reaction reaction = reactions.receive(to, Flight.number(word));
        return reaction.isVain() ? reaction : null;
    }

    private @Nullable Reaction refusal(SystemState state, long[] flight, int place) {
        long word = flight[place];
        ActorState to = state.actors[Flight.to(word)];
        return isSuspect(word, to.awaited, state.faults.lies()) && successors.isNext(flight, place)
                ? refusal(to, word)
                : null;
    }

    /** The first delivery in vain, or null. */
    @Nullable
    Successor first(SystemState state) {
        reactions.setClock(state.due);
        for (int i = 0; i < state.letters.length; i++) {
            Reaction reaction = refusal(state, state.letters, i);
            if (reaction != null) {
                return new Successor(
                        new Move.Deliver(reactions.letter(Flight.number(state.letters[i])), List.of()),
                        state.with(Flight.without(state.letters, i), state.faults),
                        List.of(reaction));
            }
        }
        return null;
    }

    /** The state after all deliveries in vain. */
    SystemState settled(SystemState state, Tally tally) {
        reactions.setClock(state.due);
        long[] kept = new long[state.letters.length];
        int size = 0;
        for (long word : state.letters) {
            kept[size] = word;
            Reaction reaction = refusal(state, kept, size);
            if (reaction == null) {
                size++;
            } else {
                tally.count(reaction.number(), Flight.copies(word));
            }
        }
        return size == kept.length ? state : state.with(Arrays.copyOf(kept, size), state.faults);
    }
}
