package io.omerta.protocol.explore.trace;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A run of the explorer in words and plain values, for those who show it or hand it to other programs.
 *
 * @param members names, by place
 * @param steps in order, the beginning first
 * @param violation what does not hold after the last step; "" if everything does
 */
public record ToldRun(List<String> members, List<ToldStep> steps, String violation) {
    public ToldRun {
        members = List.copyOf(members);
        steps = List.copyOf(steps);
    }

    /**
     * A message.
     *
     * @param number among equal and other messages; equal ones have one number
     * @param from place of the sender
     * @param to place of the recipient
     */
    public record ToldLetter(int number, int from, int to, String message, String content) {}

    /**
     * What became of a machine.
     *
     * @param member its place
     * @param cause what it took: the name of a message, a trigger or a timeout
     * @param received the message that it took, or null
     * @param state in which it is then
     * @param did transitions that it took, or why it took none, a line each
     * @param sent what it sent
     */
    public record ToldReaction(
            int member,
            String cause,
            @Nullable ToldLetter received,
            String state,
            List<String> did,
            List<ToldLetter> sent) {
        public ToldReaction {
            did = List.copyOf(did);
            sent = List.copyOf(sent);
        }
    }

    /**
     * One thing that happened.
     *
     * @param move as {@code Explorer#replay} reads it
     * @param reactions of the machines that took part
     * @param lost a message that the network lost, or null
     * @param forged a message that a liar made up, or null
     * @param state values of all variables by name, in the terms of {@link InformalTrace}
     */
    public record ToldStep(
            String move,
            List<ToldReaction> reactions,
            @Nullable ToldLetter lost,
            @Nullable ToldLetter forged,
            Map<String, Object> state) {
        public ToldStep {
            reactions = List.copyOf(reactions);
            state = Collections.unmodifiableMap(state);
        }
    }
}
