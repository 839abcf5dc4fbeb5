package io.omerta.scenarios.program;

import java.io.IOException;

/** Why a process could not be started, in the system's words. */
public final class StartFailure {
    private StartFailure() {}

    public static String reason(IOException failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return String.valueOf(cause.getMessage()).replaceFirst("^Exec failed, error: \\d+ \\((.*)\\)\\s*$", "$1");
    }
}
