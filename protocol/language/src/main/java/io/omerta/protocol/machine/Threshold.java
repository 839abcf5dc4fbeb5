package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.Builtin;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How many messages a collect needs. Mostly that is a function of the number of members alone, which is then computed once for each
 * number. Threads share it without a lock: what one does not find, it computes again.
 */
final class Threshold {
    private static final int MEMBERS_MAX = 64;

    private record Known(long needed, int work) {}

    private final Node expression;

    /** By the number of members; empty if anything else may matter. */
    private final @Nullable Known[] known;

    /** @param members slot of the variable that holds them */
    Threshold(Node node, int members) {
        this.expression = node;
        this.known = new Known[readsOnlyLengthOf(members, node) ? MEMBERS_MAX + 1 : 0];
    }

    private static boolean readsOnlyLengthOf(int slot, Node node) {
        if (node instanceof CallNode.Declared call) {
            return Arrays.stream(call.arguments).allMatch(argument -> readsOnlyLengthOf(slot, argument));
        }
        return node instanceof BuiltinNode call
                && call.builtin == Builtin.LENGTH
                && call.argument(0) instanceof NameNode.Variable list
                && list.slot == slot;
    }

    Node node() {
        return expression;
    }

    /** @param members how many there are; 0 also stands for {@code null} */
    long among(int members, Frame frame) {
        if (members == 0 || members >= known.length || frame.execution == Execution.INTERPRETED) {
            return Node.asNumber(expression.value(frame), node());
        }
        Known earlier = known[members];
        return earlier != null && frame.hasWorked(earlier.work) ? earlier.needed : learn(members, frame);
    }

    private long learn(int members, Frame frame) {
        int before = frame.workDone();
        long needed = Node.asNumber(expression.value(frame), node());
        known[members] = new Known(needed, frame.workDone() - before);
        return needed;
    }
}
