package io.omerta.http;

import io.omerta.http.rules.RetryRule;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Repeats one download after failures that may pass. Five attempts are Docker's number too. */
public final class Retries {
    private static final RetryRule RULE = new RetryRule(5, 60_000);

    private final Consumer<String> say;
    private final Pause pause;
    private int failures;

    /** Includes reading the body, which may break off too. */
    public interface Attempt<T> {
        T run() throws IOException;
    }

    /** Lets time pass. */
    public interface Pause {
        void sleep(long millis) throws InterruptedException;
    }

    /** @param say gets a line for each retry */
    public Retries(Consumer<String> say, Pause pause) {
        this.say = say;
        this.pause = pause;
    }

    /** Forgets the failures so far, so that a large download gets through a line that breaks often. */
    public void progressed() {
        failures = 0;
    }

    public <T> T run(Attempt<T> attempt) throws IOException {
        while (true) {
            try {
                return attempt.run();
            } catch (HttpException e) {
                OptionalLong millis = RULE.waitMillis(++failures, e.retryAfterMillis());
                if (e.kind() != HttpException.Kind.TRANSIENT || millis.isEmpty()) {
                    throw e;
                }
                say.accept(e.withoutRemedy() + "; attempt " + (failures + 1) + " of " + RULE.attempts() + " in "
                        + (millis.getAsLong() + 999) / 1_000 + " s");
                sleep(millis.getAsLong());
            }
        }
    }

    private void sleep(long millis) throws IOException {
        try {
            pause.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
