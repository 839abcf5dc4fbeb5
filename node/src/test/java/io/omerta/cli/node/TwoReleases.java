package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A network with real VMs that an earlier release founds. The members "old1" and "old2" stay on that release. */
final class TwoReleases {
    static final List<String> MEMBERS = List.of("old1", "old2", "new1", "new2");

    private final LocalNetwork network;
    private final Path temporary;
    private final String build;

    /** @param build the folder of the earlier release's built checkout */
    TwoReleases(LocalNetwork network, Path temporary, String build) {
        this.network = network;
        this.temporary = temporary;
        this.build = build;
    }

    private List<String> command(boolean isOlder, String node, String... words) {
        List<String> line = new ArrayList<>(
                isOlder
                        ? LocalNetwork.java("-jar", build + "/node/target/omerta.jar")
                        : LocalNetwork.java("-cp", System.getProperty("java.class.path"), Omerta.class.getName()));
        line.addAll(List.of(
                words[0], words[1], "--data", network.folder(node).root().toString()));
        line.addAll(List.of(words).subList(2, words.length));
        return line;
    }

    /** Runs {@code omerta WORDS} with the build that the node is on. */
    LocalNetwork.Result run(String node, String... words) throws IOException, InterruptedException {
        return run(command(node.startsWith("old"), node, words));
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

    LocalNetwork.Result older(String node, String... words) throws IOException, InterruptedException {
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

    void found() throws IOException, InterruptedException {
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
    void rentAndPay(String consumer, String provider) throws IOException, InterruptedException {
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
}
