package io.omerta.http;

import io.omerta.http.HttpException.Kind;
import io.omerta.http.rules.ServerReason;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests with the proxies and CAs that the environment names. Each call is one attempt; see {@link Retries}. Any thread may
 * use it, and an interrupt or cancellation ends a wait with an {@link java.io.InterruptedIOException}.
 */
public final class Http {
    static final int PROXY_WANTS_LOGIN = 407;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final int REDIRECTS_MAX = 10;

    private final Proxies proxies;
    private final Trust trust;
    private final BooleanSupplier cancelled;

    /** By scheme, so that plain HTTP works whatever the files of CAs hold. */
    private final Map<String, HttpClient> clients = new HashMap<>();

    private volatile boolean hasAnswered;

    /** Resolves and checks an address that a server names. */
    public interface Redirect {
        URI next(URI from, String location) throws IOException;
    }

    /**
     * @param environment gives the value of a variable, or null
     * @param caFolders hold further CAs, as files {@code *.crt}; an error recommends the first
     */
    public Http(Function<String, @Nullable String> environment, List<Path> caFolders, BooleanSupplier cancelled) {
        Proxies.allowLogins();
        this.proxies = new Proxies(environment, Proxies.javasOwn());
        this.trust = new Trust(Objects.toString(environment.apply(Trust.VARIABLE), ""), List.copyOf(caFolders));
        this.cancelled = cancelled;
    }

    /** Sends a GET and follows its redirects. The authorization goes only to the first origin. */
    public Response follow(Request first, Redirect redirect) throws IOException {
        Request request = first;
        for (int i = 0; i <= REDIRECTS_MAX; i++) {
            Response response = send(request);
            if (response.status() / 100 != 3 || response.header("Location").isEmpty()) {
                return response;
            }
            request = first.redirectedTo(redirect.next(request.address(), response.header("Location")));
        }
        throw new HttpException(
                Kind.LASTING, first.address(), "redirects more than " + REDIRECTS_MAX + " times", "", null);
    }

    /** The usual {@link Redirect}: to HTTPS, or from plain HTTP to plain HTTP. */
    public static URI next(URI from, String location) throws HttpException {
        URI to;
        try {
            to = from.resolve(location);
        } catch (IllegalArgumentException e) { // not kept as the cause, since it quotes the query
            throw new HttpException(Kind.LASTING, from, "refers to a malformed address", "", null);
        }
        if (to.getPort() > 0xFFFF) {
            throw new HttpException(Kind.LASTING, from, "refers to a malformed address", "", null);
        }
        boolean staysPlain = "http".equals(from.getScheme()) && "http".equals(to.getScheme());
        if (to.getHost() == null || !(staysPlain || "https".equals(to.getScheme()))) {
            throw notHttps(from, to);
        }
        return to;
    }

    /** The failure for a redirect that would give up encryption. */
    public static HttpException notHttps(URI from, URI to) {
        String origin = ServerReason.line(to.getScheme() + "://" + Objects.toString(to.getHost(), ""), List.of());
        return new HttpException(Kind.LASTING, from, "refers to " + origin + ", but only HTTPS is allowed", "", null);
    }

    /** Returns the response of any status, except a proxy's demand for a login. */
    public Response send(Request request) throws IOException {
        URI address = request.address();
        Optional<Proxies.Choice> proxy = proxies.choose(address);
        proxies.refuseSocks(address);
        String login = proxy.map(Proxies.Choice::login).orElse("");
        String encodedLogin = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        List<String> secrets = new ArrayList<>(request.secrets());
        secrets.addAll(List.of(encodedLogin, login.substring(login.indexOf(':') + 1)));
        secrets.addAll(ServerReason.secretsIn(address));
        Diagnosis diagnosis = new Diagnosis(address, proxy, trust, secrets);
        // A header, because a JDK client that has an authenticator drops the Authorization header of the request.
        HttpRequest built =
                build(login.isEmpty() ? request : request.with("Proxy-Authorization", "Basic " + encodedLogin));
        HttpClient client = client(address);
        Patience patience = new Patience(request, cancelled);
        Body body = new Body(patience, failure -> diagnosis.of(failure, true));
        CompletableFuture<HttpResponse<Body>> pending = client.sendAsync(built, head -> body);
        try {
            HttpResponse<Body> head = patience.await(millis -> poll(pending, millis, diagnosis));
            if (head.statusCode() == PROXY_WANTS_LOGIN) {
                throw diagnosis.proxyRefusal(PROXY_WANTS_LOGIN);
            }
            hasAnswered = true;
            return new Response(address, head.statusCode(), head.headers(), body, secrets);
        } catch (IOException e) {
            pending.cancel(true);
            body.close();
            throw e;
        }
    }

    private @Nullable HttpResponse<Body> poll(
            CompletableFuture<HttpResponse<Body>> pending, long millis, Diagnosis diagnosis)
            throws InterruptedException, HttpException {
        try {
            return pending.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException notYet) {
            return null;
        } catch (ExecutionException e) {
            throw diagnosis.of(Objects.requireNonNullElse(e.getCause(), e), hasAnswered);
        }
    }

    /** The JDK's exceptions are dropped here, because they quote the address or the header's value. */
    private static HttpRequest build(Request request) throws HttpException {
        String part = "its address";
        try {
            HttpRequest.Builder builder =
                    HttpRequest.newBuilder(request.address()).header("User-Agent", "omerta");
            for (Map.Entry<String, String> header : request.headers().entrySet()) {
                part = "the header " + header.getKey();
                builder.setHeader(header.getKey(), header.getValue());
            }
            String body = request.body();
            return (body == null ? builder : builder.POST(HttpRequest.BodyPublishers.ofString(body))).build();
        } catch (IllegalArgumentException e) {
            throw new HttpException(
                    Kind.INVALID,
                    request.address(),
                    "cannot be asked: " + part + " is not valid in HTTP",
                    "look for a line break or another stray character in it",
                    null);
        }
    }

    private synchronized HttpClient client(URI address) throws HttpException {
        HttpClient client = clients.get(address.getScheme());
        if (client == null) {
            // With HTTP/2 the client would ask a plain server for an upgrade, at which some lose the body.
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .proxy(proxies);
            try {
                client = ("http".equals(address.getScheme()) ? builder : builder.sslContext(trust.context())).build();
            } catch (IOException e) {
                throw new HttpException(Kind.LASTING, address, "cannot be verified: " + e.getMessage(), "", e);
            }
            clients.put(address.getScheme(), client);
        }
        return client;
    }
}
