package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.node.wallet.Amount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five processes of protocol v3 with default waits. They are split for 30 days with two witnesses on each side, and trade on both. A
 * copy of Eve's folder spends her money twice, Dan is restored from his keys, and Ann hands over. The clock skips the idle time, and
 * otherwise runs at the usual rate, so that a slow computer only makes the test longer.
 */
@Timeout(3_600)
class ThirtyDaysIT {
    private static final List<String> WEST = List.of("ann", "bob", "eve");
    private static final List<String> EAST = List.of("lab", "dan");
    private static final List<String> ALL =
            Stream.concat(WEST.stream(), EAST.stream()).toList();

    /** These also take orders to rent, since no command rents a VM that boots no guest. */
    private static final List<String> CONSUMERS = List.of("bob", "dan");

    private static final long CREDIT = 1_000_000;
    private static final long FEE = 1_000;

    /** The double-entry sum of all that the test has ordered. */
    private final Map<String, Long> plainMicros = new TreeMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path temporary;

    private LocalNetwork west;
    private LocalNetwork east;
    private FastClock clock;

    @BeforeEach
    void open() throws Exception {
        west = new LocalNetwork(temporary);
        east = new LocalNetwork(temporary);
        clock = new FastClock(temporary);
    }

    @AfterEach
    void stop() {
        west.close();
        east.close();
    }

    @Test
    void allLedgersEndEqualToThePlainSums() throws Exception {
        found();
        split();
        for (int day = 3; day <= 30; day += 3) {
            pass(Duration.ofDays(3));
            if (day == 15) {
                restoreFromKeys("dan");
            }
            payAndSee("dan", "lab", 2);
            payAndSee("lab", "dan", 3);
            payAndSee("bob", "ann", 2);
            payAndSee("ann", "bob", 1);
            if (day == 6 || day == 27) {
                rent(west, "bob", "ann");
                rent(east, "dan", "lab");
            }
        }
        assertEquals("80", west.credits("eve", "gifts_given"));
        assertEquals(
                95 * CREDIT - FEE,
                history("ann").at("/ledger/balances/" + west.key("dan")).asLong());
        for (String member : List.of("bob", "lab")) {
            assertTrue(west.warnings(member).contains("nothing becomes firm"), west.warnings(member));
        }
        assertTrue(west.warnings("lab").contains("omerta node rekey"), west.warnings("lab"));

        heal();
        handOver();

        JsonNode first = history("ann");
        for (String member : ALL) {
            JsonNode own = history(member);
            assertEquals(first.path("ledger"), own.path("ledger"), member);
            assertEquals(own.path("ledger"), own.path("firm"), member);
            assertEquals(west.key("lab"), own.at("/members/steward").asText());
            assertEquals(
                    plainMicros.get(member),
                    own.at("/ledger/balances/" + west.key(member)).asLong(),
                    member);
            assertEquals(
                    Amount.text(plainMicros.get(member)),
                    west.run(member, "history").field("balance"));
            assertEquals("[]", west.warnings(member), member);
        }
        assertFalse(first.at("/members/pinned").isEmpty());
    }

    /** In this process, since no time has been skipped yet. */
    private void found() throws Exception {
        west.create("ann", "create", "--grant", "100");
        west.start("ann");
        for (String member : ALL.subList(1, 5)) {
            west.join(member, "ann");
            west.run("ann", "admit", west.key(member)).succeeded();
        }
        west.run("ann", "witnesses", west.key("bob"), west.key("lab"), west.key("dan"))
                .succeeded();
        ALL.forEach(member -> plainMicros.put(member, 100 * CREDIT));
        await(
                "the witnesses are known",
                () -> ALL.stream()
                        .allMatch(member -> west.exported(member)
                                .at("/members/witnesses")
                                .toString()
                                .contains(west.key("dan"))));
        payAndSee("dan", "ann", 5);
        awaitEqualLedgers();
    }

    /** Each start takes another port, so the sides do not find each other. */
    private void split() throws Exception {
        west.close();
        copy(west.folder("eve").root(), west.folder("twin").root());
        for (String member : WEST) {
            start(west, member);
        }
        for (String member : List.of("lab", "dan", "twin")) {
            start(east, member);
        }
        payAndSee("eve", "bob", 80);
        payAndSee("twin", "lab", 70);
        east.stop("twin");
    }

    private void restoreFromKeys(String member) throws Exception {
        east.kill(member);
        Path folder = east.folder(member).root();
        Path keys = Files.createDirectory(temporary.resolve("keys"));
        for (String key : List.of("identity.key", "network.key")) {
            Files.copy(folder.resolve(key), keys.resolve(key));
        }
        Files.move(folder, temporary.resolve("lost"));
        omerta(member, "restore", keys.toString(), "--invite", east.invite("lab"));
        start(east, member);
        payAndSee(member, "lab", 1);
        await("the history is back", () -> micros(member, "free") == plainMicros.get(member));
    }

    private void heal() throws Exception {
        west.run("lab", "connect", "127.0.0.1:" + west.ask("ann", "status").path("port"));
        await("eve's debt", () -> west.credits("eve", "debt").equals("50.002"));
        assertTrue(west.ask("eve", "status").path("notes").toString().contains("has repeated 1 payment"));
        assertTrue(west.warnings("eve").contains("in debt by 50.002"));
        west.run("eve", "pay", west.key("ann"), "1").refused("in debt");
        awaitEqualLedgers();
        assertTrue(west.ask("dan", "status").at("/contested/0").asText().contains("2 entries for one slot"));
        assertTrue(micros("bob", "waiting") + micros("lab", "waiting") >= 70 * CREDIT);

        WayOut.of(west, "ann", "none has a quorum").follow();
        pay("ann", "eve", 60);

        awaitEqualLedgers();
        passUntilSealed();
    }

    private void handOver() throws Exception {
        await("the handover", () -> west.run("ann", "handover", west.key("lab")).status() == 0);
        await(
                "all follow the new steward",
                () -> ALL.stream()
                        .allMatch(member -> west.exported(member)
                                .at("/members/steward")
                                .asText()
                                .equals(west.key("lab"))));
        payAndSee("eve", "dan", 4);
        awaitEqualLedgers();
        passUntilSealed();
    }

    private void pay(String from, String to, int credits) {
        west.run(from, "pay", west.key(to), Integer.toString(credits)).succeeded();
        book(from.equals("twin") ? "eve" : from, to, credits * CREDIT);
    }

    private void payAndSee(String from, String to, int credits) throws Exception {
        long before = micros(to, "gifts_received");
        pay(from, to, credits);
        await(from + " pays " + to, () -> micros(to, "gifts_received") == before + credits * CREDIT);
    }

    private void rent(LocalNetwork side, String consumer, String provider) throws Exception {
        long before = micros(provider, "earned");
        side.tell(consumer, side.key(provider));
        await("a receipt", () -> micros(provider, "incoming") > 0);
        side.tell(consumer, SessionRental.STOP);
        await("the closing", () -> micros(provider, "earned") > before && micros(consumer, "locked") == 0);
        book(consumer, provider, micros(provider, "earned") - before);
    }

    private void book(String from, String to, long micros) {
        plainMicros.merge(from, -micros - FEE, Long::sum);
        plainMicros.merge(to, micros, Long::sum);
    }

    private long micros(String member, String field) {
        return Amount.micros(west.credits(member, field));
    }

    private JsonNode history(String member) throws Exception {
        return west.checkedHistory(member);
    }

    private void awaitEqualLedgers() throws InterruptedException {
        await(
                "equal ledgers",
                () -> ALL.stream()
                                .map(member -> west.exported(member).path("ledger"))
                                .distinct()
                                .count()
                        == 1);
    }

    /** Returns when the links, which take the skip for a long silence, are up again. */
    private void pass(Duration time) throws InterruptedException {
        clock.skipTo(clock.now().plus(time));
        for (List<String> side : List.of(WEST, EAST)) {
            for (String member : side.subList(1, side.size())) {
                await(
                        member + " is back",
                        () -> west.run(member, "ping", west.key(side.get(0))).status() == 0);
            }
        }
    }

    /** A seal takes up to a day after the testimony. */
    private void passUntilSealed() throws InterruptedException {
        for (int days = 0; days < 2; days++) {
            pass(Duration.ofHours(25));
            await(
                    "the sides are joined",
                    () -> west.run("lab", "ping", west.key("ann")).status() == 0);
            await(
                    "all have testified",
                    () -> Stream.of("ann", "lab")
                            .flatMap(
                                    steward -> west.ask(steward, "witnesses").findValuesAsText("slots_behind").stream())
                            .allMatch("0"::equals));
        }
        await(
                "the seal",
                () -> ALL.stream()
                        .allMatch(member -> west.ask(member, "witnesses")
                                        .path("unsealed_slots")
                                        .asInt(-1)
                                == 0));
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        try {
            west.await(what, condition);
        } catch (AssertionError e) {
            throw new AssertionError(
                    what
                            + ALL.stream()
                                    .map(name -> "\n" + name + ": " + west.ask(name, "status"))
                                    .toList(),
                    e);
        }
    }

    private void start(LocalNetwork side, String member) throws Exception {
        Files.writeString(
                side.folder(member).config(),
                "listen: {address: 127.0.0.1, port: 0}\nadmin: {http: off}\nmachines: {kind: process, price: 36}\n");
        side.spawn(
                member,
                CONSUMERS.contains(member)
                        ? java(
                                SessionRental.class,
                                List.of(side.folder(member).root().toString()))
                        : command(member, "start"));
    }

    private void omerta(String member, String... words) throws Exception {
        ClientTools.run(temporary, command(member, words).toArray());
    }

    private List<String> command(String member, String... words) {
        List<String> line = new ArrayList<>(List.of("node"));
        line.addAll(List.of(words));
        line.addAll(List.of("--data", west.folder(member).root().toString()));
        return java(Omerta.class, line);
    }

    private List<String> java(Class<?> main, List<String> arguments) {
        List<String> line = LocalNetwork.java("-Xmx256m", "-cp", System.getProperty("java.class.path"), main.getName());
        return clock.wrap(Stream.concat(line.stream(), arguments.stream()).toList());
    }

    private static void copy(Path from, Path to) throws Exception {
        ClientTools.run(from, "cp", "-a", from, to);
    }
}
