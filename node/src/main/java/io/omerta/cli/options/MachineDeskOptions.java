package io.omerta.cli.options;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.Request;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** Which node rents, and a way to ask it. */
public final class MachineDeskOptions {
    @Mixin
    private NodeFolderOptions node;

    public NodeFolder folder() {
        return node.folder();
    }

    public JsonNode ask(Request request) {
        return ask(request, line -> {});
    }

    /**
     * Has a command carried out by the running node.
     *
     * @param say takes a line for each step
     */
    public JsonNode ask(Request request, Consumer<String> say) {
        return ask(folder(), request, say);
    }

    /** The same for the node of any folder. */
    public static JsonNode ask(NodeFolder folder, Request command, Consumer<String> say) {
        return withClient(folder, client -> client.ask(command, once(say)));
    }

    /** A node repeats what it waits for, to learn whether anybody still listens. */
    private static Consumer<String> once(Consumer<String> say) {
        AtomicReference<String> last = new AtomicReference<>("");
        return line -> {
            if (!line.equals(last.getAndSet(line))) {
                say.accept(line);
            }
        };
    }

    /** What is done while the connection of a request stays open. */
    public interface Holding {
        /** Gives the exit code. */
        int of(DeskClient connection, JsonNode answer) throws InterruptedException;
    }

    /** Has a command carried out, and keeps its connection until the work is done. */
    public int hold(Request command, Holding work) throws InterruptedException {
        return withClient(folder(), client -> work.of(client, client.ask(command, line -> {})));
    }

    /** What is done with a machine that is lent. */
    public interface Use {
        /** Gives the exit code. */
        int of(JsonNode machine) throws InterruptedException;
    }

    /** Rents a machine which the node gives back after its use, or when this program ends in whatever way, unless it is kept. */
    public int borrow(Rent request, Consumer<String> say, Use use) throws InterruptedException {
        return withClient(folder(), client -> use.of(client.borrow(request, once(say))));
    }

    /** Lets a borrowed machine outlast this program. */
    public void keep(JsonNode machine) {
        JsonNode unused = withClient(folder(), client -> client.keep(machine));
    }

    private interface Talk<T, E extends Exception> {
        T with(DeskClient client) throws IOException, E;
    }

    private static <T, E extends Exception> T withClient(NodeFolder folder, Talk<T, E> talk) throws E {
        folder.requireNode();
        DeskClient client;
        try {
            client = DeskClient.open(folder.machineSocket());
        } catch (NoAnswerException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new NodeRefusedException(
                    folder.isInUse()
                            ? "the node is not ready yet; \"omerta node status\" says what it waits for"
                            : "no node runs in " + folder.root() + "; start it with \"omerta node start\"",
                    e);
        }
        try (client) {
            return talk.with(client);
        } catch (RentException | NoAnswerException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new NodeRefusedException("the node has stopped, or was told to stop", e);
        }
    }
}
