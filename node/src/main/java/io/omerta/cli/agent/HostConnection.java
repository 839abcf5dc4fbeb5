package io.omerta.cli.agent;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse.JSONRPCError;
import io.modelcontextprotocol.modern.McpStdio;
import io.modelcontextprotocol.modern.server.McpHeaders;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/**
 * JSON-RPC with one host, a message or a batch on each line. It replaces the library's transport, which knows no batches and leaves an
 * oversized request unanswered.
 */
final class HostConnection {
    private static final int PARSE_ERROR = -32_700;
    private static final int INVALID_REQUEST = -32_600;
    private static final int INTERNAL_ERROR = -32_603;
    private static final int LAST_WRITES_SECONDS = 2;
    private static final JsonMapper JSON = new JsonMapper();

    /** Tells the library that there are no HTTP headers to compare a request with. */
    private static final McpTransportContext CONTEXT =
            McpTransportContext.create(Map.of(McpHeaders.TRANSPORT_CONTEXT_KEY, McpHeaders.NOT_MIRRORED));

    private final HandshakeVersions server;
    private final McpJsonMapper json;
    private final HostLines lines;
    private final OutputStream out;

    /** For each request under way, what cancels it. */
    private final Map<Object, Sinks.One<Boolean>> underWay = new ConcurrentHashMap<>();

    /** A tool's thread must not write: it may be interrupted, and a host may be slow to read. */
    private final ExecutorService writer = Executors.newSingleThreadExecutor(task -> daemon(task, "mcp-writer"));

    private final CountDownLatch ended = new CountDownLatch(1);

    HostConnection(HandshakeVersions server, McpJsonMapper json, InputStream in, OutputStream out) {
        this.server = server;
        this.json = json;
        this.lines = new HostLines(in);
        this.out = out;
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Returns when the input ends, or {@link #close} is called. */
    void serve() {
        daemon(this::read, "mcp-reader").start();
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Cancels the requests under way, and writes the answers that are ready. For any thread. */
    void close() {
        ended.countDown();
        underWay.keySet().forEach(this::cancel);
        writer.shutdown();
        try {
            boolean unused = writer.awaitTermination(LAST_WRITES_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        try {
            for (HostLines.Line line = lines.next(); line != null && ended.getCount() > 0; line = lines.next()) {
                if (line instanceof HostLines.TooLong tooLong) {
                    refuse(tooLong);
                } else if (line instanceof HostLines.Whole whole
                        && !whole.text().isBlank()) {
                    String text = whole.text().strip();
                    (text.startsWith("[") ? batch(text) : take(text, false)).subscribe(this::write);
                }
            }
        } catch (IOException hostIsGone) {
            // As good as the end of the input.
        } finally {
            ended.countDown();
        }
    }

    private void refuse(HostLines.TooLong line) {
        String reason = "the request is larger than the limit of " + (HostLines.CHARACTERS_MAX >> 20)
                + " MiB; send less in one call";
        List<JSONRPCResponse> errors = line.ids().stream()
                .map(id -> error(id, INVALID_REQUEST, reason))
                .toList();
        if (errors.isEmpty() || (line.isBatch() && !server.takesBatches())) {
            write(error(null, INVALID_REQUEST, reason));
        } else {
            write(line.isBatch() ? errors : errors.get(0));
        }
    }

    /** One list of all responses, nothing if there are none, or one error if the batch as a whole is refused. */
    private Mono<?> batch(String text) {
        List<String> messages;
        try {
            messages = elements(text);
        } catch (IOException e) {
            return Mono.just(error(null, PARSE_ERROR, "Parse error"));
        }
        if (!server.takesBatches()) {
            return Mono.just(error(
                    null,
                    INVALID_REQUEST,
                    "batches need a handshake for protocol version " + HandshakeVersions.WITH_BATCHES
                            + "; send each message on a line of its own"));
        }
        if (messages.isEmpty() || messages.size() > HostLines.BATCH_MAX) {
            return Mono.just(
                    error(null, INVALID_REQUEST, "a batch must have 1 to " + HostLines.BATCH_MAX + " messages"));
        }
        List<Mono<JSONRPCResponse>> responses =
                messages.stream().map(message -> take(message, true)).toList();
        return Flux.mergeSequential(responses, responses.size(), 1)
                .collectList()
                .filter(list -> !list.isEmpty());
    }

    /** The texts of an array's elements, up to one more than a batch may have. */
    private static List<String> elements(String array) throws IOException {
        List<String> elements = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(array)) {
            parser.nextToken();
            while (elements.size() <= HostLines.BATCH_MAX && parser.nextToken() != JsonToken.END_ARRAY) {
                int start = (int) parser.currentTokenLocation().getCharOffset();
                boolean isObject = parser.currentToken() == JsonToken.START_OBJECT;
                parser.skipChildren();
                // Anything but an object is as invalid as an empty one.
                elements.add(
                        isObject
                                ? array.substring(
                                        start, (int) parser.currentLocation().getCharOffset())
                                : "{}");
            }
            if (elements.size() <= HostLines.BATCH_MAX && parser.nextToken() != null) {
                throw new IOException("text follows the batch");
            }
        }
        return elements;
    }

    /** The response to a message. A notification and a cancelled request have none. */
    private Mono<JSONRPCResponse> take(String text, boolean isInBatch) {
        JSONRPCMessage message;
        try {
            message = JsonRpc.deserializeMessage(json, text);
        } catch (IOException e) {
            return Mono.just(error(null, PARSE_ERROR, "Parse error"));
        } catch (RuntimeException e) {
            Object id = e instanceof JsonRpc.InvalidMessageException invalid ? invalid.id() : null;
            return Mono.just(error(id, INVALID_REQUEST, "Invalid JSON-RPC message"));
        }
        if (message instanceof JSONRPCRequest request) {
            return isInBatch && !HandshakeVersions.mayBeInBatch(request)
                    ? Mono.just(error(request.id(), INVALID_REQUEST, "this request must not be part of a batch"))
                    : answer(request);
        }
        if (message instanceof JSONRPCNotification notification) {
            hear(notification);
        }
        return Mono.empty();
    }

    private void hear(JSONRPCNotification notification) {
        if (!"notifications/cancelled".equals(notification.method())) {
            Mono.defer(() -> server.handleNotification(CONTEXT, notification))
                    .onErrorComplete()
                    .subscribe();
        } else if (notification.params() instanceof Map<?, ?> parameters && parameters.get("requestId") != null) {
            cancel(McpStdio.idKey(parameters.get("requestId")));
        }
    }

    private void cancel(Object key) {
        Sinks.One<Boolean> cancellation = underWay.remove(key);
        if (cancellation != null) {
            var unused = cancellation.tryEmitValue(true);
        }
    }

    private Mono<JSONRPCResponse> answer(JSONRPCRequest request) {
        Object key = McpStdio.idKey(request.id());
        Sinks.One<Boolean> cancellation = Sinks.one();
        if (underWay.putIfAbsent(key, cancellation) != null) {
            return Mono.empty(); // an error would be taken for the answer to the first request with this id
        }
        if (ended.getCount() == 0) {
            cancel(key);
        }
        server.note(request);
        JSONRPCResponse failure = error(request.id(), INTERNAL_ERROR, "Internal error");
        return Mono.defer(() -> server.handle(CONTEXT, request))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMapMany(HostConnection::messages)
                .doOnNext(message -> {
                    if (!(message instanceof JSONRPCResponse)) {
                        write(message); // progress does not wait for the rest of a batch
                    }
                })
                .ofType(JSONRPCResponse.class)
                .last(failure)
                .onErrorReturn(failure)
                .takeUntilOther(cancellation.asMono())
                .filter(response -> underWay.remove(key, cancellation));
    }

    private static Flux<JSONRPCMessage> messages(McpTransportResponse response) {
        if (response instanceof McpTransportResponse.Streaming streaming) {
            return streaming.messages();
        }
        return Flux.just(
                response instanceof McpTransportResponse.Result result
                        ? result.response()
                        : ((McpTransportResponse.Error) response).response());
    }

    private static JSONRPCResponse error(@Nullable Object id, int code, String reason) {
        return JSONRPCResponse.error(id, new JSONRPCError(code, reason));
    }

    /** With batches goes plain JSON-RPC, in which an unknown id is null. The library leaves it out, as the latest versions allow. */
    private Object withNullIds(Object message) {
        if (message instanceof List<?> responses) {
            return responses.stream().map(this::withNullIds).toList();
        }
        return server.takesBatches() && message instanceof JSONRPCResponse response && response.id() == null
                ? JSON.<ObjectNode>valueToTree(response).putNull("id")
                : message;
    }

    private void write(Object message) {
        Object complete = withNullIds(message);
        try {
            writer.execute(() -> {
                try {
                    out.write((json.writeValueAsString(complete) + "\n").getBytes(StandardCharsets.UTF_8));
                    out.flush();
                } catch (IOException hostIsGone) {
                    // Its input ends too, and with that the server.
                }
            });
        } catch (RejectedExecutionException closed) {
            // Nobody waits for it any more.
        }
    }
}
