package io.omerta.node.recording;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** What ports tell a machine while it takes an input: asked for when it happens first, the same again in a replay. */
public final class Heard {
    private final boolean live;
    private List<byte[]> answers = new ArrayList<>();
    private Iterator<byte[]> earlier = answers.iterator();

    private Heard(boolean live) {
        this.live = live;
    }

    static Heard live() {
        return new Heard(true);
    }

    static Heard replayed() {
        return new Heard(false);
    }

    /**
     * The answer of a port, or the one that it gave when this happened first.
     *
     * @throws IllegalStateException if a replay asks for what was not asked for then
     */
    byte[] hear(Supplier<byte[]> port) {
        if (live) {
            byte[] answer = port.get();
            answers.add(answer);
            return answer;
        }
        if (!earlier.hasNext()) {
            throw new IllegalStateException("asks for something that was not asked for when this was recorded");
        }
        return earlier.next();
    }

    /** All that was heard since this was asked last. */
    List<byte[]> take() {
        List<byte[]> taken = answers;
        answers = new ArrayList<>();
        return taken;
    }

    /** What is to be heard next. */
    void prepare(List<byte[]> recorded) {
        earlier = recorded.iterator();
    }

    /** Whether a replay has asked for all that it was to hear. */
    boolean isExhausted() {
        return !earlier.hasNext();
    }
}
