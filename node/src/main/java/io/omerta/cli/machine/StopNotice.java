package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.VmRequests;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** What the stop of a node does to machines, to be said before it. */
public final class StopNotice {
    private static final int ID_DIGITS = 12;

    /** A node that is stuck has to be stopped all the more. */
    private static final long PATIENCE_SECONDS = 5;

    private StopNotice() {}

    /** A line for each machine that the node rents out or has rented. */
    public static List<String> lines(NodeFolder node) {
        return CompletableFuture.supplyAsync(() -> asked(node), StopNotice::onOwnThread)
                .completeOnTimeout(
                        List.of("the node does not say which VMs it has"), PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** The call blocks, and the common pool may have a single thread. A daemon, since a stuck node never answers. */
    private static void onOwnThread(Runnable task) {
        Thread thread = new Thread(task, "stop notice");
        thread.setDaemon(true);
        thread.start();
    }

    private static List<String> asked(NodeFolder node) {
        List<String> lines = new ArrayList<>();
        UnaryOperator<String> named = names(node);
        try {
            for (JsonNode machine : rentedOut(node)) {
                lines.add("ends VM " + machine.path("session").asText().substring(0, ID_DIGITS) + " of "
                        + named.apply(machine.path("consumer").asText()) + ": "
                        + machine.path("state").asText() + ", "
                        + (machine.path("memory_bytes").asLong() >> 20) + " MiB, for "
                        + age(machine));
            }
            for (JsonNode machine : DeskClient.rented(node.machineSocket())) {
                boolean runs = machine.path("state").asText().equals("running");
                if (runs && machine.path("credits_per_hour").asText().equals("0")) {
                    lines.add("leaves the rented VM " + machine.path("id").asText()
                            + " without a network; its free lease lasts until "
                            + machine.path("locked_until").asText());
                } else if (runs) {
                    lines.add("leaves the rented VM " + machine.path("id").asText()
                            + " without a network; unless its job is detached, it is paused within a minute and is"
                            + " deleted after ten minutes plus the time that it has run");
                }
            }
        } catch (IOException | RentException absent) {
            // A node that does not act yet has no machines; that none runs is said by whoever stops it.
        }
        return lines;
    }

    /** For how long a machine is there or reserved, such as 1h5m. */
    public static String age(JsonNode machine) {
        return Duration.ofSeconds(machine.path("seconds").asLong())
                .toString()
                .substring(2)
                .toLowerCase(Locale.ROOT);
    }

    /** Names that cannot be read are no reason to leave a node running. */
    private static UnaryOperator<String> names(NodeFolder node) {
        try {
            return node.names()::text;
        } catch (NodeRefusedException unreadable) {
            return id -> id;
        }
    }

    private static JsonNode rentedOut(NodeFolder node) throws IOException {
        return DeskClient.ask(node.machineSocket(), new VmRequests.RentedOut()).path("machines");
    }
}
