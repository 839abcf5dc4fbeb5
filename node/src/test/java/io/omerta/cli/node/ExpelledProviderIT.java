package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.machine.Guests;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is offered before an admission, and after an expulsion. */
@Timeout(300)
class ExpelledProviderIT {
    @TempDir
    private Path temporary;

    private static String waitingFor(Path socket) {
        try {
            return DeskClient.ask(socket, DeskClient.command("job_list"))
                    .at("/jobs/0/waiting_for")
                    .asText();
        } catch (IOException starting) {
            return "";
        }
    }

    @Test
    void aFreeOfferComesWithTheAdmission() throws Exception {
        Guests.qemu();
        try (LocalNetwork network = new LocalNetwork(temporary)) {
            network.found("ann");
            network.configure("ann", "{kind: qemu, allow_unconfined: true, price: 0, hours: 5, renew: false}");
            network.start("ann");
            network.join("bob", "ann");

            String advice = "omerta node admit " + network.shortId("bob");
            network.await("bob is told why", () -> network.machine("bob", "request", "--time", "8h")
                    .err()
                    .contains(advice));
            network.machine("bob", "request", "--from", "ann").refused(advice);
            assertTrue(network.machine("bob", "offers").err().contains(advice));
            JsonNode job = DeskClient.command("job_submit")
                    .put("line", "true")
                    .put("count", 1)
                    .put("machines", 1)
                    .put("tries", 1)
                    .set("machine", Binding.write(Wish.of("small").request()));
            assertTrue(assertThrows(
                            RentException.class,
                            () -> DeskClient.ask(network.folder("bob").machineSocket(), job))
                    .getMessage()
                    .contains(advice));
            assertEquals(
                    "no reachable peer offers VMs",
                    network.machine("bob", "offers").succeeded().strip());

            network.admit("ann", "bob");
            assertTrue(network.machine("bob", "offers").succeeded().contains("free lease"));
            assertEquals("", network.machine("bob", "offers").err());
            assertTrue(network.machine("bob", "offers", "--json").succeeded().contains("\"seconds_max\" : 18000"));
        }
    }

    @Test
    void aRestoredLenderThatIsExpelledDuringARentalClosesItsLock() throws Exception {
        try (LocalNetwork network = new LocalNetwork(temporary)) {
            network.foundWith("ann", "bob");
            String backup = temporary.resolve("backup").toString();
            network.run("bob", "backup", backup).succeeded();
            network.stop("bob");
            Files.move(network.folder("bob").root(), temporary.resolve("lost"));
            network.run("bob", "restore", backup).succeeded();
            network.start("bob");
            network.passUntil(
                    "bob trades again",
                    () -> network.running("ann").troubles().isEmpty()
                            && network.running("ann")
                                    .peer()
                                    .book()
                                    .conflict(network.id("bob"))
                                    .isEmpty());
            Payment payment = new MeteredPayment(network.running("ann").peer(), peer -> true);
            Hash session = SessionRental.begin(network.running("ann"), network.id("bob"))
                    .session();
            network.await("the VM runs", () -> payment.standing(session).stage() == Payment.Stage.RUNNING);

            network.run("ann", "expel", network.key("bob")).succeeded();

            assertEquals(Payment.Stage.OVER, payment.standing(session).stage());
            assertEquals("0", network.credits("ann", "locked"));
        }
    }

    @Test
    void theJobNamesTheExpulsionAndTheOfferIsWithdrawn() throws Exception {
        try (LocalNetwork network = new LocalNetwork(temporary)) {
            network.found("ann");
            network.start("ann");
            network.create("bob", "join", network.invite("ann"));
            Files.writeString(network.folder("bob").config(), "name: bob\n", StandardOpenOption.APPEND);
            network.start("bob");
            network.admit("ann", "bob");
            Path socket = network.folder("ann").machineSocket();
            network.await(
                    "ann knows bob and takes jobs",
                    () -> network.folder("ann").names().idOf("bob").isPresent() && Files.exists(socket));
            ObjectNode machine = Binding.write(Wish.of("small").request());
            machine.putArray("from").add("bob");
            ObjectNode job = DeskClient.command("job_submit")
                    .put("line", "true")
                    .put("count", 1)
                    .put("machines", 1)
                    .put("tries", 1)
                    .set("machine", machine);
            job.putObject("policy").put("queue", true);
            JsonNode unused = DeskClient.ask(socket, job);
            network.await("bob offers nothing", () -> waitingFor(socket).contains("bob offers this node no VMs"));
            assertTrue(network.run("bob", "status").field("offer").startsWith("open"));

            network.run("ann", "expel", "bob").succeeded();

            network.await("the job says so", () -> waitingFor(socket).contains("bob was expelled"));
            network.passUntil("the offer is withdrawn", () -> network.ask("bob", "status")
                    .path("offer")
                    .asText()
                    .startsWith("withdrawn: this node is out of the network"));
        }
    }
}
