package io.omerta.scenarios.run.execute;

/**
 * A run that came to no result: a recording is missing, a budget is spent, a model does not answer, a search has filled the
 * memory. The message is all the user sees; the program ends with exit code 2.
 */
public final class InconclusiveRun extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InconclusiveRun(String message, Throwable cause) {
        super(message, cause);
    }
}
