package io.omerta.node.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.api.Routes.Route;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.OwnersSocket;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Takes all requests of a node's owner on a Unix socket, one on each connection. Whoever may open the socket's folder may command
 * the node: nobody but its owner.
 */
public final class OwnerServer implements Closeable {
    /**
     * @param arrival for a client to send its request
     * @param start for the node to get the route of a request
     * @param answer for a prompt request to be answered, and the client to take the answer
     * @param heapBytes for all large requests together
     */
    public record Limits(Duration arrival, Duration start, Duration answer, int heapBytes) {
        public static final Limits USUAL =
                new Limits(Duration.ofSeconds(10), Duration.ofSeconds(5), Duration.ofSeconds(60), (int)
                        Math.min(Runtime.getRuntime().maxMemory() / 4, 1 << 30));
    }

    static final String STOPPING = "the node is stopping";
    static final int LASTING_MAX = 256;
    private static final int THREADS_MAX = 2 * LASTING_MAX;

    private final Path file;
    private final Limits limits;
    private final Intake intake;
    private final ServerSocketChannel server;
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, THREADS_MAX, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), OwnerServer::daemon);
    private final ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(1, OwnerServer::daemon);

    /** Fewer than there are threads, so that prompt requests always find one. */
    private final Semaphore lastingPlaces = new Semaphore(LASTING_MAX);

    private final Map<Class<?>, Route> routes = new HashMap<>();
    private Duration routePatience;

    private OwnerServer(Path file, Limits limits, Routes first) throws IOException {
        this.file = file;
        this.limits = limits;
        this.routePatience = limits.start();
        this.server = OwnersSocket.open(file);
        this.intake = new Intake(limits.heapBytes(), limits.arrival(), this::begin);
        deadlines.setRemoveOnCancelPolicy(true);
        routes.putAll(new Routes()
                .prompt(NodeRequests.Alive.class, request -> JsonNodeFactory.instance.objectNode())
                .and(first)
                .all());
    }

    /**
     * Begins to answer.
     *
     * @param file see {@link OwnersSocket#open}
     */
    public static OwnerServer open(Path file, Routes routes) throws IOException {
        return open(file, routes, Limits.USUAL);
    }

    public static OwnerServer open(Path file, Routes routes, Limits limits) throws IOException {
        OwnerServer opened = new OwnerServer(file, limits, routes);
        opened.threads.execute(opened.intake);
        opened.threads.execute(() -> OwnersSocket.acceptAll(opened.server, opened.intake::add));
        return opened;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "owner's requests");
        thread.setDaemon(true);
        return thread;
    }

    public Path file() {
        return file;
    }

    /** Lets requests wait longer for their routes, which are about to be {@linkplain #add added}. */
    public synchronized void expectRoutes() {
        routePatience = limits.answer();
    }

    public synchronized void add(Routes more) {
        routes.putAll(more.all());
        notifyAll();
    }

    /** Refuses these requests from now on. */
    public synchronized void withdraw(Routes ending) {
        Route refusal = new Route(Routes.Kind.PROMPT, (request, client) -> {
            throw new NoAnswerException(STOPPING);
        });
        ending.all().keySet().forEach(type -> routes.put(type, refusal));
    }

    private synchronized Route route(Request request) throws InterruptedException, NoAnswerException {
        long began = System.nanoTime();
        while (!routes.containsKey(request.getClass())) {
            long nanos = routePatience.toNanos() - (System.nanoTime() - began);
            if (nanos <= 0) {
                throw new NoAnswerException("the node is not ready yet; \"omerta node status\" says what it waits for");
            }
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        }
        return routes.get(request.getClass());
    }

    private void begin(Client client, RequestLine line) {
        try {
            threads.execute(() -> serve(client, line));
        } catch (RejectedExecutionException e) {
            line.close();
            client.fail(NoAnswerException.UNAVAILABLE, threads.isShutdown() ? STOPPING : busy(THREADS_MAX));
            client.hangUp();
        }
    }

    private static String busy(int requests) {
        return "the node is busy with " + requests + " other requests; try again when some have ended";
    }

    private void serve(Client client, RequestLine line) {
        boolean isKept = false;
        try (line) {
            Request request = line.bind();
            Route route = route(request);
            switch (route.kind()) {
                case PROMPT -> answerPromptly(request, route, client);
                case LASTING -> isKept = answerInAPlace(request, route, client);
                case URGENT -> isKept = answerAtLength(request, route, client);
            }
        } catch (InterruptedException closing) {
            client.fail(NoAnswerException.OVERDUE, STOPPING);
        } catch (Exception | Error e) {
            fail(client, e);
        } finally {
            if (!isKept) {
                client.hangUp();
            }
        }
    }

    private static void fail(Client client, Throwable e) {
        client.fail(
                e instanceof KindOfError known ? known.kind() : "",
                e instanceof FileSystemException trouble
                        ? FileTrouble.describe(trouble)
                        : Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }

    /** A handler that is late is not interrupted, which would close any file that it is writing. */
    private void answerPromptly(Request request, Route route, Client client) {
        AtomicBoolean isAnswered = new AtomicBoolean();
        Future<?> deadline = deadlines.schedule(
                () -> {
                    if (!isAnswered.getAndSet(true)) {
                        client.fail(
                                NoAnswerException.OVERDUE,
                                "the node has not answered \"" + Commands.name(request) + "\" within "
                                        + limits.answer().toSeconds()
                                        + " s, and may still carry it out; its log says what it is doing");
                    }
                    client.hangUp();
                },
                limits.answer().toNanos(),
                TimeUnit.NANOSECONDS);

        try {
            JsonNode answer = Objects.requireNonNull(route.handler().answer(request, client));
            if (!isAnswered.getAndSet(true)) {
                client.done(answer);
            }
        } catch (Exception | Error e) {
            if (!isAnswered.getAndSet(true)) {
                fail(client, e);
            }
        } finally {

            deadline.cancel(false);
        }
    }

    private boolean answerInAPlace(Request request, Route route, Client client) throws Exception {
        if (!lastingPlaces.tryAcquire()) {
            throw new NoAnswerException(busy(LASTING_MAX));
        }
        try {
            return answerAtLength(request, route, client);
        } finally {
            lastingPlaces.release();
        }
    }

    /** Returns whether the handler has kept the connection. */
    private static boolean answerAtLength(Request request, Route route, Client client) throws Exception {
        JsonNode answer = route.handler().answer(request, client);
        if (answer != null) {
            client.done(answer);
        }
        return answer == null;
    }

    /** Interrupts all requests. */
    @Override
    public void close() throws IOException {
        try (intake) {
            server.close();
        } finally {
            threads.shutdownNow();
            deadlines.shutdownNow();
            Files.deleteIfExists(file);
        }
    }
}
