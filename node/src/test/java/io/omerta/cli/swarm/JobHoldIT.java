package io.omerta.cli.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.StandInServer;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class JobHoldIT {
    @TempDir
    private Path folder;

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    /** A node that holds every job. Closing it interrupts the read, so only a client's leaving counts as a release. */
    private OwnerServer startNode() throws IOException {
        return StandInServer.open(folder.resolve("desk"), (request, client) -> {
            try (SocketChannel channel = client.channel()) {
                client.done(
                        JsonNodeFactory.instance.objectNode().put("id", "3f2a").put("held", true));
                heard.add((request.path("command").asText() + " "
                                + request.path("id").asText())
                        .strip());
                int unused = channel.read(ByteBuffer.allocate(1));
            } catch (ClosedByInterruptException stopping) {
                return null;
            } catch (IOException reset) {
                // The client has left before it read the answer.
            }
            heard.add("released");
            return null;
        });
    }

    @Test
    void aJobIsHeldAgainAfterEachRestartOfTheNodeUntilItsCommandEnds() throws Exception {
        Path socket = folder.resolve("desk");
        OwnerServer node = startNode();
        try (DeskClient first = DeskClient.open(socket)) {
            JsonNode job = first.ask(new JobRequests.HoldJob("3f"), line -> {});
            assertEquals("job_hold 3f", heard.take());
            try (JobHold unused = new JobHold(socket, first, job)) {
                for (int restart = 0; restart < 2; restart++) {
                    node.close();
                    node = startNode();
                    assertEquals("job_hold 3f2a", heard.take());
                }
            }
            assertEquals("released", heard.take());
        } finally {
            node.close();
        }
    }
}
