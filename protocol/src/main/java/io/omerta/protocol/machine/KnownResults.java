package io.omerta.protocol.machine;

import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.Words;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What costly functions gave last, for machines that share a hasher and a verifier: all who take part in a session verify the
 * same votes and repeat the same draw, and the checker has made sure that functions are pure. A result that is known counts the
 * work that it took, so that no limit depends on it. Not for use by several threads.
 */
public final class KnownResults {
    private record Known(FunctionBody function, Value[] arguments, Value result, int work) {}

    /** At the place that its hash gives; of two with the same place the later one is known. */
    private final @Nullable Known[] places;

    private final int[] hashes;

    /** @param resultsMax a power of two */
    public KnownResults(int resultsMax) {
        this.places = new Known[resultsMax];
        this.hashes = new int[resultsMax];
    }

    Value of(FunctionBody function, Value[] arguments, Frame frame) {
        int hash = function.name().hashCode();
        for (Value argument : arguments) {
            hash = 31 * hash + glance(argument);
        }
        int place = (hash ^ hash >>> 16) & (places.length - 1);
        Known known = hashes[place] == hash ? places[place] : null;
        if (known != null
                && known.function == function
                && Arrays.equals(known.arguments, arguments)
                && frame.hasWorked(known.work)) {
            return known.result;
        }
        int before = frame.workDone();
        Value result = function.compute(frame, arguments);
        places[place] = new Known(function, arguments, result, frame.workDone() - before);
        hashes[place] = hash;
        return result;
    }

    /** A hash of the ends of a value, which is where sessions and signatures stand. */
    private static int glance(Value value) {
        if (value instanceof Words words) {
            return (int) words.word(0);
        }
        if (value instanceof Struct struct && struct.size() > 0) {
            return glance(struct.get(0)) + (struct.size() == 1 ? 0 : 31 * glance(struct.get(struct.size() - 1)));
        }
        return value instanceof ValueList list && list.size() > 0 ? list.size() + glance(list.get(list.size() - 1)) : 0;
    }
}
