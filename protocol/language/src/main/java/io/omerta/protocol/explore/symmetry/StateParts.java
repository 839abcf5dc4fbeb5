package io.omerta.protocol.explore.symmetry;

import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Answer;
import io.omerta.protocol.explore.state.Flight;
import io.omerta.protocol.explore.state.Letter;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.wire.Fingerprint;
import java.util.Arrays;

/** The members, letters and answers of one state in a row, for sums over them that touch none of their objects. */
final class StateParts {
    private static final int ACTOR = 0;
    private static final int LETTER = 1;
    private static final int ANSWER = 2;
    private static final int KINDS = 3;

    /** Tells a part that names nobody from one that has not been looked at. No member has the place of this bit. */
    private static final long LOOKED_AT = Long.MIN_VALUE;

    private final TermHash hashes;
    private final Reactions reactions;

    /** By the number of a part. */
    private long[] masks = new long[1024];

    private ActorState[] actors = {};
    private long[] letters = {};
    private Answer[] answers = {};
    private int[] numbers = {};

    StateParts(TermHash hashes, Reactions reactions) {
        this.hashes = hashes;
        this.reactions = reactions;
    }

    /** From now on they are the parts of this state: its members, then its letters, then its answers. */
    void take(SystemState state) {
        actors = state.actors;
        letters = state.letters;
        answers = state.answers;
        if (numbers.length < size()) {
            numbers = new int[2 * size()];
        }
        int part = 0;
        for (ActorState actor : actors) {
            note(part++, KINDS * actor.number + ACTOR);
        }
        for (long word : letters) {
            note(part++, KINDS * Flight.number(word) + LETTER);
        }
        for (Answer answer : answers) {
            note(part++, KINDS * answer.number() + ANSWER);
        }
    }

    private void note(int part, int number) {
        numbers[part] = number;
        if (number >= masks.length) {
            masks = Arrays.copyOf(masks, 2 * number);
        }
        if (masks[number] == 0) {
            masks[number] = LOOKED_AT | Naming.mask(members(part));
        }
    }

    int size() {
        return actors.length + letters.length + answers.length;
    }

    /** The same in every state that has the part. */
    int number(int part) {
        return numbers[part];
    }

    /** The {@link Naming#mask} of the members that it tells of. */
    long mask(int part) {
        return masks[numbers[part]] & ~LOOKED_AT;
    }

    private long members(int part) {
        return switch (numbers[part] % KINDS) {
            case ACTOR -> hashes.members(actors[part]);
            case LETTER -> hashes.members(letter(part));
            default -> hashes.members(answer(part));
        };
    }

    /** Looks into the whole part. */
    Fingerprint under(int part, long naming) {
        return switch (numbers[part] % KINDS) {
            case ACTOR -> hashes.of(actors[part], naming);
            case LETTER -> hashes.of(letter(part), naming);
            default -> hashes.of(answer(part), naming);
        };
    }

    private Letter letter(int part) {
        return reactions.letter(Flight.number(letters[part - actors.length]));
    }

    private Answer answer(int part) {
        return answers[part - actors.length - letters.length];
    }
}
