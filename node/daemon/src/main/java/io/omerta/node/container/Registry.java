package io.omerta.node.container;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.platform.Architecture;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Pulls one image by the OCI distribution specification, with token or basic authentication. It does not use the ORAS SDK, which in
 * version 0.7 follows redirects without limit, rejects challenges without a scope and fails when a private token expires during a pull.
 * Nor does it use Jib 0.28, which reads manifests of any size and answers a storage server's challenge with the user's credentials.
 */
public final class Registry {
    private static final String ACCEPTED = String.join(
            ", ",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.docker.distribution.manifest.v2+json",
            "*/*");
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=(?:\"([^\"]*)\"|([^,\\s]*))");
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int REDIRECTS_MAX = 10;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int EXPLANATION_MAX = 400;

    private final ImageReference reference;
    private final RegistryLogin login;
    private final RegistryTrust trust;
    private final LayerCache cache;
    private final Consumer<String> say;
    private URI repository;
    private @Nullable SSLSocketFactory sockets;
    private boolean hasAnswered;
    private String authorization = "";

    /**
     * An image whose layers are downloaded when it is flattened.
     *
     * @param source a reference with the digest, which always means this image
     */
    public record Pinned(String source, ContainerImage image) {}

    /**
     * @param environment the variables that locate logins and certificates
     * @param say gets a line for each retry
     */
    public Registry(ImageReference reference, Map<String, String> environment, LayerCache cache, Consumer<String> say) {
        this.reference = reference;
        this.login = new RegistryLogin(environment);
        this.trust = new RegistryTrust(reference.registry(), environment);
        this.cache = cache;
        this.say = say;
        this.repository = reference.address();
    }

    private final class CachedBlobs implements Blob.Store {
        @Override
        public InputStream open(String digest) throws IOException {
            return open(digest, -1);
        }

        @Override
        public InputStream open(String digest, long bytes) throws IOException {
            return cache.open(
                    digest,
                    bytes <= 0 ? Spool.BYTES_MAX : Math.min(bytes, Spool.BYTES_MAX),
                    offset -> get("blobs/" + digest, offset));
        }
    }

    /** Resolves the tag once. Everything else is requested by digest and verified. */
    public Pinned resolve(Architecture architecture) throws IOException {
        String version = reference.version();
        if (repository.getScheme().equals("http") && wantsTls()) {
            repository = URI.create(repository.toString().replaceFirst("http", "https"));
        }
        Blob.Store manifests = name -> new Retries(say).run(() -> {
            try (InputStream body = get("manifests/" + name, 0)) {
                return new ByteArrayInputStream(body.readNBytes(Blob.JSON_BYTES_MAX + 1));
            }
        });
        Blob.Document top = new Blob(
                        "the registry's manifest",
                        version.contains(":") ? version : "",
                        -1,
                        () -> manifests.open(version))
                .read();
        return new Pinned(
                reference.registry() + "/" + reference.repository() + "@" + top.digest(),
                ContainerImage.of(top.json(), manifests, new CachedBlobs(), architecture));
    }

    /** A TLS server answers plain HTTP with status 400, with an alert or not at all. */
    private boolean wantsTls() {
        try {
            HttpURLConnection response = send(repository.resolve("/v2/"), "", "", 0);
            int status = response.getResponseCode();
            response.disconnect();
            return status == HttpURLConnection.HTTP_BAD_REQUEST || status < 0;
        } catch (IOException e) {
            return true;
        }
    }

    private ResponseBody get(String path, long offset) throws IOException {
        URI address = repository.resolve(path);
        HttpURLConnection response = follow(address, authorization, offset);
        // Tokens expire during long pulls, so any request may be challenged. Only the registry itself may ask for a
        // login.
        if (response.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            String challenge = Objects.toString(response.getHeaderField("WWW-Authenticate"), "");
            URI challenger = URI.create(response.getURL().toString());
            response.disconnect();
            if (isSameOrigin(challenger, address)) {
                authorization = answer(challenge, login.find(reference.registry()));
                response = follow(address, authorization, offset);
            } else {
                response = follow(challenger, answer(challenge, Optional.empty()), offset);
            }
        }
        if (offset > 0 && response.getResponseCode() == RANGE_NOT_SATISFIABLE) {
            response.disconnect();
            return get(path, 0);
        }
        return body(response, path);
    }

    private String answer(String challenge, Optional<RegistryLogin.Credentials> credentials) throws IOException {
        String basic = credentials.map(RegistryLogin.Credentials::basic).orElse("");
        if (!challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")) {
            return basic;
        }
        Map<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        PARAMETER
                .matcher(challenge)
                .results()
                .forEach(match -> parameters.put(match.group(1), match.group(match.group(2) == null ? 3 : 2)));
        String realm = parameters.getOrDefault("realm", "");
        String query = "service=" + encoded(parameters.getOrDefault("service", "")) + "&scope="
                + encoded(parameters.getOrDefault("scope", "repository:" + reference.repository() + ":pull"));
        HttpURLConnection response =
                credentials.isPresent() && credentials.get().user().equals(RegistryLogin.TOKEN)
                        ? send(
                                next(repository, realm),
                                "",
                                query + "&client_id=omerta&grant_type=refresh_token&refresh_token="
                                        + encoded(credentials.get().secret()),
                                0)
                        : follow(next(repository, realm + (realm.contains("?") ? "&" : "?") + query), basic, 0);
        JsonNode json = new Blob("the token service's response", "", -1, () -> body(response, "token service"))
                .read()
                .json();
        String token = json.path("token").asText(json.path("access_token").asText());
        if (!token.matches("\\p{Graph}+")) {
            throw new IOException("the token service of " + reference.registry() + " returned no token");
        }
        return "Bearer " + token;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Layers often come from a storage service, which must not see the credentials. */
    private HttpURLConnection follow(URI first, String authorization, long offset) throws IOException {
        URI address = first;
        for (int i = 0; i <= REDIRECTS_MAX; i++) {
            HttpURLConnection response = send(address, isSameOrigin(first, address) ? authorization : "", "", offset);
            String location = response.getHeaderField("Location");
            if (response.getResponseCode() / 100 != 3 || location == null) {
                return response;
            }
            response.disconnect();
            address = next(address, location);
        }
        throw new IOException(first.getAuthority() + " redirects more than " + REDIRECTS_MAX + " times");
    }

    private static boolean isSameOrigin(URI one, URI other) {
        return one.getScheme().equals(other.getScheme()) && one.getAuthority().equals(other.getAuthority());
    }

    /** Resolves an address that a server names. Plain HTTP is allowed only from loopback to loopback. */
    static URI next(URI from, String location) throws IOException {
        URI to;
        try {
            to = from.resolve(location);
        } catch (IllegalArgumentException e) {
            throw new IOException(from.getAuthority() + " refers to a malformed address", e);
        }
        String host = Objects.toString(to.getHost(), "");
        boolean local =
                "http".equals(from.getScheme()) && "http".equals(to.getScheme()) && ImageReference.isLoopback(host);
        if (host.isEmpty() || !(local || "https".equals(to.getScheme()))) {
            throw new IOException(from.getAuthority() + " refers to " + to.getScheme() + "://" + host
                    + ", but only HTTPS is allowed");
        }
        return to;
    }

    /** Uses HttpURLConnection because HttpClient has no timeout for a body that stalls. A form makes it a POST. */
    private HttpURLConnection send(URI address, String authorization, String form, long offset) throws IOException {
        HttpURLConnection request = (HttpURLConnection) address.toURL().openConnection();
        if (request instanceof HttpsURLConnection secure) {
            sockets = sockets == null ? trust.sockets() : sockets;
            secure.setSSLSocketFactory(sockets);
        }
        if (offset > 0) {
            request.setRequestProperty("Range", "bytes=" + offset + "-");
        }
        request.setInstanceFollowRedirects(false);
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setRequestProperty("User-Agent", "omerta");
        request.setRequestProperty("Accept", ACCEPTED);
        if (!authorization.isEmpty()) {
            request.setRequestProperty("Authorization", authorization);
        }
        try {
            if (!form.isEmpty()) {
                request.setDoOutput(true);
                request.getOutputStream().write(form.getBytes(StandardCharsets.US_ASCII));
            }
            request.getResponseCode();
            hasAnswered = true;
            return request;
        } catch (IOException e) {
            throw unreachable(address, e);
        }
    }

    /** A name or port that has never answered is more likely wrong than busy. */
    private IOException unreachable(URI address, IOException cause) {
        if (cause.getCause() instanceof CertificateException refusal) {
            return new IOException(
                    "the certificate of " + address.getAuthority() + " is not trusted ("
                            + String.valueOf(refusal.getMessage()).replaceFirst(".*Exception: ", "") + "); "
                            + trust.remedy(),
                    cause);
        }
        String message = "cannot reach " + address.getAuthority() + " ("
                + (cause instanceof UnknownHostException ? "unknown host" : cause.getMessage())
                + "); check the name and the network (also HTTPS_PROXY), or add a saved image with \"omerta machine image add NAME --oci FILE\"";
        return !hasAnswered && (cause instanceof UnknownHostException || cause instanceof ConnectException)
                ? new IOException(message, cause)
                : new Retries.TransientException(message, -1, cause);
    }

    /** The registry's own words in parentheses, or an empty text. */
    private static String explanation(HttpURLConnection response) {
        try (InputStream in = response.getErrorStream()) {
            JsonNode json = Blob.JSON.readTree(in == null ? new byte[0] : in.readNBytes(1 << 16));
            String text = json.at("/errors/0/message")
                    .asText(json.path("details").asText())
                    .replaceAll("\\p{C}", " ");
            return text.isBlank() ? "" : " (\"" + text.substring(0, Math.min(text.length(), EXPLANATION_MAX)) + "\")";
        } catch (IOException notJson) {
            return "";
        }
    }

    /** Retry-After is a number of seconds or a date. Negative without it. */
    private static long waitSeconds(HttpURLConnection response) {
        long seconds = response.getHeaderFieldLong("Retry-After", -1);
        long millis = seconds < 0 ? response.getHeaderFieldDate("Retry-After", 0) : 0;
        return millis == 0 ? seconds : Math.max(0, (millis - System.currentTimeMillis()) / 1000 + 1);
    }

    private ResponseBody body(HttpURLConnection response, String what) throws IOException {
        int status = response.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK || status == HttpURLConnection.HTTP_PARTIAL) {
            return new ResponseBody(response);
        }
        long seconds = waitSeconds(response);
        String explanation = explanation(response);
        response.disconnect();
        String logIn = "\"docker login " + reference.registry() + "\"";
        String reason =
                switch (status) {
                    case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN -> "access to "
                            + reference.repository() + " is denied; check the name, or run " + logIn;
                    case HttpURLConnection.HTTP_NOT_FOUND -> reference.repository() + " has no "
                            + what.replaceFirst("s/", " ") + "; check the name and the tag";
                    case TOO_MANY_REQUESTS -> "its rate limit is reached; try again "
                            + (seconds > 0 ? "in " + seconds + " s" : "later") + ", or run " + logIn;
                    case HttpURLConnection
                            .HTTP_PROXY_AUTH -> "the proxy wants a login; set HTTPS_PROXY to http://USER:PASSWORD@HOST:PORT";
                    default -> "it cannot serve the request; try again later, and check that it is a container registry";
                };
        String message = reference.registry() + " answered HTTP " + status + explanation + ": " + reason;
        throw status / 100 == 5 || status == TOO_MANY_REQUESTS || status == HttpURLConnection.HTTP_CLIENT_TIMEOUT
                ? new Retries.TransientException(message, seconds, null)
                : new IOException(message);
    }
}
