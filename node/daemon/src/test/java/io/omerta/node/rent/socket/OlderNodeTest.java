package io.omerta.node.rent.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.Request;
import io.omerta.node.api.StandInServer;
import io.omerta.node.api.VmRequests;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.Wish;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class OlderNodeTest {
    @TempDir
    private Path folder;

    private final List<String> asked = new CopyOnWriteArrayList<>();

    private OwnerServer usualSocket() throws IOException {
        return StandInServer.open(folder.resolve("machines"), (request, client) -> {
            asked.add(request.path("command").asText());
            return request;
        });
    }

    /** Its answers have no {@code done} around them. */
    private OwnerServer controlSocket() throws IOException {
        return StandInServer.ofLines(
                folder.resolve("socket"),
                request -> request.has("on") && !request.get("on").asBoolean()
                        ? JsonNodeFactory.instance.objectNode().put("error", "it is stopping")
                        : request);
    }

    @Test
    void itIsDrainedAndStoppedAlsoBeforeItsUsualSocketIsOpen() throws IOException {
        Path socket = folder.resolve("machines");
        try (OwnerServer unused = controlSocket()) {
            assertTrue(DeskClient.ask(socket, new NodeRequests.Drain(true))
                    .path("on")
                    .asBoolean());
            assertEquals(
                    "stop",
                    DeskClient.ask(socket, new NodeRequests.Stop())
                            .path("command")
                            .asText());
            assertThrows(RentException.class, () -> DeskClient.ask(socket, new NodeRequests.Drain(false)));
        }
    }

    @Test
    void itEndsItsVmsAndIsGivenNoNewWork() throws IOException {
        try (OwnerServer unused = controlSocket();
                OwnerServer node = usualSocket();
                RentedMachines machines = new RentedMachines(node.file())) {
            machines.release("ab");
            assertThrows(RentException.class, () -> machines.rent(Wish.of("small"), line -> {}));
            for (Request request : List.of(new VmRequests.Find("ab"), new NodeRequests.Connect("127.0.0.1:9"))) {
                String why = assertThrows(RentException.class, () -> DeskClient.ask(node.file(), request))
                        .getMessage();
                assertTrue(why.contains("omerta node stop --drain"), why);
            }
            assertEquals(List.of("release"), asked);
        }
    }

    @Test
    void aSocketThatItHasLeftBehindMeansNothing() throws IOException {
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(folder.resolve("socket")))
                .close();
        try (OwnerServer node = usualSocket()) {
            DeskClient.ask(node.file(), new NodeRequests.Stop());
        }
        assertEquals(List.of("stop"), asked);
    }
}
