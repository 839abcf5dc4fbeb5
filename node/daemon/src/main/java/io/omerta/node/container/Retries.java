package io.omerta.node.container;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Repeats a request after a failure that may pass, with exponential backoff. Five attempts are Docker's number too. */
final class Retries {
    private static final int ATTEMPTS = 5;
    private static final long WAIT_SECONDS_MAX = 60;

    private final Consumer<String> say;
    private int failures;

    /** A busy server or a broken connection. */
    static final class TransientException extends IOException {
        private static final long serialVersionUID = 1;

        private final long waitSeconds;

        /** @param waitSeconds what the server asks for; negative if it does not say */
        TransientException(String message, long waitSeconds, @Nullable Throwable cause) {
            super(message, cause);
            this.waitSeconds = waitSeconds;
        }
    }

    interface Request<T> {
        T run() throws IOException;
    }

    Retries(Consumer<String> say) {
        this.say = say;
    }

    /** Forgets the failures so far, so that a large download gets through a line that breaks often. */
    void progressed() {
        failures = 0;
    }

    <T> T run(Request<T> request) throws IOException {
        while (true) {
            try {
                return request.run();
            } catch (TransientException e) {
                long seconds = e.waitSeconds < 0 ? 1L << failures : e.waitSeconds;
                if (++failures == ATTEMPTS || seconds > WAIT_SECONDS_MAX) {
                    throw e;
                }
                say.accept(String.valueOf(e.getMessage()).replaceFirst(";.*", "") + "; attempt " + (failures + 1)
                        + " of " + ATTEMPTS + " in " + seconds + " s");
                sleep(seconds);
            }
        }
    }

    private static void sleep(long seconds) throws IOException {
        try {
            TimeUnit.SECONDS.sleep(seconds);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
