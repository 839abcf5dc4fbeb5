package io.omerta.scenarios.load;

import io.omerta.scenarios.load.challenge.ChallengeLoader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Challenges for the tests of protocol v2: its own forms of those whose built-in name runs v3, and the other built-in ones. */
public final class V2Challenges {
    private V2Challenges() {}

    public static List<String> names() {
        return ChallengeLoader.shippedNames().stream()
                .filter(name -> load(name).challenge().protocolVersion() == 2)
                .toList();
    }

    public static ChallengeLoader.Loaded load(String name) {
        return text(name)
                .map(text -> ChallengeLoader.loadText(name + ".yaml", text, 2))
                .orElseGet(() -> ChallengeLoader.load(name));
    }

    public static Optional<String> text(String name) {
        try (InputStream in = V2Challenges.class.getResourceAsStream("v2-challenges/" + name + ".yaml")) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
