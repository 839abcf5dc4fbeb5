package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineSshTest {
    @Test
    void theProxyCommandDoesNotDependOnTheLoginShell() {
        ProcessBuilder ssh = new MachineSsh(Path.of("socket"), "a", "key").process(false, List.of());
        assertEquals("/bin/sh", ssh.environment().get("SHELL"));
    }
}
