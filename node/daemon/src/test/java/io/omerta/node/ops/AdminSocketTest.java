package io.omerta.node.ops;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminSocketTest {
    @TempDir
    Path folder;

    @Test
    void aSocketMayLieDeeperThanTheSystemCanName() throws Exception {
        Path deep = folder.resolve("a".repeat(90))
                .resolve("b".repeat(90))
                .resolve("admin")
                .resolve("socket");
        JsonMapper json = new JsonMapper();
        try (AdminSocket socket = AdminSocket.open(deep, request -> request)) {
            assertEquals(
                    "{\"command\":\"x\"}",
                    AdminSocket.ask(deep, json.readTree("{\"command\":\"x\"}")).toString());
        }
    }
}
