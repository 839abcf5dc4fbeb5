package io.omerta.scenarios.program;

/** An answer breaks the protocol. {@link Dialogue} adds the event, the line and the end of standard error. */
final class InvalidAnswer extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidAnswer(String message) {
        super(message);
    }
}
