package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.account.Earnings;
import io.omerta.node.admin.Lending;
import io.omerta.node.config.InvalidFieldsException;
import io.omerta.node.machine.Guests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Bob changes what his running node lends, and reads what it has earned. Ann is the steward. */
@Timeout(900)
class LendingIT {
    @TempDir
    private Path folder;

    private LocalNetwork network;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(folder);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private Lending found() throws Exception {
        network.found("ann");
        network.start("ann");
        String invite = network.invite("ann");
        network.run("bob", "join", invite, "bob").refused("words after the invite");
        network.create("bob", "join", "invite:", invite.substring(0, 70), invite.substring(70) + ".");
        network.configure("bob", "{allow_unconfined: true, price: 0, names: \"127.0.0.1:9\"} # mine");
        network.start("bob");
        network.run("ann", "admit", network.key("bob")).succeeded();
        network.run("bob", "name", network.key("ann") + "=ann").succeeded();
        return new Lending(network.running("bob"));
    }

    private JsonNode earnings(String name) {
        return Earnings.of(network.running(name));
    }

    private String rent() {
        return network.machine("ann", "request", "--from", network.key("bob"), "--memory", "192MiB", "--allow", "none")
                .succeeded()
                .strip();
    }

    private void useAndRelease(String id) throws IOException, InterruptedException {
        Process command = network.exec("ann", id, "sleep", "2");
        String said = command.inputReader().lines().toList().toString();
        assertEquals(0, command.waitFor(), said);
        network.machine("ann", "release", id).succeeded();
        network.await(
                "the rental is over",
                () -> Stream.of("ann", "bob")
                        .map(name -> earnings(name).at("/rentals/0"))
                        .allMatch(rental -> rental.path("vm").asText().equals(id)
                                && !rental.path("running").asBoolean()));
    }

    @Test
    @EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
    void aRunningNodeBeginsToLendAndItsEarningsOutlastARestart() throws Exception {
        Guests.qemu();
        Lending lending = found();
        Guests.copyImage(network.folder("ann").images());
        network.run("bob", "trust", "ann=50").succeeded();
        network.passUntil(
                "bob has a grant",
                () -> !earnings("bob").path("grants_and_gifts_credits").asText().equals("0"));
        assertEquals("0", earnings("bob").path("lending_credits").asText());
        assertEquals("0", earnings("ann").path("renting_credits").asText());

        assertTrue(
                lending.change(lending.read().put("lends", true)).path("lends").asBoolean());
        assertEquals("building", lending.image().path("state").asText());
        network.await(
                "the image is built",
                () -> !lending.image().path("state").asText().equals("building"));
        assertEquals(
                "ready", lending.image().path("state").asText(), lending.image().toString());
        String free = rent();
        lending.change(lending.read().put("price", "3.6").put("memory_mib", 256));
        assertEquals(
                "[]",
                network.ask("bob", "reload").path("keys_needing_a_restart").toString());
        useAndRelease(free);
        assertTrue(earnings("bob").path("seconds_lent").asLong() >= 2);
        network.await(
                "the place is free",
                () -> network.ask("bob", "drain").path("rentals").asInt() == 0);
        useAndRelease(rent());
        network.await("both have the same bill", () -> {
            JsonNode bill = earnings("bob").path("lending_credits");
            return !bill.asText().equals("0")
                    && bill.equals(earnings("ann").path("renting_credits"))
                    && bill.equals(earnings("ann").at("/rentals/0/credits"))
                    && bill.equals(earnings("bob").at("/rentals/0/credits"));
        });

        for (String name : List.of("ann", "bob")) {
            JsonNode before = earnings(name);
            network.stop(name);
            network.start(name);
            JsonNode after = earnings(name);
            for (String key : List.of("lending_credits", "renting_credits", "rentals")) {
                assertEquals(before.get(key), after.get(key), key);
            }
            String direction = name.equals("bob") ? "lent" : "used";
            assertEquals(List.of("false", "true"), after.get("rentals").findValuesAsText("free"));
            assertEquals(List.of(direction, direction), after.get("rentals").findValuesAsText("direction"));
            assertEquals(sum(after.get("rentals"), "seconds"), sum(after.get("days"), "seconds_" + direction));
            assertTrue(network.run(name, "wallet").succeeded().contains("free hours"));
        }
    }

    private static long sum(JsonNode rows, String key) {
        return rows.valueStream().mapToLong(row -> row.get(key).asLong()).sum();
    }

    @Test
    void theTrustInMembersAndTheAllowanceFollowANewPrice() throws Exception {
        Lending lending = found();
        network.await(
                "bob has the list",
                () -> !earnings("bob").path("grants_and_gifts_credits").asText().equals("0"));
        double before = limits().get(0);

        lending.change(lending.read().put("price", "2"));
        assertEquals(List.of(before + 72 * 2, 2.0), limits());
        lending.change(lending.read().put("price", "0.5"));
        assertEquals(List.of(before + 72 * 0.5, 0.5), limits());

        network.stop("bob");
        Path file = network.folder("bob").config();
        Files.writeString(file, Files.readString(file).replace("price: 0.5", "price: 3"));
        network.start("bob");
        assertEquals(List.of(before + 72 * 3, 3.0), limits());
    }

    /** What Bob risks on Ann, and on strangers. */
    private List<Double> limits() {
        JsonNode wallet = network.ask("bob", "wallet");
        return List.of(
                wallet.at("/trust/0/trusted_for_credits").asDouble(),
                wallet.path("risked_on_strangers_at_most").asDouble());
    }

    @Test
    void aWrongOrStaleFormChangesNothingAndARepeatedOneIsHarmless() throws Exception {
        Lending lending = found();
        Path file = network.folder("bob").config();
        ObjectNode stale = lending.read().put("price", "5");
        String text = Files.readString(Files.writeString(file, "# edited\n", StandardOpenOption.APPEND));
        ObjectNode wrong =
                lending.read().put("memory_mib", 1L << 30).put("cores", 999).put("free_for", "eve");

        assertEquals(Set.of("revision"), problems(lending, stale));
        assertEquals(Set.of("memory_mib", "cores", "free_for"), problems(lending, wrong));
        assertEquals(text, Files.readString(file));

        ObjectNode right = lending.read().put("free_for", "ann");
        assertEquals(lending.change(right), lending.change(right));
        assertEquals(text.replace("} # mine", ", free_for: [ann]} # mine"), Files.readString(file));
        assertFalse(lending.read().path("lends").asBoolean());
    }

    private static Set<String> problems(Lending lending, JsonNode form) {
        return assertThrows(InvalidFieldsException.class, () -> lending.change(form))
                .problems()
                .keySet();
    }
}
