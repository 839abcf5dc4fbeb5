package io.omerta.importer;

/** Stored data cannot be imported. The message says which entry and why; the caller adds the file and the next step. */
public final class ImportException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ImportException(String what, RuntimeException cause) {
        super(
                what + ": " + (cause instanceof IllegalArgumentException ? cause.getMessage() : "it is malformed"),
                cause);
    }
}
