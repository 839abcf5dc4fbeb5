package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.Commands;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.maintenance.NodeExamination;
import io.omerta.node.monitoring.MarketStatus;
import io.omerta.node.monitoring.NodeHttp;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.GracePeriod;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node on loopback says about its connections. */
class ConnectivityIT {
    @TempDir
    private Path temporary;

    private static JsonNode invite(RunningNode node, String address) {
        return new NodeAdmin(node)
                .answer(Commands.read(JsonNodeFactory.instance
                        .objectNode()
                        .put("command", "invite")
                        .put("address", address)));
    }

    @Test
    @Timeout(400)
    void aBusyTcpPortASilentAddressAndALocalInviteAreExplained() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        NodeFolder folder = new NodeFolder(temporary.resolve("node"));
        folder.createNetwork(null, 1_000_000, GracePeriod.DEFAULT);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        EventLog log = new EventLog(
                new PrintStream(output, true, StandardCharsets.UTF_8),
                ConfigKey.LogLevel.INFO,
                ConfigKey.LogFormat.TEXT);
        try (ServerSocket busy = new ServerSocket(0, 1, loopback);
                ServerSocket other = new ServerSocket(0, 8, loopback);
                DatagramSocket silent = new DatagramSocket(other.getLocalPort(), loopback)) {
            Files.writeString(
                    folder.config(),
                    "listen: {address: 127.0.0.1, port: " + busy.getLocalPort() + "}\nadmin: {http: 'off'}\n");
            try (RunningNode node = RunningNode.start(
                    new RunningNode.Start(folder, NodeConfig.read(folder.config()), null, HostClock.system(), log))) {
                String status = new NodeAdmin(node).status().path("connection").toString();
                assertTrue(
                        status.contains("no member has reached")
                                && status.contains("cannot listen on TCP port " + node.port()),
                        status);
                for (String wrong :
                        List.of("http://bob/", "0.0.0.0", "127.0.0.1:" + node.port(), "localhost:" + node.port())) {
                    assertThrows(
                            NodeRefusedException.class,
                            () -> node.connectivity().connect(wrong),
                            wrong);
                }
                assertFalse(Files.readString(folder.config()).contains("bootstrap"));
                assertTrue(invite(node, "").path("warning").asText().contains("--open-port"));
                for (String wrong : List.of("0.0.0.0", "0.0.0.0:9999", "[::]:9999", "224.0.0.1")) {
                    assertThrows(NodeRefusedException.class, () -> invite(node, wrong), wrong);
                }

                String address = "127.0.0.1:" + silent.getLocalPort();
                assertFalse(
                        node.connectivity().connect(address).path("connected").asBoolean());
                while (!output.toString(StandardCharsets.UTF_8).contains("Something accepts TCP there")) {
                    Thread.sleep(100);
                }
                assertTrue(NodeExamination.connections(folder).stream()
                        .anyMatch(finding ->
                                finding.isProblem() && finding.detail().contains(address + " for ")));
                assertTrue(NodeHttp.page(node, new NodeAdmin(node), new MarketStatus(node))
                        .contains(address + " for "));
            }
            assertTrue(
                    NodeExamination.connections(folder).get(0).detail().contains("stopped; it will call 127.0.0.1:"));
        }
    }
}
