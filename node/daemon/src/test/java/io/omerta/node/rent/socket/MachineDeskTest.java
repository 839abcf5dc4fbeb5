package io.omerta.node.rent.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.omerta.node.rent.RentException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class MachineDeskTest {
    @TempDir
    private Path folder;

    private JsonNode ask(MachineDesk.Handler handler) throws IOException {
        Path socket = folder.resolve("desk");
        try (MachineDesk desk = MachineDesk.open(socket)) {
            desk.serves(handler);
            return DeskClient.ask(socket, DeskClient.command("any"));
        }
    }

    /** The connection of a borrowed VM is polled from before its answer. */
    @Test
    void aConnectionThatDoesNotBlockGetsItsWholeAnswer() throws IOException {
        JsonNode answer = new TextNode("x".repeat(500_000));

        assertEquals(answer, ask((request, client) -> {
            client.channel().configureBlocking(false);
            return answer;
        }));
    }

    @Test
    void aFailureWithoutAMessageIsNamedByItsKind() {
        RentException failure = assertThrows(
                RentException.class,
                () -> ask((request, client) -> {
                    throw new IllegalStateException();
                }));

        assertEquals("java.lang.IllegalStateException", failure.getMessage());
    }
}
