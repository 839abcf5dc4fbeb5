package io.omerta.node.rent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.Routes;
import io.omerta.node.api.StandInServer;
import io.omerta.node.machine.MachineSize;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RentedMachinesTest {
    @Test
    @Timeout(60)
    void aMachineIsGivenBackIfItsThreadIsInterruptedWhileItIsBeingKept(@TempDir Path folder) throws Exception {
        Thread renter = Thread.currentThread();
        Path socket = folder.resolve("desk");
        List<String> released = new CopyOnWriteArrayList<>();
        Routes.Lasting<JsonNode> node = (request, client) -> {
            switch (request.path("command").asText()) {
                case "request" -> client.line("locked; the machine abc boots");
                case "keep" -> {
                    renter.interrupt();
                    client.channel().read(ByteBuffer.allocate(1)); // until it has left
                }
                default -> released.add(request.path("id").asText());
            }
            return new JsonMapper().createObjectNode().put("id", "abc").put("lent", true);
        };
        Wish wish = new Wish(List.of(), "small", new MachineSize(1, 256 << 20), 60, 1, List.of(), "");
        try (OwnerServer unusedNode = StandInServer.open(socket, node);
                RentedMachines machines = new RentedMachines(socket)) {

            assertThrows(ClosedByInterruptException.class, () -> machines.rent(wish, line -> {}));

            assertTrue(Thread.interrupted());
            assertEquals(List.of("abc"), released);
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMachineThatDoesNotAnswerKeepsNobodyFromOthersOrFromReleasingIt(@TempDir Path folder) throws Exception {
        Semaphore asked = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        Path socket = folder.resolve("admin/desk");
        Routes.Lasting<JsonNode> node = (request, client) -> {
            if (request.path("command").asText().equals("release")) {
                released.release();
                return new JsonMapper().createObjectNode();
            }
            if (request.path("id").asText().equals("silent")) {
                asked.release();
                released.acquire();
            }
            throw new RentException("it is gone");
        };
        try (OwnerServer unused = StandInServer.open(socket, node);
                RentedMachines machines = new RentedMachines(socket)) {
            FutureTask<RentException> waiting =
                    new FutureTask<>(() -> assertThrows(RentException.class, () -> machines.read("silent", "a", 1)));
            new Thread(waiting).start();
            asked.acquire();

            assertThrows(RentException.class, () -> machines.read("other", "a", 1));
            machines.release("silent");

            assertEquals("it is gone", waiting.get().getMessage());
        }
    }
}
