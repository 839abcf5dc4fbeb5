package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.JobRequests;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Ties a job to this process across restarts of the node. The node ends a job when the connection that holds it closes, so the job
 * ends even if the process is killed.
 */
final class JobHold implements AutoCloseable {
    private static final long RETRY_MILLIS = 1_000;

    private final Thread thread;

    /** @param first the connection by which the job was submitted */
    JobHold(Path socket, DeskClient first, JsonNode job) {
        thread = new Thread(
                () -> {
                    // A queued or detached job outlives its command.
                    if (job.path("held").asBoolean()) {
                        hold(socket, first, job.path("id").asText());
                    }
                },
                "job hold");
        thread.setDaemon(true);
        thread.start();
    }

    private static void hold(Path socket, DeskClient first, String id) {
        awaitClose(first);
        try {
            while (true) {
                Thread.sleep(RETRY_MILLIS);
                try (DeskClient again = DeskClient.open(socket)) {
                    JsonNode unused = again.ask(new JobRequests.HoldJob(id), line -> {});
                    awaitClose(again);
                } catch (IOException stillDown) {
                    // Asked again in a moment.
                }
            }
        } catch (InterruptedException | RentException over) {
            // The command has ended, or the job is gone.
        }
    }

    private static void awaitClose(DeskClient client) {
        try {
            while (client.channel().read(ByteBuffer.allocate(1)) >= 0) {
                // Nothing follows the answer.
            }
        } catch (IOException closed) {
            // By the node, or by an interrupt.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
