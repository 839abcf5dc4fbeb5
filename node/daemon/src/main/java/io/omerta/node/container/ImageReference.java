package io.omerta.node.container;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An image in a registry, written as for {@code docker pull}.
 *
 * @param version a digest if the reference has one, otherwise a tag
 */
public record ImageReference(String registry, String repository, String version) {
    static final String DOCKER_HUB = "docker.io";

    /** Everybody can pull from these. */
    public static final List<String> OPEN_REGISTRIES = List.of(
            DOCKER_HUB, "ghcr.io", "quay.io", "gcr.io", "registry.k8s.io", "public.ecr.aws", "mcr.microsoft.com");

    private static final int LENGTH_MAX = 240;
    private static final String LABEL = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?";
    private static final String PORT = ":[0-9]{1,5}";
    private static final String HOST =
            "(?:localhost|\\[[0-9a-fA-F:]+]|" + LABEL + "(?:\\." + LABEL + ")+)(?:" + PORT + ")?|" + LABEL + PORT;
    private static final String COMPONENT = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
    private static final Pattern FORM = Pattern.compile("(?:(?<host>" + HOST + ")/)?(?<path>" + COMPONENT + "(?:/"
            + COMPONENT + ")*)(?::(?<tag>\\w[\\w.-]{0,127}))?(?:@(?<digest>" + DigestStream.DIGEST + "))?");

    /** A plain word is a stored image's name, so a typing error never reaches a registry. */
    public static boolean isMeant(String name) {
        return name.matches(".*[:/@].*");
    }

    public static boolean isValid(String text) {
        return text.length() <= LENGTH_MAX && FORM.matcher(text).matches();
    }

    /**
     * Parses a reference and fills in Docker's defaults.
     *
     * @throws IllegalArgumentException if the text is not a reference
     */
    public static ImageReference parse(String text) {
        Matcher form = FORM.matcher(text);
        if (text.length() > LENGTH_MAX || !form.matches()) {
            throw new IllegalArgumentException(
                    "a reference is [REGISTRY/]NAME[:TAG][@sha256:DIGEST], such as python:3-slim, with a lower-case name and up to "
                            + LENGTH_MAX + " characters; for a file, use \"omerta machine image add NAME --oci FILE\"");
        }
        String registry = canonical(Objects.requireNonNullElse(form.group("host"), DOCKER_HUB));
        String path = form.group("path");
        return new ImageReference(
                registry,
                registry.equals(DOCKER_HUB) && !path.contains("/") ? "library/" + path : path,
                Objects.requireNonNullElse(
                        form.group("digest"), Objects.requireNonNullElse(form.group("tag"), "latest")));
    }

    /** Whether everybody can pull the image. Any other than an open registry may be guarded by its network alone. */
    public boolean isPublic(boolean hasUsedLogin) {
        return !hasUsedLogin && OPEN_REGISTRIES.contains(registry);
    }

    static String canonical(String host) {
        return host.matches("(index|registry-1)\\.docker\\.io") ? DOCKER_HUB : host;
    }

    /** The repository's address in the API. Only a registry on this computer is reached without TLS. */
    URI address() {
        String host = registry.equals(DOCKER_HUB) ? "registry-1.docker.io" : registry;
        return URI.create((isLoopback(host) ? "http://" : "https://") + host + "/v2/" + repository + "/");
    }

    static boolean isLoopback(String authority) {
        return authority.matches("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(" + PORT + ")?");
    }
}
