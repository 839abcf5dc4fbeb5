package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four processes with default waits on a fast clock, two of them at commit 656e286f. Build that commit elsewhere, and name its folder with
 * {@code -Domerta.previous.build=FOLDER}. On a busy computer, lower {@code -Domerta.clock.rate}.
 */
@EnabledIfSystemProperty(named = "omerta.previous.build", matches = ".+")
@Timeout(3_600)
class MixedRestoreIT {
    private static final List<String> MEMBERS = List.of("old1", "old2", "new1", "new2");
    private static final int RATE = Integer.getInteger("omerta.clock.rate", 30);
    private static final Duration PATIENCE = Duration.ofHours(4);

    private final Set<String> previous = new TreeSet<>(MEMBERS.subList(0, 2));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path temporary;

    private LocalNetwork network;
    private FastClock clock;

    @BeforeEach
    void open() throws Exception {
        network = new LocalNetwork(temporary);
        clock = new FastClock(temporary);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void bothReleasesConfirmEachOthersPaymentsAndThoseOfRestoredMembers() throws Exception {
        found();
        pay("old1", "new2", 11);
        pay("new1", "old2", 7);
        awaitFree("111", "107");

        restoreFromKeys("new1");
        pay("new1", "old2", 80);

        freezeAndUpgrade("old1");
        pay("old1", "old2", 60);
        pay("old1", "new2", 2);
        awaitFree("113", "247");

        passUntil("all ledgers agree", () -> MEMBERS.stream()
                .allMatch(member -> balancesOf(member).size() == 1));
        for (String member : MEMBERS) {
            System.out.println(member + " in the other three ledgers: " + balancesOf(member));
            assertEquals(
                    0, network.ask(member, "status").path("accusations_proved").asInt(-1), member);
        }
    }

    private void found() throws Exception {
        List<String> init = new ArrayList<>(List.of("init", "--money", "100"));
        for (String member : MEMBERS.subList(1, 4)) {
            init.addAll(List.of("--founder", network.run(member, "identity").field("peer") + "=100"));
        }
        run("old1", init.toArray(String[]::new)).succeeded();
        run("old1", "backup", temporary.resolve("old1.backup").toString()).succeeded();
        start("old1");
        for (String member : MEMBERS.subList(1, 4)) {
            run(member, "join", network.invite("old1")).succeeded();
            start(member);
        }
        passUntil("all are ready", () -> MEMBERS.stream().allMatch(this::canPay));
    }

    private void restoreFromKeys(String member) throws Exception {
        Path lost = loseDiskInPowerCut(member);
        Path keys = Files.createDirectory(temporary.resolve("keys"));
        // The configuration keeps the node on loopback.
        for (String file : List.of("identity.key", "network.key", "omerta.yaml")) {
            Files.copy(lost.resolve(file), keys.resolve(file));
        }
        run(member, "restore", keys.toString(), "--invite", network.invite("old2"))
                .succeeded();
        start(member);
        passUntil(member + " can pay", () -> canPay(member));
    }

    private void freezeAndUpgrade(String member) throws Exception {
        loseDiskInPowerCut(member);
        run(member, "restore", temporary.resolve(member + ".backup").toString()).succeeded();
        start(member);
        passUntil(
                member + " is frozen",
                () -> network.ask(member, "status").toString().contains("nobody who is connected has them"));
        network.stop(member);
        previous.remove(member);
        start(member);
        passUntil(member + " can pay", () -> canPay(member));
    }

    /** Returns where the folder is now. */
    private Path loseDiskInPowerCut(String member) throws Exception {
        for (String each : MEMBERS) {
            network.kill(each);
        }
        for (String each : MEMBERS) {
            if (!each.equals(member)) {
                start(each);
            }
        }
        return Files.move(network.folder(member).root(), temporary.resolve(member + ".lost"));
    }

    private boolean canPay(String member) {
        return network.ask(member, "status").path("ready").asBoolean()
                && !network.ask(member, "restore").has("waiting");
    }

    private void pay(String from, String to, int credits) {
        String said = network.run(from, "pay", network.key(to), Integer.toString(credits))
                .succeeded();
        assertTrue(said.startsWith("paid"), said);
    }

    private void awaitFree(String ofNew2, String ofOld2) throws InterruptedException {
        passUntil(
                "the payments are confirmed",
                () -> network.credits("new2", "free").equals(ofNew2)
                        && network.credits("old2", "free").equals(ofOld2));
    }

    /** An audit is the one command that shows another member's balance. */
    private Set<String> balancesOf(String member) {
        return MEMBERS.stream()
                .filter(auditor -> !auditor.equals(member))
                .map(auditor -> network.run(auditor, "supply", "--audit", network.key(member))
                        .out()
                        .lines()
                        .filter(line -> line.startsWith("confirmed"))
                        .findFirst()
                        .orElse("no answer from " + auditor))
                .collect(Collectors.toSet());
    }

    private void passUntil(String what, BooleanSupplier condition) throws InterruptedException {
        long began = System.nanoTime();
        Supplier<Duration> passed =
                () -> Duration.ofNanos(System.nanoTime() - began).multipliedBy(RATE);
        clock.setRate(RATE);
        while (!condition.getAsBoolean()) {
            assertTrue(
                    passed.get().compareTo(PATIENCE) < 0,
                    () -> "this did not happen: " + what
                            + MEMBERS.stream()
                                    .map(name -> "\n" + name + ": " + network.ask(name, "status")
                                            + network.ask(name, "wallet"))
                                    .toList());
            Thread.sleep(1_000);
        }
        clock.setRate(1);
        System.out.println(what + " after " + passed.get().toMinutes() + " min");
    }

    private void start(String member) throws Exception {
        Files.writeString(
                network.folder(member).config(),
                "listen: {address: 127.0.0.1, port: 0}\nadmin: {http: off}\nmachines: {names: \"127.0.0.1:9\"}\n");
        network.spawn(member, command(member, "start"));
    }

    private LocalNetwork.Result run(String member, String... words) throws Exception {
        Process process = new ProcessBuilder(command(member, words))
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new LocalNetwork.Result(process.waitFor(), said, "");
    }

    private List<String> command(String member, String... words) {
        List<String> line = new ArrayList<>(
                previous.contains(member)
                        ? LocalNetwork.java(
                                "-jar", System.getProperty("omerta.previous.build") + "/node/target/omerta.jar")
                        : LocalNetwork.java("-cp", System.getProperty("java.class.path"), Omerta.class.getName()));
        line.add("node");
        line.addAll(List.of(words));
        line.addAll(List.of("--data", network.folder(member).root().toString()));
        return clock.wrap(line);
    }
}
