package io.omerta.node.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.BoundedHttpServer;
import io.omerta.node.platform.ClientUser;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves a page and its calls on a free port of loopback. The files are the same for everybody; each call needs the secret.
 *
 * <p>The secret travels in a header, since a browser would send a cookie to other users' ports too. It lasts as long as the port is
 * held, so whoever takes the port afterwards learns nothing of use.
 */
public final class PageServer implements Closeable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String LOOPBACK = "127.0.0.1";
    private static final String CALLS = "/api/";
    private static final String BEARER = "Bearer ";

    /** Twice the longest invite. */
    private static final int BODY_BYTES_MAX = 1 << 17;

    /** With any port, for {@code ssh -L}. */
    private static final Pattern HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1]):[0-9]{1,5}");

    private static final Pattern FILE = Pattern.compile("/([a-z]{1,20}\\.(html|css|js|svg))");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none';"
                    + " form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "same-origin",
            "X-Content-Type-Options",
            "nosniff",
            "Cache-Control",
            "no-store");

    private final String firstFile;
    private final Map<String, Call.Handler> handlers;
    private final String secret = Tokens.random();
    private final Tokens tokens = new Tokens(System::nanoTime);
    private final BoundedHttpServer server;

    /**
     * @param firstFile the resource that is served at {@code /}
     * @param handlers by the name after {@code /api/}
     */
    public PageServer(String firstFile, Map<String, Call.Handler> handlers) throws IOException {
        this.firstFile = firstFile;
        this.handlers = Map.copyOf(handlers);
        this.server = new BoundedHttpServer(new InetSocketAddress(LOOPBACK, 0));
        server.add("/", this::serve);
        server.start();
    }

    /** With the secret, in the fragment, which a browser sends to no server. */
    public String address() {
        return root() + "#secret=" + secret;
    }

    /** That {@code address}, and as {@code once} one with a new token, which may stand on a browser's command line. */
    public JsonNode addresses() {
        return JSON.createObjectNode().put("address", address()).put("once", root() + "#token=" + tokens.issue());
    }

    private String root() {
        return "http://" + LOOPBACK + ":" + server.port() + "/";
    }

    /** An answer that the page shows at one field of a form. */
    public static ObjectNode problem(String field, String message) {
        ObjectNode answer = JSON.createObjectNode();
        answer.putObject("problems").put(field, message);
        return answer;
    }

    private void serve(HttpExchange exchange) throws IOException {
        HEADERS.forEach(exchange.getResponseHeaders()::set);
        Headers asked = exchange.getRequestHeaders();
        String host = String.valueOf(asked.getFirst("Host"));
        String origin = asked.getFirst("Origin");
        String credential = String.valueOf(asked.getFirst("Authorization"));
        String path = exchange.getRequestURI().getRawPath();
        if (!HOST.matcher(host).matches() || (origin != null && !origin.equals("http://" + host))) {
            refuse(exchange, 403, "this page is served only to itself, as 127.0.0.1 or localhost");
        } else if (!path.startsWith(CALLS)) {
            file(exchange, path.equals("/") ? "/" + firstFile : path);
        } else if (path.equals(CALLS + "secret") && redeems(exchange, credential)) {
            BoundedHttpServer.answer(exchange, 200, secret);
        } else if (!Tokens.areEqual(BEARER + secret, credential)) {
            refuse(exchange, 401, "the secret is missing or stale; run \"omerta open\" again");
        } else {
            server.trust();
            call(exchange, path.substring(CALLS.length()));
        }
    }

    private boolean redeems(HttpExchange exchange, String credential) {
        return credential.startsWith(BEARER)
                && tokens.redeem(
                        credential.substring(BEARER.length()),
                        () -> ClientUser.isThisUser(exchange.getRemoteAddress(), exchange.getLocalAddress()));
    }

    private static void file(HttpExchange exchange, String path) throws IOException {
        Matcher name = FILE.matcher(path);
        try (InputStream content = name.matches() ? PageServer.class.getResourceAsStream(name.group(1)) : null) {
            if (content == null) {
                refuse(exchange, 404, "there is no such file");
            } else {
                BoundedHttpServer.answer(
                        exchange, 200, TYPES.get(name.group(2)) + "; charset=utf-8", content.readAllBytes());
            }
        }
    }

    private void call(HttpExchange exchange, String name) throws IOException {
        Call.Handler handler = handlers.get(name);
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        if (handler == null) {
            refuse(exchange, 404, "there is no such call");
        } else if (!exchange.getRequestMethod().equals("POST")) {
            exchange.getResponseHeaders().set("Allow", "POST");
            refuse(exchange, 405, "a call is a POST");
        } else if (body.length > BODY_BYTES_MAX) {
            refuse(exchange, 413, "this is too long: a request has at most " + (BODY_BYTES_MAX >> 10) + " KiB");
        } else {
            answer(exchange, handler, body);
        }
    }

    private static void answer(HttpExchange exchange, Call.Handler handler, byte[] body) throws IOException {
        JsonNode request;
        try {
            request = JSON.readTree(body);
        } catch (JsonProcessingException e) {
            refuse(exchange, 400, "a request is JSON");
            return;
        }
        JsonNode answer;
        try {
            answer = handler.answer(new Call(exchange, request));
        } catch (Exception e) {
            if (exchange.getResponseCode() > 0) {
                throw new IOException("a download was cut off", e); // on which the server drops the connection
            }
            refuse(
                    exchange,
                    409,
                    e instanceof FileSystemException trouble
                            ? FileTrouble.describe(trouble)
                            : Objects.requireNonNullElse(e.getMessage(), e.toString()));
            return;
        }
        if (exchange.getResponseCode() > 0) {
            exchange.close();
        } else {
            BoundedHttpServer.answer(exchange, 200, "application/json", JSON.writeValueAsBytes(answer));
        }
    }

    private static void refuse(HttpExchange exchange, int status, String why) throws IOException {
        BoundedHttpServer.answer(
                exchange,
                status,
                "application/json",
                JSON.writeValueAsBytes(JSON.createObjectNode().put("error", why)));
    }

    @Override
    public void close() {
        server.close();
    }
}
