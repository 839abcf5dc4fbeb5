package io.omerta.node.container;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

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

    private final ImageReference reference;
    private final RegistryLogin login;
    private String authorization = "";

    /**
     * An image whose layers are downloaded when it is flattened.
     *
     * @param source a reference with the digest, which always means this image
     */
    public record Pinned(String source, ContainerImage image) {}

    public Registry(ImageReference reference, RegistryLogin login) {
        this.reference = reference;
        this.login = login;
    }

    /** Resolves the tag once. Everything else is requested by digest and verified. */
    public Pinned resolve(Architecture architecture) throws IOException {
        String version = reference.version();
        Blob.Store manifests = name -> get("manifests/" + name);
        Blob.Document top = new Blob(
                        "the registry's manifest",
                        version.contains(":") ? version : "",
                        -1,
                        () -> manifests.open(version))
                .read();
        return new Pinned(
                reference.registry() + "/" + reference.repository() + "@" + top.digest(),
                ContainerImage.of(top.json(), manifests, digest -> get("blobs/" + digest), architecture));
    }

    private InputStream get(String path) throws IOException {
        URI address = reference.address().resolve(path);
        HttpURLConnection response = follow(address, authorization);
        // Tokens expire during long pulls, so any request may be challenged. Only the registry itself may ask for a
        // login.
        if (response.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            String challenge = Objects.toString(response.getHeaderField("WWW-Authenticate"), "");
            URI challenger = URI.create(response.getURL().toString());
            response.disconnect();
            if (isSameOrigin(challenger, address)) {
                authorization = answer(challenge, login.find(reference.registry()));
                response = follow(address, authorization);
            } else {
                response = follow(challenger, answer(challenge, Optional.empty()));
            }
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
                                next(reference.address(), realm),
                                "",
                                query + "&client_id=omerta&grant_type=refresh_token&refresh_token="
                                        + encoded(credentials.get().secret()))
                        : follow(next(reference.address(), realm + (realm.contains("?") ? "&" : "?") + query), basic);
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
    private static HttpURLConnection follow(URI first, String authorization) throws IOException {
        URI address = first;
        for (int i = 0; i <= REDIRECTS_MAX; i++) {
            HttpURLConnection response = send(address, isSameOrigin(first, address) ? authorization : "", "");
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
    private static HttpURLConnection send(URI address, String authorization, String form) throws IOException {
        HttpURLConnection request = (HttpURLConnection) address.toURL().openConnection();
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
            return request;
        } catch (IOException e) {
            throw new IOException(
                    "cannot reach " + address.getAuthority() + " ("
                            + (e instanceof UnknownHostException ? "unknown host" : e.getMessage())
                            + "); check the name and the network, or add a saved image with \"omerta machine image add NAME --oci FILE\"",
                    e);
        }
    }

    private InputStream body(HttpURLConnection response, String what) throws IOException {
        int status = response.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            return response.getInputStream();
        }
        int seconds = response.getHeaderFieldInt("Retry-After", 0);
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
                    default -> "try again later, and check that it is a container registry";
                };
        throw new IOException(reference.registry() + " answered HTTP " + status + ": " + reason);
    }
}
