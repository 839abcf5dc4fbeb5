package io.omerta.scenarios.model;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/**
 * Something that a user gave cannot be used. The message is all the user sees: what, where, what is allowed, the nearest
 * match and the next step. It ends the program with exit code 3 and no stack trace.
 */
public class InvalidInputException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidInputException(String message) {
        super(message);
    }

    public InvalidInputException(String message, Throwable cause) {
        super(message, cause);
    }

    /** @param what could not be done, with the file's name; Java's own message is often that name alone */
    public static InvalidInputException ofFile(String what, IOException cause) {
        String reason = cause instanceof FileSystemException file ? file.getReason() : cause.getMessage();
        if (cause instanceof AccessDeniedException) {
            reason = "permission denied";
        } else if (cause instanceof NoSuchFileException) {
            reason = "it does not exist";
        } else if (cause instanceof FileAlreadyExistsException taken) {
            reason = taken.getFile() + " is a file";
        }
        return new InvalidInputException(what + ": " + (reason == null ? cause : reason), cause);
    }
}
