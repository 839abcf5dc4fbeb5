package io.omerta.node.rent.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.ops.ShortPath;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Asks a running node for something about machines. */
public final class DeskClient implements Closeable {
    private final SocketChannel channel;
    private final ByteBuffer read = ByteBuffer.allocate(8 << 10).flip();

    private DeskClient(SocketChannel channel) {
        this.channel = channel;
    }

    /** Connects, or fails with a message that says how to start the node. */
    public static DeskClient open(Path socket) throws IOException {
        try (ShortPath path = new ShortPath(socket)) {
            return new DeskClient(SocketChannel.open(UnixDomainSocketAddress.of(path.get())));
        } catch (SocketException e) {
            throw new IOException(
                    "the node is not running (nothing listens at " + socket + "); start it with \"omerta node start\"",
                    e);
        }
    }

    /** A command, to which its arguments are to be added. */
    public static ObjectNode command(String name) {
        return MachineDesk.JSON.createObjectNode().put("command", name);
    }

    /** The {@code request} command for a VM, which is also the {@code machine} of a job. */
    public static ObjectNode request(Wish wish) {
        ObjectNode command = command("request")
                .put("image", wish.image())
                .put("cpus", wish.size().cpus())
                .put("memory_bytes", wish.size().memoryBytes())
                .put("scratch_bytes", wish.size().scratchBytes())
                .put("seconds", wish.seconds())
                .put("micros_per_hour_max", wish.microsPerHourMax())
                .put("network", wish.network())
                .put("architecture", wish.start().architecture())
                .put("user_data", wish.start().userData());
        ArrayNode from = command.putArray("from");
        wish.from().forEach(provider -> from.add(provider.toHex()));
        ArrayNode allow = command.putArray("allow");
        wish.allow().forEach(allow::add);
        return command;
    }

    /**
     * Has a command carried out.
     *
     * @param say takes a line for each step
     * @throws RentException if nothing comes of it, with the reason
     */
    public JsonNode ask(JsonNode command, Consumer<String> say) throws IOException {
        new MachineDesk.Client(channel).write(command);
        while (true) {
            JsonNode answer = MachineDesk.JSON.readTree(line());
            if (answer.has("say")) {
                say.accept(printable(answer.get("say").asText()));
            } else if (answer.has("error")) {
                throw new RentException(printable(answer.get("error").asText()));
            } else {
                return answer.path("done");
            }
        }
    }

    /** Rents a machine which the node gives back when this connection ends, in whatever way, unless it is kept. */
    public JsonNode borrow(ObjectNode request, Consumer<String> say) throws IOException {
        return ask(request.put("lent", true), say);
    }

    /** Lets a machine outlast the connection by which it was borrowed, which is another one than this. */
    public JsonNode keep(JsonNode machine) throws IOException {
        return machine.path("lent").asBoolean() // a node of an earlier program has kept it by itself
                ? ask(command("keep").put("id", machine.path("id").asText()), line -> {})
                : machine;
    }

    /** Others have a part in these texts, and they are printed on a terminal. */
    public static String printable(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\n\t]]", "");
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (true) {
            if (!read.hasRemaining()) {
                read.clear();
                int length = channel.read(read);
                read.flip();
                if (length < 0) {
                    throw new IOException("the node has closed the connection");
                }
            }
            byte next = read.get();
            if (next == '\n') {
                return line.toString(StandardCharsets.UTF_8);
            }
            line.write(next);
        }
    }

    /** Asks one thing that takes no time. */
    public static JsonNode ask(Path socket, JsonNode command) throws IOException {
        try (DeskClient client = open(socket)) {
            return client.ask(command, line -> {});
        }
    }

    /** The machines that the node has rented. */
    public static JsonNode rented(Path socket) throws IOException {
        return ask(socket, command("list")).path("machines");
    }

    /** The connection, after a command that gave it away. */
    public SocketChannel channel() {
        return channel;
    }

    /** What has come of it already. */
    public ByteBuffer rest() {
        return read;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
