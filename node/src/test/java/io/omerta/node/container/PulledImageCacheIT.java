package io.omerta.node.container;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PulledImageCacheIT {
    /** Only a new process can be given the variable that locates a login. */
    @ParameterizedTest
    @CsvSource({"false, false, false", "true, false, false", "true, true, true"})
    void providersMayKeepAnImageOfAPrivateRegistryOnlyOnRequest(
            boolean needsLogin, boolean asksForCache, boolean isKept, @TempDir Path folder) throws Exception {
        NodeFolder node = new NodeFolder(folder.resolve("node"));
        String data = "--data=" + node.root();
        assertEquals(0, Omerta.run(Transcript.ofFiles().terminal(), "node", "create", data));
        Guests.copyImage(node.images());
        try (MockRegistry registry = new MockRegistry(new TestImage(Map.of(), "", TestImage.tar("a=1")))) {
            if (needsLogin) {
                String auth = Base64.getEncoder().encodeToString("ann:pw".getBytes(StandardCharsets.UTF_8));
                registry.login = "Basic " + auth;
                Files.write(
                        folder.resolve("config.json"),
                        TestImage.json(Map.of("auths", Map.of(registry.host(), Map.of("auth", auth)))));
            }
            String name = registry.host() + "/team/app:1";
            ProcessBuilder pull = new ProcessBuilder(
                    System.getProperty("java.home") + "/bin/java",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Omerta.class.getName(),
                    "machine",
                    "image",
                    "pull",
                    name,
                    data);
            if (asksForCache) {
                pull.command().add("--cache");
            }
            pull.environment().keySet().retainAll(Set.of("PATH"));
            pull.environment().put("DOCKER_CONFIG", folder.toString());
            Process process = pull.redirectErrorStream(true).start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), said);

            ImageStore store = new ImageStore(node.images());
            Image image = store.find(name).orElseThrow();
            assertEquals(
                    isKept,
                    store.cachedParts(name, image)
                            .contains(image.part(Image.Role.ROOT).orElseThrow().hash()));
        }
    }
}
