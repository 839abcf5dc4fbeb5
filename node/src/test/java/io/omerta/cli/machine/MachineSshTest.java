package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MachineSshTest {
    @Test
    void theProxyCommandDoesNotDependOnTheLoginShell() {
        ProcessBuilder ssh = new MachineSsh(Path.of("socket"), "a", "key").process(false, List.of());
        assertEquals("/bin/sh", ssh.environment().get("SHELL"));
    }
}
