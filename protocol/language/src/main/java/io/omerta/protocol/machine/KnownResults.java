package io.omerta.protocol.machine;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Octets;
import io.omerta.protocol.wire.Sketch;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.Words;
import org.jspecify.annotations.Nullable;

/**
 * What functions gave last, for machines that share a hasher and a verifier: all who take part in a session verify the
 * same votes and repeat the same draw, and the checker has made sure that functions are pure. A result that is known counts the
 * work that it took, so that no limit depends on it. Not for use by several threads.
 */
public final class KnownResults {
    private static final int HASHED_MAX = 128;

    private record Known(FunctionBody function, Value[] arguments, Value result, int work) {}

    /** At the place that its hash gives; of two with the same place the later one is known. */
    private final @Nullable Known[] places;

    private final int[] hashes;

    /** Records that {@code HASH} was asked of alone, placed likewise, and what it gave. */
    private final @Nullable Struct[] hashed;

    private final Hash[] hashesOfStructs;

    /** @param resultsMax a power of two */
    public KnownResults(int resultsMax) {
        this.places = new Known[resultsMax];
        this.hashes = new int[resultsMax];
        this.hashed = new Struct[Math.min(resultsMax, HASHED_MAX)];
        this.hashesOfStructs = new Hash[hashed.length];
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
                && Value.areAllEqual(known.arguments, arguments)
                && frame.hasWorked(known.work)) {
            return known.result;
        }
        int before = frame.workDone();
        Value result = function.compute(frame, arguments);
        places[place] = new Known(function, arguments, result, frame.workDone() - before);
        hashes[place] = hash;
        return result;
    }

    /** What {@code HASH} gave of an equal record, or null. */
    @Nullable
    Hash hashOf(Struct record) {
        int place = placeOf(record);
        return record.equals(hashed[place]) ? hashesOfStructs[place] : null;
    }

    void rememberHash(Struct record, Hash hash) {
        int place = placeOf(record);
        hashed[place] = record;
        hashesOfStructs[place] = hash;
    }

    private int placeOf(Struct record) {
        return Sketch.of(record) & (hashed.length - 1);
    }

    /** A hash that reads little: of a list, only its end. */
    private static int glance(Value value) {
        if (value instanceof Words words) {
            return (int) words.firstWord();
        }
        if (value instanceof Struct struct) {
            return Sketch.of(struct);
        }
        if (value.depth() == 0 && !(value instanceof Octets)) {
            return value.hashCode();
        }
        return value instanceof ValueList list && list.size() > 0 ? list.size() + glance(list.get(list.size() - 1)) : 0;
    }
}
