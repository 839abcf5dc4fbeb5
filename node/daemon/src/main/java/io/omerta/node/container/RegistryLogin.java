package io.omerta.node.container;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Finds the credentials that {@code docker login} or {@code podman login} stored. */
public final class RegistryLogin {
    /** The user name with which credential helpers mark an OAuth refresh token. */
    static final String TOKEN = "<token>";

    private static final long HELPER_SECONDS = 60;

    private final Map<String, String> environment;

    record Credentials(String user, String secret) {
        String basic() {
            return "Basic "
                    + Base64.getEncoder().encodeToString((user + ":" + secret).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String toString() {
            return user;
        }
    }

    /** @param environment the variables that locate configuration files and credential helpers */
    public RegistryLogin(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    private Optional<Path> file(String variable, String below) {
        return Optional.ofNullable(environment.get(variable))
                .filter(value -> !value.isEmpty())
                .map(value -> Path.of(value, below));
    }

    Optional<Credentials> find(String registry) throws IOException {
        List<Path> files = new ArrayList<>();
        file("REGISTRY_AUTH_FILE", "")
                .or(() -> file("XDG_RUNTIME_DIR", "containers/auth.json"))
                .ifPresent(files::add);
        file("XDG_CONFIG_HOME", "containers/auth.json")
                .or(() -> file("HOME", ".config/containers/auth.json"))
                .ifPresent(files::add);
        file("DOCKER_CONFIG", "config.json")
                .or(() -> file("HOME", ".docker/config.json"))
                .ifPresent(files::add);
        for (Path file : files) {
            try {
                Optional<Credentials> found =
                        Files.exists(file) ? find(Blob.JSON.readTree(file.toFile()), registry) : Optional.empty();
                if (found.isPresent()) {
                    return found;
                }
            } catch (JsonProcessingException | IllegalArgumentException e) {
                // Without the cause, whose message may quote a secret.
                throw new IOException(
                        "the credentials of " + file + " are malformed; run \"docker login " + registry + "\"");
            }
        }
        return Optional.empty();
    }

    private Optional<Credentials> find(JsonNode config, String registry) throws IOException {
        String helper = entry(config.path("credHelpers"), registry)
                .asText(config.path("credsStore").asText(""));
        if (!helper.isEmpty()) {
            return ask(
                    "docker-credential-" + helper,
                    registry.equals(ImageReference.DOCKER_HUB) ? "https://index.docker.io/v1/" : registry);
        }
        JsonNode entry = entry(config.path("auths"), registry);
        String token = entry.path("identitytoken").asText("");
        if (!token.isEmpty()) {
            return Optional.of(new Credentials(TOKEN, token));
        }
        String[] pair = new String(Base64.getDecoder().decode(entry.path("auth").asText("")), StandardCharsets.UTF_8)
                .split(":", 2);
        return pair.length == 2 ? Optional.of(new Credentials(pair[0], pair[1])) : Optional.empty();
    }

    /** Keys are host names or URLs. */
    private static JsonNode entry(JsonNode table, String registry) {
        return table.propertyStream()
                .filter(entry -> ImageReference.canonical(entry.getKey().replaceAll("^https?://|/(v[12]/?)?$", ""))
                        .equals(registry))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Blob.JSON.missingNode());
    }

    /** A helper that is missing or fails has no credentials, and public images need none. */
    private Optional<Credentials> ask(String helper, String server) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "printf %s \"$1\" | \"$0\" get", helper, server)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            if (!process.waitFor(HELPER_SECONDS, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroy);
                throw new IOException(helper + " did not answer within " + HELPER_SECONDS + " s");
            }
            if (process.exitValue() != 0) {
                return Optional.empty();
            }
            JsonNode answer = Blob.JSON.readTree(process.getInputStream());
            return Optional.of(new Credentials(
                            answer.path("Username").asText(),
                            answer.path("Secret").asText()))
                    .filter(found -> !found.secret().isEmpty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
