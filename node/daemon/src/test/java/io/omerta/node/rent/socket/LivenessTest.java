package io.omerta.node.rent.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.ops.OwnersSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LivenessTest {
    @TempDir
    private Path folder;

    private JsonNode status(Duration patience) throws IOException {
        try (DeskClient client = DeskClient.open(folder.resolve("machines"), patience)) {
            return client.ask(new NodeRequests.Status(), line -> {});
        }
    }

    /** The system takes connections for a process that is suspended. */
    @Test
    void aCommandToAFrozenNodeEndsAndSaysSo() throws IOException {
        try (ServerSocketChannel unused = OwnersSocket.open(folder.resolve("machines"))) {
            String why = assertThrows(NoAnswerException.class, () -> status(Duration.ofMillis(100)))
                    .getMessage();

            assertTrue(why.startsWith("the node has answered nothing"), why);
        }
    }

    @Test
    void aCommandWaitsOnWhileTheNodeAnswersOthers() throws Exception {
        try (ServerSocketChannel node = OwnersSocket.open(folder.resolve("machines"))) {
            FutureTask<JsonNode> status = new FutureTask<>(() -> status(Duration.ofSeconds(4)));
            new Thread(status).start();
            try (SocketChannel waiting = node.accept()) {
                for (int probes = 0; probes < 2; probes++) {
                    try (SocketChannel probe = node.accept()) {
                        answer(probe);
                    }
                }
                answer(waiting);
                assertEquals(1, status.get().asInt());
            }
        }
    }

    private static void answer(SocketChannel client) throws IOException {
        client.write(ByteBuffer.wrap("{\"done\":1}\n".getBytes(StandardCharsets.UTF_8)));
    }
}
