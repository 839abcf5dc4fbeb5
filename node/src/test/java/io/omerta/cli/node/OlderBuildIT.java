package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A network that commit f1a86541 founds and half of which stays on it, with real VMs. Build that commit elsewhere, and name its folder
 * with {@code -Domerta.older.build=FOLDER}.
 */
@EnabledIfSystemProperty(named = "omerta.older.build", matches = ".+")
@Timeout(1_200)
class OlderBuildIT {
    private static final List<String> MEMBERS = List.of("old1", "old2", "new1", "new2");

    @TempDir
    private Path temporary;

    private LocalNetwork network;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private List<String> command(boolean isOlder, String node, String... words) {
        List<String> line = new ArrayList<>(
                isOlder
                        ? LocalNetwork.java(
                                "-jar", System.getProperty("omerta.older.build") + "/node/target/omerta.jar")
                        : LocalNetwork.java("-cp", System.getProperty("java.class.path"), Omerta.class.getName()));
        line.addAll(List.of(
                words[0], words[1], "--data", network.folder(node).root().toString()));
        line.addAll(List.of(words).subList(2, words.length));
        return line;
    }

    private LocalNetwork.Result run(List<String> command) throws IOException, InterruptedException {
        Path out = temporary.resolve("out");
        Path err = temporary.resolve("err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            process.getOutputStream().close();
            return new LocalNetwork.Result(process.waitFor(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroy();
        }
    }

    private LocalNetwork.Result older(String node, String... words) throws IOException, InterruptedException {
        return run(command(true, node, words));
    }

    private void start(String node) throws IOException, InterruptedException {
        network.configure(node, "{kind: qemu, price: 3.6, names: \"127.0.0.1:9\"}");
        ImageStore images = new ImageStore(network.folder(node).images());
        Image image = Guests.image(Guests.store());
        for (Image.Part part : image.parts()) {
            images.add(part.role(), Guests.store().file(part));
        }
        images.name("small", image);
        if (node.startsWith("old")) {
            network.spawn(node, command(true, node, "node", "start"));
        } else {
            network.start(node);
        }
    }

    private void found() throws IOException, InterruptedException {
        List<String> init = new ArrayList<>(List.of("node", "init", "--money", "100"));
        for (String member : MEMBERS.subList(1, 4)) {
            init.addAll(List.of("--founder", network.run(member, "identity").field("peer") + "=100"));
        }
        older("old1", init.toArray(String[]::new)).succeeded();
        start("old1");
        older("new1", "node", "join", network.invite("old1")).succeeded(); // and is then upgraded
        start("new1");
        network.run("new2", "join", network.invite("old1")).succeeded();
        start("new2");
        older("old2", "node", "join", network.invite("new2")).succeeded();
        start("old2");
    }

    /** The command sleeps because only whole seconds are billed. */
    private void rentAndPay(String consumer, String provider) throws IOException, InterruptedException {
        boolean isOlder = consumer.startsWith("old");
        assertEquals(
                "42\n",
                run(command(
                                isOlder,
                                consumer,
                                "machine",
                                "run",
                                "--from",
                                network.key(provider),
                                "--",
                                "sh",
                                "-c",
                                "sleep 3; expr 6 '*' 7"))
                        .succeeded());
        network.await("the rental is settled", () -> !network.credits(consumer, "spent")
                .equals("0"));
        long rentMicros = Amount.micros(network.credits(consumer, "spent"));
        assertTrue(run(command(isOlder, consumer, "node", "pay", network.key(provider), "5"))
                .succeeded()
                .startsWith("paid"));
        assertEquals(Amount.text(rentMicros + 5_000_000), network.credits(provider, "earned"));
    }

    @Test
    void bothBuildsRentAndPayEachOtherUntilTheNetworkSwitches() throws Exception {
        Guests.qemu();
        found();
        network.run("new2", "supply", "--reserve", "50").succeeded();
        network.run("new2", "admit", network.key("old2")).succeeded();
        rentAndPay("old1", "new1");
        rentAndPay("new1", "old1");
        network.await("an older member takes a portion", () -> network.credits("old2", "earned")
                .equals("20"));

        String announced =
                network.run("new1", "money", "--grace", "14", "--hours", "0").succeeded();
        for (String member : MEMBERS) {
            assertEquals(
                    member.startsWith("old"),
                    announced.contains("must upgrade first: " + ShortPeerId.of(network.id(member))),
                    announced);
        }
        older("newcomer", "node", "join", network.invite("new1")).refused("upgrade omerta");
        network.stop("new1");
        network.start("new1");
        network.run("new1", "pay", network.key("old1"), "1").refused("nothing was paid", "older program");
    }

    @Test
    void theOlderBuildJoinsANetworkWithoutGrace() throws Exception {
        network.create("new1", "init", "--grace", "0");
        network.start("new1");
        older("old1", "node", "join", network.invite("new1")).succeeded();
        assertEquals(-1, Files.mismatch(temporary.resolve("new1/terms"), temporary.resolve("old1/terms")));
    }
}
