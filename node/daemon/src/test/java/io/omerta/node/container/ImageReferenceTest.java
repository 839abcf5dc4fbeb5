package io.omerta.node.container;

import static io.omerta.node.container.TestImage.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only parses; nothing is contacted. */
class ImageReferenceTest {
    @ParameterizedTest
    @CsvSource({
        "python:3-slim, https://registry-1.docker.io/v2/library/python/, 3-slim",
        "index.docker.io/a.b:5000, https://registry-1.docker.io/v2/library/a.b/, 5000",
        "team/app, https://registry-1.docker.io/v2/team/app/, latest",
        "localhost/app, http://localhost/v2/app/, latest",
        "[::1]:5000/app, http://[::1]:5000/v2/app/, latest",
        "127.0.0.1.example:5000/a/b__c:V1, https://127.0.0.1.example:5000/v2/a/b__c/, V1"
    })
    void referencesHaveDockersDefaults(String written, URI address, String version) {
        assertEquals(address, ImageReference.parse(written).address());
        assertEquals(version, ImageReference.parse(written).version());
    }

    @ParameterizedTest
    @CsvSource({
        "python, true",
        "ghcr.io/a/b, true",
        "localhost:5000/a, false",
        "registry.example.com/a, false",
        "ghcr.io.example/a, false"
    })
    void anImageIsPublicOnlyInAnOpenRegistryAndWithoutALogin(String written, boolean isOpen) {
        assertEquals(isOpen, ImageReference.parse(written).isPublic(false));
        assertEquals(false, ImageReference.parse(written).isPublic(true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "Python:3", "a:", "a@sha256:12", "../a", "./a.tar", "/a", "a//b", "a/../b", "a+b:1", "a:1 "})
    void otherTextsAreRefused(String written) {
        assertThrows(IllegalArgumentException.class, () -> ImageReference.parse(written));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost/a", "file:///a"})
    void aSecureRegistryCannotRedirectToAnInsecureAddress(String location) {
        assertRefused("only HTTPS", () -> Registry.next(URI.create("https://localhost/"), location));
    }
}
