package io.omerta.protocol.session;

import io.omerta.protocol.machine.UnanswerableException;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a node was told from outside its own state during one input: kept, so that a restart hears the same. */
final class Answers {
    private static final StructShape GIVEN = StructShape.of("GIVEN", "answer");
    private static final StructShape REFUSED = StructShape.of("REFUSED", "reason");
    private static final StructShape REVISED = StructShape.of("REVISED", "revision");

    /** Answers that are asked for and not kept, where there is no journal. */
    static final Answers UNKEPT = new Answers(null);

    private final List<Value> heard = new ArrayList<>();
    private final @Nullable List<Value> earlier;

    private Answers(@Nullable List<Value> earlier) {
        this.earlier = earlier;
    }

    /** Answers that are asked for. */
    static Answers live() {
        return new Answers(null);
    }

    /** The answers of an input that is taken again. */
    static Answers replayed(List<Value> heard) {
        return new Answers(heard);
    }

    /** Whether the input is taken again, as in a restart. */
    boolean areEarlier() {
        return earlier != null;
    }

    /** The answer of a source, or the one that it gave when the input was taken first. */
    Value answer(Supplier<Value> source) {
        if (this == UNKEPT) {
            return source.get();
        }
        Value entry = earlier == null ? ask(source) : earlier.get(heard.size());
        heard.add(entry);
        Struct struct = (Struct) entry;
        if (struct.shape().equals(REFUSED)) {
            throw new UnanswerableException(((Text) struct.get(0)).text());
        }
        return struct.get(0);
    }

    /**
     * Whether a revision of the rules holds. An input that is taken again has to do what it did, so it holds only if it was asked
     * for then, too.
     */
    boolean isRevised(Value revision) {
        if (this == UNKEPT) {
            return true;
        }
        Value mark = Struct.of(REVISED, revision);
        if (earlier != null
                && (heard.size() == earlier.size() || !earlier.get(heard.size()).equals(mark))) {
            return false;
        }
        heard.add(mark);
        return true;
    }

    private static Value ask(Supplier<Value> source) {
        try {
            return Struct.of(GIVEN, source.get());
        } catch (UnanswerableException refusal) {
            return Struct.of(REFUSED, new Text(String.valueOf(refusal.getMessage())));
        }
    }

    /** All of them, in order. */
    List<Value> heard() {
        return heard;
    }
}
