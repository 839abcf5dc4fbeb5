package io.omerta.node.ops;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves {@code /healthz}, {@code /readyz} and {@code /metrics} to whatever supervises a node. Read-only.
 */
public final class HttpStatus implements Closeable {
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    /** Who takes longer to ask or to read is cut off. */
    private static final String SECONDS_MAX = "10";

    private static final int CLIENTS_MAX = 64;
    private static final long SECONDS_IDLE = 10;

    static {
        // Read once, when the server's classes are loaded.
        for (String limit : List.of("sun.net.httpserver.maxReqTime", "sun.net.httpserver.maxRspTime")) {
            if (System.getProperty(limit) == null) {
                System.setProperty(limit, SECONDS_MAX);
            }
        }
    }

    private final HttpServer server;
    private final ExecutorService clients;

    private HttpStatus(HttpServer server, ExecutorService clients) {
        this.server = server;
        this.clients = clients;
    }

    /**
     * Begins to serve.
     *
     * @param troubles why the node cannot take part in sessions now, one in a line; empty if it can
     * @throws IOException if it cannot listen there
     */
    public static HttpStatus open(
            InetSocketAddress address, PrometheusRegistry registry, Supplier<List<String>> troubles)
            throws IOException {
        HttpServer server = HttpServer.create(address, 0);
        server.createContext("/healthz", exchange -> answer(exchange, OK, "ok\n"));
        server.createContext("/readyz", exchange -> {
            List<String> why = troubles.get();
            answer(
                    exchange,
                    why.isEmpty() ? OK : UNAVAILABLE,
                    why.isEmpty() ? "ready\n" : String.join("\n", why) + "\n");
        });
        PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
        server.createContext("/metrics", exchange -> {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            writer.write(text, registry.scrape());
            answer(exchange, OK, writer.getContentType(), text.toByteArray());
        });
        ExecutorService clients = new ThreadPoolExecutor(
                0, CLIENTS_MAX, SECONDS_IDLE, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, "http");
                    thread.setDaemon(true);
                    return thread;
                });
        server.setExecutor(clients);
        server.start();
        return new HttpStatus(server, clients);
    }

    /** Also serves a page at {@code /}, to this computer only. Host names are refused, or a web site could read the page by DNS rebinding. */
    public HttpStatus withPage(Supplier<String> html) {
        server.createContext("/", exchange -> {
            if (!exchange.getRequestURI().getPath().equals("/")) {
                answer(exchange, 404, "not found; there are /, /healthz, /readyz and /metrics\n");
            } else if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                answer(exchange, 405, "this page is read-only\n");
            } else if (!exchange.getRemoteAddress().getAddress().isLoopbackAddress()
                    || !String.valueOf(exchange.getRequestHeaders().getFirst("Host"))
                            .matches("(?i)(localhost|[0-9.]+|\\[[0-9a-f:.]+])(:[0-9]+)?")) {
                answer(
                        exchange,
                        403,
                        "this page is served only as localhost; from elsewhere, forward the port with ssh -L\n");
            } else {
                exchange.getResponseHeaders()
                        .set(
                                "Content-Security-Policy",
                                "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'");
                exchange.getResponseHeaders().set("Cache-Control", "no-store");
                answer(exchange, OK, "text/html; charset=utf-8", html.get().getBytes(StandardCharsets.UTF_8));
            }
        });
        return this;
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        answer(exchange, status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    private static void answer(HttpExchange exchange, int status, String type, byte[] content) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
            return;
        }
        exchange.sendResponseHeaders(status, content.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(content);
        }
    }

    /** The port on which it listens. */
    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        clients.shutdownNow();
    }
}
