package io.omerta.protocol.explore.symmetry;

import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Answer;
import io.omerta.protocol.explore.state.Flight;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.Sum;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.StructuralHash;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The fingerprint of a state as the sum of those of its parts, under everybody's own name. What a move adds to it is known
 * without building the state that it leads to.
 */
public final class StateSums {
    private enum Part {
        ACTOR,
        LETTER,
        ANSWER,
        CALL,
        FAULT
    }

    public static final Fingerprint DROP = of(Part.FAULT, 0);
    public static final Fingerprint DUPLICATE = of(Part.FAULT, 1);
    public static final Fingerprint LIE = of(Part.FAULT, 2);
    private static final Fingerprint CRASH = of(Part.FAULT, 3);
    private static final Fingerprint[] CALLS =
            IntStream.range(0, Long.SIZE).mapToObj(bit -> of(Part.CALL, bit)).toArray(Fingerprint[]::new);

    private final Reactions reactions;
    private final @Nullable TermHash terms;
    private final boolean ordered;
    private final StructuralHash hash = new StructuralHash();
    private final ChannelPlaces channels;
    private final Sum whole = new Sum();
    private final Sum one = new Sum();
    private final PartWords actors = new PartWords();
    private final PartWords letters = new PartWords();
    private final PartWords answers = new PartWords();
    private final PartWords changes = new PartWords();

    /** @param terms by which parts are compared; null if each is equal to itself only */
    public StateSums(Reactions reactions, @Nullable TermHash terms, boolean ordered) {
        this.reactions = reactions;
        this.channels = new ChannelPlaces(reactions);
        this.terms = terms;
        this.ordered = ordered;
    }

    private static Fingerprint of(Part part, int number) {
        StructuralHash hash = new StructuralHash().add(part.ordinal()).add(number);
        return new Fingerprint(hash.high(), hash.low());
    }

    public Fingerprint fingerprint(SystemState state) {
        whole.set(0, 0);
        for (ActorState actor : state.actors) {
            addActor(whole, actor, 1);
        }
        if (ordered) {
            channels.take(state.letters);
        }
        for (int i = 0; i < state.letters.length; i++) {
            int letter = Flight.number(state.letters[i]);
            if (ordered) {
                one.set(0, 0);
                addLetter(one, letter, 1);
                hash.clear().add(one.high).add(one.low).add(channels.of(i));
                whole.add(hash.high(), hash.low(), 1);
            } else {
                addLetter(whole, letter, Flight.copies(state.letters[i]));
            }
        }
        for (Answer answer : state.answers) {
            addAnswer(whole, answer);
        }
        addCalls(whole, state.called);
        addBudget(whole, state);
        return whole.fingerprint();
    }

    /** The faults that are left, and the clock. */
    static void addBudget(Sum sum, SystemState state) {
        sum.add(DROP, state.faults.drops());
        sum.add(DUPLICATE, state.faults.duplicates());
        sum.add(CRASH, state.faults.crashes());
        sum.add(LIE, state.faults.lies());
        if (state.due != null) {
            state.due.addTo(sum);
        }
    }

    public static void addCalls(Sum sum, long bits) {
        for (long left = bits; left != 0; left &= left - 1) {
            sum.add(CALLS[Long.numberOfTrailingZeros(left)], 1);
        }
    }

    private void addActor(Sum sum, ActorState actor, int times) {
        if (!actors.knows(actor.number)) {
            actors.put(actor.number, terms == null ? of(Part.ACTOR, actor.number) : terms.of(actor, Naming.OWN));
        }
        actors.addTo(sum, actor.number, times);
    }

    public void addLetter(Sum sum, int letter, int times) {
        if (!letters.knows(letter)) {
            letters.put(
                    letter, terms == null ? of(Part.LETTER, letter) : terms.of(reactions.letter(letter), Naming.OWN));
        }
        letters.addTo(sum, letter, times);
    }

    public void addAnswer(Sum sum, Answer answer) {
        int number = answer.number();
        if (!answers.knows(number)) {
            answers.put(number, terms == null ? of(Part.ANSWER, number) : terms.of(answer, Naming.OWN));
        }
        answers.addTo(sum, number, 1);
    }

    /** What a member becomes and sends into a bag, less what it was. */
    public void addChange(Sum sum, Reaction reaction) {
        if (!changes.knows(reaction.number())) {
            changes.put(reaction.number(), change(reaction));
        }
        changes.addTo(sum, reaction.number(), 1);
    }

    private Fingerprint change(Reaction reaction) {
        Sum change = new Sum();
        addActor(change, reaction.before(), -1);
        addActor(change, reaction.next(), 1);
        reaction.sent().forEach(letter -> addLetter(change, letter.number(), 1));
        return change.fingerprint();
    }
}
