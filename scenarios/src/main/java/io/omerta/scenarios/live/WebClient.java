package io.omerta.scenarios.live;

import io.omerta.reports.answer.Answer;
import io.omerta.sim.agents.llm.HttpPort;
import io.omerta.sim.agents.llm.TransientChatException;
import io.omerta.sim.replication.CancellationToken;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Posts over the JDK's client for HTTP. */
final class WebClient implements HttpPort {
    /** How often a wait checks for cancellation. */
    static final long POLL_MILLIS = 100;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private static final int ANSWER_BYTES_MAX = 16 << 20;

    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build();

    private final CancellationToken cancellation;

    WebClient(CancellationToken cancellation) {
        this.cancellation = cancellation;
    }

    /** Waits for a result, and gives it up as soon as the run is cancelled. */
    private <T> T await(CompletableFuture<T> result, long millis)
            throws InterruptedException, ExecutionException, TimeoutException {
        for (long left = millis; !cancellation.isCancelled(); left -= POLL_MILLIS) {
            try {
                return result.get(Math.min(left, POLL_MILLIS), TimeUnit.MILLISECONDS);
            } catch (TimeoutException pending) {
                if (left <= POLL_MILLIS) {
                    throw pending;
                }
            }
        }
        result.cancel(true);
        throw new CancellationException("interrupted while a language model was asked");
    }

    @Override
    public Answer post(Call call) {
        boolean encrypted = "https".equals(call.uri().getScheme());
        HttpRequest.Builder request = HttpRequest.newBuilder(call.uri())
                // Without encryption the client would ask for an upgrade, at which some servers lose the body.
                .version(encrypted ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(call.body(), StandardCharsets.UTF_8));
        call.headers().forEach(request::header);
        proxyLogin(call.uri()).ifPresent(login -> request.header("Proxy-Authorization", login));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        CompletableFuture<HttpResponse<Void>> answer = client.sendAsync(
                request.build(),
                HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> collect(bytes, body))));
        try {
            // The client's own timeout ends with the header, and a server may take its time after that.
            HttpResponse<Void> response = await(answer, call.timeoutMillis());
            if (body.size() > ANSWER_BYTES_MAX) {
                throw new TransientChatException("sent more than " + (ANSWER_BYTES_MAX >> 20) + " MiB", 0);
            }
            return new Answer(
                    response.statusCode(),
                    retryAfterSeconds(response.headers()),
                    body.toString(StandardCharsets.UTF_8));
        } catch (TimeoutException e) {
            answer.cancel(true);
            throw new TransientChatException("did not answer within " + call.timeoutMillis() + " ms", 0);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new TransientChatException(
                    cause instanceof ConnectException ? "cannot be reached" : "broke off: " + cause.getMessage(), 0);
        } catch (InterruptedException e) {
            answer.cancel(true);
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while a language model was asked");
        }
    }

    /** A client that is given the authenticator itself would drop the Authorization header with the API key. */
    private static Optional<String> proxyLogin(URI target) {
        if (!(ProxySelector.getDefault().select(target).get(0).address() instanceof InetSocketAddress proxy)) {
            return Optional.empty();
        }
        return Optional.ofNullable(Authenticator.requestPasswordAuthentication(
                        proxy.getHostString(),
                        null,
                        proxy.getPort(),
                        "http",
                        "",
                        "basic",
                        null,
                        Authenticator.RequestorType.PROXY))
                .map(login -> login.getUserName() + ":" + new String(login.getPassword()))
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    /** How long the server wants to be left alone: in milliseconds, seconds or until a date, as servers say it; or "". */
    private static String retryAfterSeconds(HttpHeaders headers) {
        String millis = headers.firstValue("retry-after-ms").orElse("");
        if (millis.matches("[0-9]{1,9}(\\.[0-9]+)?")) {
            return new BigDecimal(millis)
                    .movePointLeft(3)
                    .setScale(3, RoundingMode.UP)
                    .toPlainString();
        }
        String wish = headers.firstValue("retry-after").orElse("");
        try {
            ZonedDateTime date = ZonedDateTime.parse(wish, DateTimeFormatter.RFC_1123_DATE_TIME);
            return Long.toString(Math.max(
                    0, Duration.between(ZonedDateTime.now(date.getZone()), date).toSeconds() + 1));
        } catch (DateTimeParseException seconds) {
            return wish;
        }
    }

    private static void collect(byte[] bytes, ByteArrayOutputStream body) {
        if (body.size() <= ANSWER_BYTES_MAX) {
            body.writeBytes(bytes);
        }
    }
}
