package io.omerta.node.container;

import static io.omerta.node.container.TestImage.assertRefused;
import static io.omerta.node.container.TestImage.tar;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.ImagePull;
import io.omerta.node.machine.ImageQuota;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryIT {
    private static final String AUTH = Base64.getEncoder().encodeToString(TestImage.bytes("ann:p:w"));

    private final TestImage image = new TestImage(Map.of(), "", tar("a=first"), tar("b=2"));
    private final MockRegistry registry = new MockRegistry(image);

    @TempDir
    private Path folder;

    private Registry client;

    RegistryIT() throws IOException {}

    @AfterEach
    void close() {
        registry.close();
    }

    private Registry.Pinned resolve(String version) throws IOException {
        client = new Registry(
                ImageReference.parse(registry.host() + "/team/app" + version),
                Map.of("DOCKER_CONFIG", folder.toString(), "PATH", folder.toString()),
                new LayerCache(Files.createTempDirectory(folder, "layers"), line -> {}),
                line -> {});
        return client.resolve(Architecture.AMD64);
    }

    private String pull(String version) throws IOException {
        return TestImage.files(resolve(version).image());
    }

    @Test
    void aConfinedPullVisitsNoPrivateHostThatIsNotListed() throws IOException {
        ContainerImage pinned = resolve(":1").image();
        registry.storageAuthorizations.clear();

        client.confine(List.of());
        String refusal =
                assertThrows(IOException.class, () -> TestImage.files(pinned)).getMessage();

        assertTrue(refusal.contains(registry.storageHost() + ", which is not public"), refusal);
        assertEquals(List.of(), registry.storageAuthorizations);
        client.confine(List.of(registry.storageHost()));
        assertEquals("a=first b=2", TestImage.files(pinned));
    }

    @Test
    void aProgramsPullThatIsRefusedLeavesNoLayer() throws IOException {
        ImageStore store = new ImageStore(folder.resolve("images"));
        ImagePull pull =
                new ImagePull(new ImageQuota(store, 1_000), true, false, List.of(registry.storageHost()), line -> {});

        String refusal = assertThrows(IOException.class, () -> pull.pull(registry.host() + "/team/app:1", "amd64"))
                .getMessage();

        assertTrue(refusal.contains("renting.image_quota"), refusal);
        assertEquals(1_000, pull.quota().leftBytes());
    }

    @Test
    void unpackingEndsAtItsLimit() throws IOException {
        ContainerImage pinned = resolve(":1").image();
        pinned.limit(1 << 20, 5, "five bytes");

        assertEquals(
                "layer 2 of 2: it unpacks to more than five bytes",
                assertThrows(IOException.class, () -> TestImage.files(pinned)).getMessage());
    }

    @Test
    void tokensAreRenewedAndNotSentToStorage() throws IOException {
        Registry.Pinned pinned = resolve(":1");
        assertEquals("a=first b=2", TestImage.files(pinned.image()));
        assertEquals(
                registry.host() + "/team/app@" + TestImage.digest(image.index("linux/arm64", "linux/amd64")),
                pinned.source());
        assertEquals(List.of("", "", ""), registry.storageAuthorizations);
        assertFalse(client.hasUsedLogin());
    }

    @ParameterizedTest
    @ValueSource(strings = {"auths", "basic", "credHelpers", "credsStore", "identitytoken"})
    void aPrivateImageNeedsTheStoredLogin(String kind) throws IOException {
        registry.basic = kind.equals("basic");
        registry.login = kind.equals("identitytoken") ? "refresh_token=r1" : "Basic " + AUTH;
        Path file = Files.write(
                folder.resolve("config.json"),
                TestImage.json(Map.of("auths", Map.of("localhost:1", Map.of("auth", AUTH)))));
        assertRefused("docker login " + registry.host(), () -> resolve(":1"));

        Path helper = Files.writeString(
                folder.resolve("docker-credential-test"),
                "#!/bin/sh\nread host; [ $1$host = get" + registry.host()
                        + " ] && echo '{\"Username\": \"ann\", \"Secret\": \"p:w\"}'\n");
        assertTrue(helper.toFile().setExecutable(true));
        Object config = switch (kind) {
            case "credHelpers" -> Map.of(kind, Map.of(registry.host(), "test"));
            case "credsStore" -> Map.of(kind, "test");
            case "identitytoken" -> Map.of("auths", Map.of(registry.host(), Map.of(kind, "r1")));
            default -> Map.of("auths", Map.of("http://" + registry.host() + "/v1/", Map.of("auth", AUTH)));
        };
        Files.write(file, TestImage.json(config));
        assertEquals("a=first b=2", pull(":1"));
        assertTrue(client.hasUsedLogin());
    }

    @Test
    void everyChangedBlobIsNoticed() throws IOException {
        for (byte[] blob : image.blobs.values()) {
            blob[blob.length - 1] ^= 1;
            assertRefused("wrong digest", () -> pull(":ignored@" + image.manifest.get("digest")));
            blob[blob.length - 1] ^= 1;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, has no manifest 2",
        "403, is denied",
        "429, rate limit is reached; try again in 90 s",
        "503, HTTP 503"
    })
    void aRefusalNamesItsCause(int status, String reason) {
        registry.failure = status;
        assertRefused(reason, () -> resolve(":2"));
    }

    @Test
    void aStorageServerThatAsksForALoginGetsNone() throws IOException {
        registry.basic = true;
        registry.login = "Basic " + AUTH;
        registry.storageAsks = true;
        Files.write(
                folder.resolve("config.json"),
                TestImage.json(Map.of("auths", Map.of(registry.host(), Map.of("auth", AUTH)))));
        assertEquals("a=first b=2", pull(":1"));
        assertEquals(Set.of("", "Bearer guest"), Set.copyOf(registry.storageAuthorizations));
    }

    @Test
    @Timeout(20)
    void aRedirectLoopEnds() {
        registry.redirect = "http://" + registry.host() + "/v2/team/app/manifests/1";
        assertRefused("redirects more than", () -> resolve(":1"));
    }

    @Test
    void anOversizedManifestIsRefused() {
        image.blobs.put("large", new byte[Blob.JSON_BYTES_MAX + 1]);
        assertRefused("larger than its limit", () -> resolve(":large"));
    }
}
