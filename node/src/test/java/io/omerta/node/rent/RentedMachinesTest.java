package io.omerta.node.rent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.ops.AdminSocket;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RentedMachinesTest {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMachineThatDoesNotAnswerKeepsNobodyFromOthersOrFromReleasingIt(@TempDir Path folder) throws Exception {
        Semaphore asked = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        Path socket = folder.resolve("admin/desk");
        AdminSocket.Handler node = request -> {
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
        try (AdminSocket unused = AdminSocket.open(socket, node);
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
