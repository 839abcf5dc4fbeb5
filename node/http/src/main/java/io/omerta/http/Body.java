package io.omerta.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A response's body as a stream. Unlike the JDK's, it has a timeout, can be interrupted, and delivers all that came before a break,
 * so that a download can resume there.
 */
final class Body extends InputStream implements HttpResponse.BodySubscriber<Body> {
    private record Arrival(List<ByteBuffer> buffers, boolean isLast, @Nullable Throwable failure) {}

    private final Patience patience;
    private final Function<Throwable, IOException> explain;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    /** Holds at most one piece and the end, since pieces are requested one at a time. */
    private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

    private final Deque<ByteBuffer> unread = new ArrayDeque<>();
    private Arrival latest = new Arrival(List.of(), false, null);

    Body(Patience patience, Function<Throwable, IOException> explain) {
        this.patience = patience;
        this.explain = explain;
    }

    @Override
    public CompletionStage<Body> getBody() {
        return CompletableFuture.completedStage(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        given.request(1);
        subscription.complete(given);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        arrivals.add(new Arrival(buffers, false, null));
    }

    @Override
    public void onError(Throwable failure) {
        arrivals.add(new Arrival(List.of(), true, failure));
    }

    @Override
    public void onComplete() {
        arrivals.add(new Arrival(List.of(), true, null));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        }
        while (unread.isEmpty()) {
            if (latest.failure() != null) {
                throw explain.apply(latest.failure());
            }
            if (latest.isLast()) {
                return -1;
            }
            latest = patience.await(millis -> arrivals.poll(millis, TimeUnit.MILLISECONDS));
            latest.buffers().stream().filter(ByteBuffer::hasRemaining).forEach(unread::add);
            if (!latest.isLast()) {
                var unused = subscription.thenAccept(source -> source.request(1));
            }
        }
        ByteBuffer first = unread.getFirst();
        int count = Math.min(length, first.remaining());
        first.get(into, offset, count);
        if (!first.hasRemaining()) {
            unread.removeFirst();
        }
        return count;
    }

    /** Drops the connection, unless the body has come whole. */
    @Override
    public void close() {
        if (!latest.isLast() && arrivals.stream().noneMatch(Arrival::isLast)) {
            var unused = subscription.thenAccept(Flow.Subscription::cancel);
        }
        unread.clear();
        latest = new Arrival(List.of(), true, new IOException("the response is closed"));
    }
}
