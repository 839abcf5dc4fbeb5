package io.omerta.node.recording;

import java.nio.file.Path;

/** A file is no recording of this version. The message is for people. */
public final class NoRecordingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoRecordingException(Path file, Throwable cause) {
        super(file + ": is not a recording of this version of the program", cause);
    }
}
