package io.omerta.node.rent.socket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Client;
import io.omerta.node.api.Commands;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.Request;
import io.omerta.node.api.VmRequests;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.ops.ShortPath;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.VmLostException;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** One request to a running node. */
public final class DeskClient implements Closeable {
    private static final JsonMapper JSON = new JsonMapper();

    private final Path socket;
    private final SocketChannel channel;
    private final Liveness liveness;
    private final ByteBuffer read = ByteBuffer.allocate(8 << 10).flip();

    private DeskClient(Path socket, SocketChannel channel, Liveness liveness) {
        this.socket = socket;
        this.channel = channel;
        this.liveness = liveness;
    }

    /** Connects, or fails with a message that says how to start the node. The node expects the request at once. */
    public static DeskClient open(Path socket) throws IOException {
        return open(socket, Liveness.PATIENCE);
    }

    static DeskClient open(Path socket, Duration patience) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        Liveness liveness = new Liveness(socket, channel, patience);
        try (ShortPath path = new ShortPath(socket)) {
            boolean unused = liveness.watching(() -> channel.connect(UnixDomainSocketAddress.of(path.get())));
            return new DeskClient(socket, channel, liveness);
        } catch (IOException e) {
            channel.close();
            throw e instanceof SocketException
                    ? new IOException(
                            "the node is not running (nothing listens at " + socket
                                    + "); start it with \"omerta node start\"",
                            e)
                    : e;
        }
    }

    /** A command, to which its arguments are to be added. */
    public static ObjectNode command(String name) {
        return JSON.createObjectNode().put("command", name);
    }

    /**
     * Has a command carried out.
     *
     * @param say takes a line for each step
     * @throws RentException if nothing comes of it, with the reason
     * @throws NoAnswerException if the node is starting, stopping, busy or frozen
     */
    public JsonNode ask(Request request, Consumer<String> say) throws IOException {
        OlderNode.beside(socket).ifPresent(older -> older.requireKnown(request));
        return ask(Commands.write(request), say);
    }

    public JsonNode ask(JsonNode command, Consumer<String> say) throws IOException {
        return lastLine(command, say).path("done");
    }

    private JsonNode lastLine(JsonNode command, Consumer<String> say) throws IOException {
        return liveness.watching(() -> {
            try {
                new Client(channel).write(command);
            } catch (IOException e) {
                if (!channel.isOpen()) {
                    throw e;
                }
                // The node has hung up, and may have said why.
            }
            return answer(say);
        });
    }

    private JsonNode answer(Consumer<String> say) throws IOException {
        while (true) {
            JsonNode answer = JSON.readTree(line());
            if (answer.has("say")) {
                say.accept(printable(answer.get("say").asText()));
            } else if (answer.has("error")) {
                String why = printable(answer.get("error").asText());
                if (NoAnswerException.KINDS.contains(answer.path("kind").asText())) {
                    throw new NoAnswerException(answer.path("kind").asText(), why);
                }
                throw answer.path("kind").asText().equals(VmLostException.KIND)
                        ? new VmLostException(why)
                        : new RentException(why);
            } else {
                return answer;
            }
        }
    }

    /** Rents a machine which the node gives back when this connection ends, in whatever way, unless it is kept. */
    public JsonNode borrow(Rent request, Consumer<String> say) throws IOException {
        return ask(request.borrowed(), say);
    }

    /** Lets a machine outlast the connection by which it was borrowed, which is another one than this. */
    public JsonNode keep(JsonNode machine) throws IOException {
        return ask(new VmRequests.Keep(machine.path("id").asText()), line -> {});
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
    public static JsonNode ask(Path socket, Request request) throws IOException {
        Optional<Path> control = OlderNode.beside(socket)
                .filter(older -> older.controls(request))
                .map(OlderNode::controlSocket);
        try (DeskClient client = open(control.orElse(socket))) {
            return control.isPresent()
                    ? client.lastLine(Commands.write(request), line -> {})
                    : client.ask(request, line -> {});
        }
    }

    public static JsonNode ask(Path socket, JsonNode command) throws IOException {
        try (DeskClient client = open(socket)) {
            return client.ask(command, line -> {});
        }
    }

    /** The machines that the node has rented. */
    public static JsonNode rented(Path socket) throws IOException {
        return ask(socket, new VmRequests.ListVms()).path("machines");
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
