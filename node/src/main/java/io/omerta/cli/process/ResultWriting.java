package io.omerta.cli.process;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The time in which the results of a run are written: minutes for very many replications. An {@link Interruption} waits for it. */
public final class ResultWriting implements AutoCloseable {
    /** Fewer are written before anybody wonders. */
    private static final int ANNOUNCED_FROM = 2_000;

    /** Of the process, as signals are. */
    private static final AtomicInteger UNDER_WAY = new AtomicInteger();

    /** Without a word: for work that shows its own progress. */
    public ResultWriting() {
        UNDER_WAY.incrementAndGet();
    }

    public ResultWriting(Consumer<String> say, int replications) {
        this();
        if (replications >= ANNOUNCED_FROM) {
            say.accept(String.format(Locale.ROOT, "writing the results of %,d replications", replications));
        }
    }

    static boolean isUnderWay() {
        return UNDER_WAY.get() > 0;
    }

    @Override
    public void close() {
        UNDER_WAY.decrementAndGet();
    }
}
