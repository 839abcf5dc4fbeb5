package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScopesTest {
    private static final List<String> COMMAND = List.of("qemu");
    private static final MachineSize SIZE = new MachineSize(2, 1L << 30);

    @TempDir
    private Path folder;

    /** Scopes of a systemd-run that says what it is asked for, and whose control groups hold these lines. */
    static Scopes holding(Path folder, String... readBack) throws IOException {
        Files.write(folder.resolve("limits"), List.of(readBack));
        Path script = Files.writeString(
                folder.resolve("systemd-run"),
                """
                case $* in *--unit=omerta-trial-*) exec cat "${0%/*}/limits" ;; esac
                while [ "$1" != -- ]; do printf '%s ' "$1"; shift; done
                echo
                shift
                exec "$@"
                """);
        return Scopes.tried(List.of("/bin/sh", script.toString()));
    }

    @Test
    void onlyLimitsThatHoldAreNamed() throws IOException {
        assertEquals(
                "a scope of systemd limits each VM's memory, processors and tasks",
                holding(folder, "memory.max:384827392", "cpu.max:100000 100000", "pids.max:97")
                        .description());
        assertTrue(holding(folder, "memory.max:384827392", "cpu.max:max 100000", "pids.max:97")
                .description()
                .startsWith("a scope of systemd limits each VM's memory and tasks, but not its processors: "));
    }

    @Test
    void aScopeThatLimitsNothingIsNotUsed() throws IOException {
        Scopes scopes = holding(folder);

        assertEquals(COMMAND, scopes.around("unit", SIZE, COMMAND));
        assertTrue(scopes.description().endsWith("they need version 2 of control groups"), scopes.description());
    }

    @Test
    void aUserWhoGetsNoScopeIsToldHowToGetOneAndHasMachinesAllTheSame() {
        Scopes scopes = Scopes.tried(List.of("false"));

        assertEquals(COMMAND, scopes.around("unit", SIZE, COMMAND));
        assertTrue(scopes.description().contains("loginctl enable-linger"), scopes.description());
    }
}
