package io.omerta.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Bounds each wait of one request, and ends it on cancellation. The JDK's own timeout does not cover a response's body. */
final class Patience {
    private static final long SILENCE_MILLIS_MAX = 60_000;
    private static final long POLL_MILLIS = 100;

    private final Request request;
    private final BooleanSupplier cancelled;
    private final long beganNanos = System.nanoTime();

    interface Poll<T> {
        /** Null if nothing has come within the time. */
        @Nullable
        T within(long millis) throws InterruptedException, IOException;
    }

    Patience(Request request, BooleanSupplier cancelled) {
        this.request = request;
        this.cancelled = cancelled;
    }

    <T> T await(Poll<T> poll) throws IOException {
        boolean whole = request.timeoutMillis() > 0;
        long sinceNanos = whole ? beganNanos : System.nanoTime();
        long limitMillis = whole ? request.timeoutMillis() : SILENCE_MILLIS_MAX;
        try {
            while (!cancelled.getAsBoolean()) {
                long leftMillis = limitMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
                if (leftMillis <= 0) {
                    throw new HttpException(
                            HttpException.Kind.TRANSIENT,
                            request.address(),
                            "did not answer within " + limitMillis + " ms",
                            "",
                            new TimeoutException());
                }
                T result = poll.within(Math.min(leftMillis, POLL_MILLIS));
                if (result != null) {
                    return result;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new InterruptedIOException("interrupted");
    }
}
