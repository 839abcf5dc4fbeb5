package io.omerta.node.container;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.http.Http;
import io.omerta.http.HttpException;
import io.omerta.http.Request;
import io.omerta.http.Response;
import io.omerta.http.Retries;
import io.omerta.node.egress.Addressing;
import io.omerta.node.platform.Architecture;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
    private static final int OK = 200;
    private static final int PARTIAL_CONTENT = 206;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int TOO_MANY_REQUESTS = 429;

    private final ImageReference reference;
    private final Http http;
    private final LayerCache cache;
    private final Consumer<String> say;
    private final Retries.Pause pause;
    private RegistryLogin login;
    private URI repository;
    private Predicate<URI> mayVisit = any -> true;
    private String authorization = "";
    private volatile boolean hasUsedLogin;

    /**
     * An image whose layers are downloaded when it is flattened.
     *
     * @param source a reference with the digest, which always means this image
     */
    public record Pinned(String source, ContainerImage image) {}

    /**
     * @param environment the variables that locate logins, certificates and proxies
     * @param say gets a line for each retry
     */
    public Registry(ImageReference reference, Map<String, String> environment, LayerCache cache, Consumer<String> say) {
        this(reference, environment, cache, say, Thread::sleep);
    }

    Registry(
            ImageReference reference,
            Map<String, String> environment,
            LayerCache cache,
            Consumer<String> say,
            Retries.Pause pause) {
        this.reference = reference;
        this.login = new RegistryLogin(environment);
        this.http = new Http(environment::get, caFolders(reference.registry(), environment), () -> false);
        this.cache = cache;
        this.say = say;
        this.pause = pause;
        this.repository = reference.address();
    }

    /** From now on it uses none of the user's logins, and visits only public addresses, the registry and those that are listed. */
    public void confine(List<String> listed) {
        login = new RegistryLogin(Map.of());
        mayVisit = address -> Objects.equals(address.getAuthority(), repository.getAuthority())
                || listed.contains(address.getAuthority())
                || isPublic(address.getHost());
    }

    private static boolean isPublic(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).allMatch(Addressing::isPublic);
        } catch (UnknownHostException e) {
            return true; // only a proxy can reach it
        }
    }

    /** Where Podman and Docker keep the CAs of a registry. */
    private static List<Path> caFolders(String registry, Map<String, String> environment) {
        String home = environment.getOrDefault("HOME", "/nonexistent");
        return Stream.of(home + "/.config/containers", home + "/.docker", "/etc/containers", "/etc/docker")
                .map(folder -> Path.of(folder, "certs.d", registry))
                .toList();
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
                    offset -> get("blobs/" + digest, offset),
                    new Retries(say, pause));
        }
    }

    /** Resolves the tag once. Everything else is requested by digest and verified. */
    public Pinned resolve(Architecture architecture) throws IOException {
        String version = reference.version();
        if (repository.getScheme().equals("http") && wantsTls()) {
            repository = URI.create(repository.toString().replaceFirst("http", "https"));
        }
        Blob.Store manifests = name -> new Retries(say, pause).run(() -> {
            try (InputStream body = get("manifests/" + name, 0).body()) {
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

    /** Whether anything so far was requested with the user's login, so that the image may be private. */
    public boolean hasUsedLogin() {
        return hasUsedLogin;
    }

    /** A TLS server answers plain HTTP with status 400, with an alert or not at all. */
    private boolean wantsTls() {
        try (Response response = http.send(Request.get(repository.resolve("/v2/")))) {
            return response.status() == BAD_REQUEST;
        } catch (IOException e) {
            return true;
        }
    }

    private Response get(String path, long offset) throws IOException {
        try {
            return authorized(path, offset);
        } catch (HttpException e) {
            throw e.kind() == HttpException.Kind.UNREACHABLE
                    ? e.or("add a saved image with \"omerta machine image add NAME --oci FILE\"")
                    : e;
        }
    }

    private Response authorized(String path, long offset) throws IOException {
        Request request = request(repository.resolve(path), authorization, offset);
        Response response = follow(request);
        // Tokens expire during long pulls, so any request may be challenged. Only the registry itself may ask for a
        // login.
        if (response.status() == UNAUTHORIZED) {
            String challenge = response.header("WWW-Authenticate");
            if (request.hasOriginOf(response.address())) {
                Optional<RegistryLogin.Credentials> credentials = login.find(reference.registry());
                hasUsedLogin |= credentials.isPresent();
                authorization = answer(challenge, credentials);
                response =
                        follow(request(request.address(), authorization, offset).hiding(secret(credentials)));
            } else {
                response = follow(request(response.address(), answer(challenge, Optional.empty()), offset));
            }
        }
        if (offset > 0 && response.status() == RANGE_NOT_SATISFIABLE) {
            return authorized(path, 0);
        }
        return successful(response, path);
    }

    private static String secret(Optional<RegistryLogin.Credentials> credentials) {
        return credentials.map(RegistryLogin.Credentials::secret).orElse("");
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
        String secret = secret(credentials);
        Response response = credentials.isPresent() && credentials.get().user().equals(RegistryLogin.TOKEN)
                ? http.send(Request.post(
                                hop(repository, realm),
                                "application/x-www-form-urlencoded",
                                query + "&client_id=omerta&grant_type=refresh_token&refresh_token=" + encoded(secret))
                        .hiding(secret)
                        .hiding(encoded(secret)))
                : follow(request(hop(repository, realm + (realm.contains("?") ? "&" : "?") + query), basic, 0)
                        .hiding(secret));
        JsonNode json = new Blob(
                        "the token service's response",
                        "",
                        -1,
                        () -> successful(response, "token service").body())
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

    private static Request request(URI address, String authorization, long offset) {
        return Request.get(address)
                .with("Accept", ACCEPTED)
                .with("Authorization", authorization)
                .with("Range", offset > 0 ? "bytes=" + offset + "-" : "");
    }

    private Response follow(Request request) throws IOException {
        return http.follow(request, this::hop);
    }

    private URI hop(URI from, String location) throws IOException {
        URI to = next(from, location);
        if (!mayVisit.test(to)) {
            throw new IOException(reference.registry() + " refers to " + to.getHost()
                    + (to.getPort() < 0 ? "" : ":" + to.getPort())
                    + ", which is not public; the node's owner can add that to renting.registries");
        }
        return to;
    }

    /** Resolves an address that a server names. It may get a login, so plain HTTP has to stay on loopback. */
    static URI next(URI from, String location) throws IOException {
        URI to = Http.next(from, location);
        if (to.getScheme().equals("http") && !ImageReference.isLoopback(to.getHost())) {
            throw Http.notHttps(from, to);
        }
        return to;
    }

    private Response successful(Response response, String what) throws IOException {
        if (response.status() == OK || response.status() == PARTIAL_CONTENT) {
            return response;
        }
        response.close();
        String logIn = "\"docker login " + reference.registry() + "\"";
        throw response.refusal(
                switch (response.status()) {
                    case UNAUTHORIZED, FORBIDDEN ->
                        "access to " + reference.repository() + " is denied; check the name, or run " + logIn;
                    case NOT_FOUND ->
                        reference.repository() + " has no " + what.replaceFirst("s/", " ")
                                + "; check the name and the tag";
                    case TOO_MANY_REQUESTS -> "its rate limit is reached; " + response.tryAgain() + ", or run " + logIn;
                    default ->
                        response.tryAgain() + ", and check that " + reference.registry() + " is a container registry";
                });
    }
}
