package io.omerta.http;

import io.omerta.http.rules.RetryAfter;
import io.omerta.http.rules.RetryRule;
import io.omerta.http.rules.ServerReason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** What a server has answered. A success must be closed; of any other response, the start of the body is already read. */
public final class Response implements Closeable {
    private final URI address;
    private final int status;
    private final HttpHeaders headers;
    private final List<String> secrets;
    private final byte[] error;
    private final InputStream body;

    Response(URI address, int status, HttpHeaders headers, Body body, List<String> secrets) throws IOException {
        this.address = address;
        this.status = status;
        this.headers = headers;
        this.secrets = secrets;
        this.error = status / 100 == 2 ? new byte[0] : start(body);
        this.body = status / 100 == 2 ? body : new ByteArrayInputStream(error);
    }

    private static byte[] start(Body body) throws IOException {
        ByteArrayOutputStream start = new ByteArrayOutputStream();
        try (body) {
            for (int next = body.read(); next >= 0 && start.size() < ServerReason.BODY_MAX; next = body.read()) {
                start.write(next);
            }
        } catch (HttpException broken) {
            // The status says more than the break does.
        }
        return start.toByteArray();
    }

    /** Where it came from, after any redirects. */
    public URI address() {
        return address;
    }

    public int status() {
        return status;
    }

    /** The first value of a header, or "". */
    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }

    /** Reading throws a transient {@link HttpException} if the body stalls or breaks off. */
    public InputStream body() {
        return body;
    }

    /** How long the server asks to wait, or 0. */
    public long retryAfterMillis() {
        return RetryAfter.millis(this::header, Instant.now());
    }

    /**
     * The failure that this status stands for, with the server's reason and the wait that it asks for.
     *
     * @param remedy may be empty
     */
    public HttpException refusal(String remedy) {
        String reason = ServerReason.of(new String(error, StandardCharsets.UTF_8), secrets);
        return new HttpException(
                RetryRule.isTransient(status) ? HttpException.Kind.TRANSIENT : HttpException.Kind.LASTING,
                HttpException.server(address),
                "answered HTTP " + status + (reason.isEmpty() ? "" : " (\"" + reason + "\")"),
                remedy,
                retryAfterMillis(),
                null);
    }

    /** Advice for a busy server: "try again in 90 s", or "try again later" if it names no time. */
    public String tryAgain() {
        long millis = retryAfterMillis();
        return "try again " + (millis > 0 ? "in " + (millis + 999) / 1_000 + " s" : "later");
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
