package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.maintenance.NodeExamination;
import io.omerta.node.ops.EventLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Folders of nodes that earlier programs have written. */
public final class StoredFolders {

    private StoredFolders() {}

    /** @param name of the folder of resources that has them, with a page about them */
    public static void unpack(String name, Path to) throws IOException {
        InputStream packed = Objects.requireNonNull(
                StoredFolders.class.getResourceAsStream("/io/omerta/node/" + name + "/folders.zip"));
        try (ZipInputStream zip = new ZipInputStream(packed)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = to.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.write(file, zip.readAllBytes());
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    static RunningNode start(NodeFolder folder) {
        NodeConfig config = NodeConfig.read(folder.config())
                .with(ConfigKey.LISTEN_ADDRESS, InetAddress.getLoopbackAddress())
                .with(ConfigKey.LISTEN_PORT, 0)
                .with(ConfigKey.RECORDING, false)
                .with(ConfigKey.HTTP, Optional.empty());
        EventLog log = new EventLog(
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                LogLevel.ERROR,
                LogFormat.TEXT);
        return RunningNode.start(new RunningNode.Start(folder, config, null, HostClock.system(), log));
    }

    /** At the time when the folder was copied, so that its open sessions go on. */
    static RunningNode resume(NodeFolder folder, HostClock clock) {
        NodeConfig config = NodeConfig.read(folder.config())
                .with(ConfigKey.LISTEN_PORT, 0)
                .with(ConfigKey.MACHINES, ConfigKey.MachineKind.PROCESS);
        return RunningNode.start(new RunningNode.Start(
                folder,
                config,
                null,
                clock,
                new EventLog(System.err, ConfigKey.LogLevel.ERROR, ConfigKey.LogFormat.TEXT)));
    }

    /** Later releases may add fields. */
    static void assertHas(JsonNode stored, JsonNode today, String place) {
        if (stored.isObject()) {
            stored.properties()
                    .forEach(field ->
                            assertHas(field.getValue(), today.path(field.getKey()), place + "/" + field.getKey()));
        } else if (stored.isArray()) {
            assertEquals(stored.size(), today.size(), place);
            for (int i = 0; i < stored.size(); i++) {
                assertHas(stored.get(i), today.get(i), place + "/" + i);
            }
        } else {
            assertEquals(stored.asText(), today.asText(), place);
        }
    }

    /** As {@code doctor --recompute} does. */
    static void assertRecomputes(NodeFolder folder) {
        List<NodeExamination.Finding> findings = NodeExamination.of(folder, null, step -> {});
        assertTrue(
                findings.contains(new NodeExamination.Finding("ledger", NodeExamination.Verdict.USED, "")),
                findings::toString);
    }
}
