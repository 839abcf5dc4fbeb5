package io.omerta.node.container;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/** A registry on loopback with the image team/app:1. Its tokens work once, and it redirects blobs to a second server. */
public final class MockRegistry implements AutoCloseable {
    final List<String> storageAuthorizations = new CopyOnWriteArrayList<>();

    /** What the token request's Authorization header or body must contain. */
    volatile String login = "";

    volatile boolean basic;
    volatile int failure;
    /** Whether the storage server asks for a login with a token service of its own. */
    volatile boolean storageAsks;

    /** Where every request is redirected, if anywhere. */
    volatile String redirect = "";

    private final TestImage image;
    private final HttpServer registry = listen();
    private final HttpServer storage = listen();
    private int token;

    public MockRegistry(TestImage image) throws IOException {
        this.image = image;
        registry.createContext("/token", this::token);
        registry.createContext("/v2/team/app/", this::repository);
        storage.createContext("/", exchange -> {
            storageAuthorizations.add(authorization(exchange));
            if (storageAsks && exchange.getRequestURI().getPath().equals("/token")) {
                send(exchange, 200, TestImage.json(Map.of("token", "guest")));
            } else if (storageAsks && authorization(exchange).isEmpty()) {
                send(
                        exchange,
                        401,
                        "WWW-Authenticate",
                        "Bearer realm=\"http://127.0.0.1:"
                                + storage.getAddress().getPort()
                                + "/token\",service=\"s\",scope=\"repository:team/app:pull\"");
            } else {
                content(exchange);
            }
        });
        registry.start();
        storage.start();
    }

    private static HttpServer listen() throws IOException {
        return HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    }

    public String host() {
        return "127.0.0.1:" + registry.getAddress().getPort();
    }

    String storageHost() {
        return "127.0.0.1:" + storage.getAddress().getPort();
    }

    private static String authorization(HttpExchange exchange) {
        return Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "");
    }

    private void token(HttpExchange exchange) throws IOException {
        String request = authorization(exchange)
                + exchange.getRequestURI()
                + TestImage.text(exchange.getRequestBody().readAllBytes());
        boolean allowed =
                request.contains(login) && request.contains("service=a%2C+b&scope=repository%3Ateam%2Fapp%3Apull");
        send(
                exchange,
                allowed ? 200 : 403,
                TestImage.json(Map.of(token % 2 == 0 ? "token" : "access_token", "t" + token)));
    }

    private void repository(HttpExchange exchange) throws IOException {
        if (!redirect.isEmpty()) {
            send(exchange, 307, "Location", redirect);
        } else if (failure != 0) {
            send(exchange, failure, "Retry-After", "90");
        } else if (!authorization(exchange).equals(basic ? login : "Bearer t" + token)) {
            send(
                    exchange,
                    401,
                    "WWW-Authenticate",
                    basic ? "Basic realm=\"r\"" : "Bearer realm=\"http://" + host() + "/token\",service=\"a, b\"");
        } else {
            token++;
            if (exchange.getRequestURI().getPath().contains("/blobs/")) {
                send(
                        exchange,
                        307,
                        "Location",
                        "http://127.0.0.1:" + storage.getAddress().getPort() + exchange.getRequestURI());
            } else {
                content(exchange);
            }
        }
    }

    private void content(HttpExchange exchange) throws IOException {
        String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
        byte[] content = name.equals("1")
                ? image.index("linux/arm64", "linux/amd64")
                : image.blobs.getOrDefault(name, new byte[0]);
        send(exchange, content.length == 0 ? 404 : 200, content);
    }

    private static void send(HttpExchange exchange, int status, String header, String value) throws IOException {
        exchange.getResponseHeaders().set(header, value);
        send(exchange, status, new byte[0]);
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        registry.stop(0);
        storage.stop(0);
    }
}
