package io.omerta.node.machine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.ops.ShortPath;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Asks the program behind a machine, by its own protocol (QMP). */
final class Qmp {
    private static final JsonMapper JSON = new JsonMapper();

    private Qmp() {}

    /** Lets the machine stand still, or run again; the same again changes nothing. */
    static void pause(Path socket, boolean paused) throws IOException {
        JsonNode unused = ask(socket, paused ? "stop" : "cont", JSON.createObjectNode());
    }

    /** Begins to send the VM's state to a Unix socket. It runs on meanwhile, so a VM that reads the state runs at once. */
    static void migrate(Path socket, String to) throws IOException {
        JsonNode unused = ask(socket, "migrate", JSON.createObjectNode().put("uri", "unix:" + to));
    }

    /** Such as active, completed or failed. */
    static String migration(Path socket) throws IOException {
        return ask(socket, "query-migrate", JSON.createObjectNode())
                .path("status")
                .asText();
    }

    /** Whether the machine stands still because a write to its disk has found no room. */
    static boolean isStalled(Path socket) throws IOException {
        return ask(socket, "query-status", JSON.createObjectNode())
                .path("status")
                .asText()
                .equals("io-error");
    }

    /** Gives what the program returns to one command. */
    private static JsonNode ask(Path socket, String command, ObjectNode arguments) throws IOException {
        try (ShortPath path = new ShortPath(socket);
                SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path.get()))) {
            BufferedReader lines = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
            lines.readLine(); // its greeting
            execute(channel, lines, "qmp_capabilities", JSON.createObjectNode());
            return execute(channel, lines, command, arguments);
        }
    }

    private static JsonNode execute(SocketChannel channel, BufferedReader lines, String command, ObjectNode arguments)
            throws IOException {
        ObjectNode request = JSON.createObjectNode().put("execute", command);
        request.set("arguments", arguments);
        ByteBuffer bytes = ByteBuffer.wrap((JSON.writeValueAsString(request) + "\n").getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            JsonNode answer = JSON.readTree(line);
            if (answer.has("return")) {
                return answer.get("return");
            }
            if (answer.has("error")) {
                throw new IOException(answer.at("/error/desc").asText());
            }
        }
        throw new IOException("the VM has ended");
    }
}
