package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.setup.Faults;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The session at one moment: an immutable value. */
public final class SystemState {
    /** By place. Never written to. */
    public final ActorState[] actors;

    /** A {@link Flight}. */
    public final long[] letters;

    /** What hosts have answered, in the order of their numbers. Never written to. */
    public final Answer[] answers;

    public final Faults faults;

    /** The bits of the calls that have been made. */
    public final long called;

    /** Null if the clock stands still. */
    public final @Nullable Due due;

    SystemState(ActorState[] actors, long[] letters, Answer[] answers, Faults faults, long called, @Nullable Due due) {
        this.due = due;
        this.actors = actors;
        this.letters = letters;
        this.answers = answers;
        this.faults = faults;
        this.called = called;
    }

    /** Whether no message is in flight and no timer runs: nothing happens unless a host calls. */
    public boolean isQuiet() {
        return letters.length == 0 && !hasArmedTimer();
    }

    private boolean hasArmedTimer() {
        for (ActorState actor : actors) {
            if (actor.hasArmedTimer()) {
                return true;
            }
        }
        return false;
    }

    /** The members, of whom one has become another. */
    ActorState[] actorsWith(ActorState becomes) {
        if (actors[becomes.place] == becomes) {
            return actors;
        }
        ActorState[] next = actors.clone();
        next[becomes.place] = becomes;
        return next;
    }

    /** Whether no host has answered otherwise before than it does in a reaction. */
    boolean allows(Reaction reaction) {
        for (Answer answer : reaction.asked()) {
            int place = placeOf(answers, answer.question());
            if (place >= 0 && answers[place] != answer) {
                return false;
            }
        }
        return true;
    }

    /** The answers, with those of a reaction that is allowed. */
    Answer[] answersWith(Reaction reaction) {
        Answer[] known = answers;
        for (Answer answer : reaction.asked()) {
            if (!knows(answer)) {
                known = insert(known, answer);
            }
        }
        return known;
    }

    /** Whether a host's answer is settled. */
    public boolean knows(Answer answer) {
        return placeOf(answers, answer.question()) >= 0;
    }

    private static int placeOf(Answer[] answers, int question) {
        for (int i = 0; i < answers.length; i++) {
            if (answers[i].question() == question) {
                return i;
            }
        }
        return -1;
    }

    private static Answer[] insert(Answer[] answers, Answer answer) {
        Answer[] more = Arrays.copyOf(answers, answers.length + 1);
        int at = answers.length;
        while (at > 0 && more[at - 1].number() > answer.number()) {
            more[at] = more[at - 1];
            at--;
        }
        more[at] = answer;
        return more;
    }

    /** With other letters and budgets. */
    public SystemState with(long[] flight, Faults left) {
        return new SystemState(actors, flight, answers, left, called, due);
    }

    /** The members to whom a letter is on its way, a bit for each. */
    public long addressed() {
        long members = 0;
        for (long word : letters) {
            members |= 1L << Flight.to(word);
        }
        return members;
    }
}
