package io.omerta.node.container;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryLoginTest {
    @ParameterizedTest
    @CsvSource({"HOME, .config/containers", "XDG_CONFIG_HOME, containers", "XDG_RUNTIME_DIR, containers"})
    void podmansLoginIsFoundOnEachPlatform(String variable, String below, @TempDir Path folder) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve(below)).resolve("auth.json"),
                "{\"auths\": {\"registry.example\": {\"auth\": \"YTpi\"}}}");
        assertEquals(
                Optional.of(new RegistryLogin.Credentials("a", "b")),
                new RegistryLogin(Map.of(variable, folder.toString())).find("registry.example"));
    }
}
