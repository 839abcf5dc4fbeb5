package io.omerta.sim.network.measured;

import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.text.Span;

/** An error in a data file, with its line and what to do about it. */
public final class DataError extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final long line;
    private final String remedy;

    /** @param line from 1; 0 for the file as a whole */
    public DataError(long line, String message, String remedy) {
        super(message);
        this.line = line;
        this.remedy = remedy;
    }

    public long line() {
        return line;
    }

    public String remedy() {
        return remedy;
    }

    /** Reports it at the place where the scenario names the file. */
    public void report(String path, Span span, Reading reading) {
        reading.problem(span, path + (line > 0 ? ":" + line : "") + ": " + getMessage(), remedy);
    }
}
