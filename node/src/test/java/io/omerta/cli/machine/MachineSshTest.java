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

    @Test
    void aBrokenConnectionIsPutDownToTheEndOfItsOwnMachineAlone() throws IOException {
        JsonNode machines = new JsonMapper()
                .readTree(
                        """
                [{"id": "a", "state": "over", "problem": "the provider has ended the session"},
                 {"id": "b", "state": "running", "problem": ""},
                 {"id": "c", "state": "over", "problem": ""}]
                """);
        assertEquals(
                Optional.of("the VM a is gone: the provider has ended the session"), MachineSsh.ending(machines, "a"));
        assertEquals(Optional.empty(), MachineSsh.ending(machines, "b"));
        assertEquals(
                Optional.of("the VM c is gone: its --time is over, or it was released"),
                MachineSsh.ending(machines, "c"));
    }
}
