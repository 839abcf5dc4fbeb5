package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A provider whose bubblewrap cannot create namespaces, as on Ubuntu 24.04. */
class UnconfinedProviderIT {
    @TempDir
    Path folder;

    @Test
    void aNodeRefusesUnlessItsOwnerAllowsIt() throws Exception {
        Guests.qemu();
        assertTrue(Files.writeString(folder.resolve("bwrap"), "#!/bin/sh\nexit 1\n")
                .toFile()
                .setExecutable(true));
        List<String> start = new ArrayList<>(List.of("env", "PATH=" + folder + ":" + System.getenv("PATH")));
        start.addAll(LocalNetwork.java(
                "-cp",
                System.getProperty("java.class.path"),
                LocalNetwork.class.getName(),
                folder.resolve("ann").toString()));
        try (LocalNetwork network = new LocalNetwork(folder)) {
            network.found("ann");
            assertFalse(Files.exists(folder.resolve("ann/confinement")), "like a folder of release 0.3");
            network.configure("ann", "{kind: qemu}");
            Process refused = new ProcessBuilder(start)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .start();
            String said = new String(refused.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertNotEquals(0, refused.waitFor());
            assertTrue(said.contains("machines.allow_unconfined"), said);

            network.configure("ann", "{kind: qemu, allow_unconfined: true}");
            network.spawn("ann", start);
            assertTrue(network.warnings("ann").contains("not confined"));
            assertTrue(network.warnings("ann").contains("bwrap-userns-restrict"));
        }
    }
}
