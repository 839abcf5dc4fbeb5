package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.RentedMachines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A provider's controls, on whole nodes. {@code -Domerta.machines=all} also builds images, one for arm64, and boots them. */
class ProvidingIT {
    @TempDir
    Path folder;

    private LocalNetwork network;

    @BeforeEach
    void found() throws IOException {
        Guests.qemu();
        network = new LocalNetwork(folder);
        network.found("ann");
    }

    @AfterEach
    void stop() {
        if (network != null) {
            network.close();
        }
    }

    private LocalNetwork.Result machine(String node, String line) {
        List<String> words = new ArrayList<>(List.of(("machine " + line).split(" ")));
        words.add(2, "--data=" + folder.resolve(node));
        Transcript transcript = Transcript.ofFiles();
        return new LocalNetwork.Result(
                Omerta.run(transcript.terminal(), words.toArray(String[]::new)), transcript.out(), transcript.err());
    }

    private void edit(String node, String from, String to) throws IOException {
        Path file = network.folder(node).config();
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private void offer(String keys) throws IOException {
        network.configure("ann", "{kind: qemu, " + keys + "}");
        network.run("ann", "reload").succeeded();
    }

    private void join(String node, String name) throws Exception {
        network.create(node, "join", network.invite("ann"));
        edit(node, "admin:", "name: " + name + "\nadmin:");
        network.start(node);
    }

    private String inVm(String id, String line) throws IOException {
        try (RentedMachines machines = new RentedMachines(network.folder("ann").machineSocket())) {
            return machines.run(id, line, new byte[0], 100).out().strip();
        }
    }

    @ParameterizedTest
    @EnumSource(Architecture.class)
    void aNodeWithoutNeighboursUsesItsOwnVmFree(Architecture architecture) throws Exception {
        if (architecture.isNative()) {
            Guests.copyImage(network.folder("ann").images());
        } else {
            assumeTrue("all".equals(System.getProperty("omerta.machines")), "needs -Domerta.machines=all");
        }
        network.configure(
                "ann",
                "{kind: qemu, price: 5, own_use: true, consumers: [], architecture: " + architecture.word() + "}");
        network.start("ann");
        network.await("it serves itself", () -> machine("ann", "list").status() == 0);
        machine("ann", "request --arch " + (architecture == Architecture.AMD64 ? "arm64" : "amd64"))
                .refused("runs " + architecture.word());

        String id =
                machine("ann", "request --allow none --price-max 0").succeeded().strip();

        assertEquals(architecture.kernelName(), inVm(id, "uname -m"));
        assertEquals(LocalNetwork.GRANT_MICROS, network.balanceMicros("ann", "ann"));
        offer("price: 5");
        assertFalse(machine("ann", "offers --json").succeeded().contains(network.key("ann")));
    }

    @Test
    void aNewcomerLearnsWhyItGetsNoVmBeforeAnImageIsSent() throws Exception {
        network.configure("ann", "{kind: qemu, consumers: [carol, dave]}");
        network.start("ann");
        join("eve", "carol");
        join("bob", "bob");
        network.await(
                "ann knows bob", () -> network.folder("ann").names().idOf("bob").isPresent());
        machine("eve", "request").refused("offers VMs");
        assertTrue(network.warnings("ann").contains("no peer is called carol, dave"));
        network.stop("eve");

        Guests.copyImage(network.folder("bob").images());
        for (String closed : List.of("count: 0", "consumers: []", "when: {hours: " + hoursFromNow(60, 120) + "}")) {
            offer(closed);
            machine("bob", "request").refused("offers VMs");
        }
        assertTrue(network.run("ann", "status").field("offer").contains("machines.when.hours"));
        offer("when: {hours: " + hoursFromNow(-30, 30) + "}");
        machine("bob", "request --time 2h").refused("closes in");

        offer("consumers: [bob]");
        machine("bob", "request").refused("0 are spendable", "omerta node admit " + network.shortId("bob"));
        try (Stream<Path> parts = Files.list(folder.resolve("ann/images/parts"))) {
            assertEquals(List.of(), parts.toList());
        }
    }

    @Test
    void aConsumerBringsTheImageThatItsProviderCannotBuild() throws Exception {
        HttpServer emptyMirror = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        emptyMirror.start();
        try {
            rentFromAProviderWithoutApt(
                    "http://127.0.0.1:" + emptyMirror.getAddress().getPort());
        } finally {
            emptyMirror.stop(0);
        }
    }

    private void rentFromAProviderWithoutApt(String mirror) throws Exception {
        Path programs = Files.createDirectory(folder.resolve("programs"));
        Files.createSymbolicLink(programs.resolve("apt-get"), Path.of("/bin/false"));
        network.start("ann");
        network.create("bob", "join", network.invite("ann"));
        network.configure("bob", "{kind: qemu, price: 0}");
        spawnBob("PATH=" + programs + ":" + System.getenv("PATH"), "OMERTA_DEBIAN_MIRROR=" + mirror);
        ImageStore images = new ImageStore(network.folder("ann").images());
        boolean builds = "all".equals(System.getProperty("omerta.machines"));
        if (!builds) { // as an earlier build may have left it
            Path stored = network.folder("ann").images();
            Guests.copyImage(stored);
            Files.move(
                    stored.resolve("small.json"),
                    stored.resolve("omerta-small-" + Architecture.host().word() + ".json"));
        }
        network.await("bob offers", () -> machine("ann", "offers --json").out().contains(network.key("bob")));
        machine("ann", "request --allow none").refused("needs its provider to be admitted, or named with --from");
        network.admit("ann", "bob");

        LocalNetwork.Result rented = machine("ann", "request --allow none");

        assertEquals("Linux", inVm(rented.succeeded().strip(), "uname"));
        assertEquals(builds, rented.err().contains("building the small image for"), rented.err());
        assertEquals(builds, images.find("small").isPresent());
        String log = Files.readString(folder.resolve("bob.log"));
        assertTrue(log.contains("cannot build the small image: cannot fetch busybox"), log);
        assertTrue(Files.isWritable(Path.of("/dev/kvm")) || log.contains("VMs are emulated"), log);
    }

    private void spawnBob(String... environment) throws Exception {
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(List.of(environment));
        command.addAll(LocalNetwork.java(
                "-cp",
                System.getProperty("java.class.path"),
                Omerta.class.getName(),
                "node",
                "start",
                "--data=" + folder.resolve("bob")));
        network.spawn("bob", command);
    }

    private static String hoursFromNow(int from, int until) {
        ZonedDateTime now = ZonedDateTime.now().truncatedTo(ChronoUnit.MINUTES);
        return "'" + now.plusMinutes(from).toLocalTime() + "-"
                + now.plusMinutes(until).toLocalTime() + "'";
    }

    @Test
    void aPaidRentalIsPricedBySizeShownDrainedAndLogged() throws Exception {
        Guests.program("chromium", "chromium");
        network.start("ann");
        network.create("bob", "join", network.invite("ann"));
        network.configure("bob", "{kind: qemu, price: 0, price_per_cpu: 2, price_per_gib: 4, pricing: fixed}");
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        edit("bob", "http: off", "http: '127.0.0.1:" + port + "', status_page: true");
        Guests.copyImage(network.folder("bob").images());
        Files.writeString(
                folder.resolve("bob/names"), ShortPeerId.of(network.id("ann")).hex() + " <i>ann</i>&amp;\n");
        spawnBob();
        network.admit("ann", "bob");
        network.await("bob offers", () -> machine("ann", "offers").out().contains("0+2/cpu+4/GiB"));
        machine("ann", "image fetch " + network.key("bob")).succeeded();
        assertTrue(new ImageStore(network.folder("ann").images()).isSound(Guests.image(Guests.store())));
        machine("ann", "request --price-max 3").refused("costs 4 credits");

        String id = machine("ann", "request --memory 256MiB --price-max 3 --allow none")
                .succeeded()
                .strip();

        FutureTask<LocalNetwork.Result> cancelled = drain();
        network.run("bob", "resume").succeeded();
        cancelled.get().refused("was resumed");
        FutureTask<LocalNetwork.Result> drain = drain();
        machine("ann", "request").refused("offers VMs");
        String page = inChromium("http://127.0.0.1:" + port + "/");
        for (String shown : List.of(
                "<td>" + id + "</td>",
                "<td>256 MiB</td><td>3</td>",
                "<td>&lt;i&gt;ann&lt;/i&gt;&amp;amp;</td>",
                "withdrawn: draining",
                "<th>Earned by lending</th>")) {
            assertTrue(page.contains(shown), shown + " is not in " + page);
        }
        assertFalse(page.contains("<i>"), page);
        assertEquals("alive", inVm(id, "sleep 2; echo alive"));
        assertFalse(drain.isDone());

        machine("ann", "release " + id).succeeded();
        drain.get(2, TimeUnit.MINUTES).succeeded();
        String spent = network.credits("ann", "spent");
        assertNotEquals("0", spent);
        String log = Files.readString(folder.resolve("bob.log"));
        assertTrue(
                log.matches("(?s).*rental started: vm " + id + ".*credits per hour 3\n.*rental ended: vm " + id
                        + ".*, credits " + spent + "\n.*"),
                spent + "\n" + log);
    }

    private FutureTask<LocalNetwork.Result> drain() throws InterruptedException {
        FutureTask<LocalNetwork.Result> command = new FutureTask<>(() -> network.run("bob", "stop", "--drain"));
        new Thread(command, "drain").start();
        network.await(
                "bob drains", () -> network.ask("bob", "drain").path("draining").asBoolean());
        return command;
    }

    private String inChromium(String address) throws Exception {
        Process browser = new ProcessBuilder(
                        "timeout",
                        "180",
                        "chromium",
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--no-proxy-server",
                        "--disable-background-networking",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--user-data-dir=" + folder.resolve("profile"),
                        "--dump-dom",
                        address)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String page = new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, browser.waitFor());
        return page;
    }

    @Test
    void wrongFirstSettingsCreateNoNodeAndRightOnesAreReadBack() throws Exception {
        network.run("bob", "create", "--name", "<b>").refused("--name", "letters");
        network.run("bob", "create", "--name", "3fa9").refused("hexadecimal id");
        network.run("bob", "create", "--share", "0,5").refused("--share", "comma");
        assertFalse(Files.exists(folder.resolve("bob")));
        network.start("ann");
        network.run("ann", "start", "--detach").refused("running already");

        network.run("bob", "join", "--share", network.invite("ann"), "--name", "null")
                .succeeded();
        network.run("eve", "create", "--share", "0.5").succeeded();

        NodeConfig bob = NodeConfig.read(network.folder("bob").config());
        assertTrue(bob.get(ConfigKey.MACHINES_OWN_USE));
        assertEquals("null", bob.get(ConfigKey.NAME));
        assertEquals(0, bob.get(ConfigKey.MACHINES_PRICE));
        assertEquals(500_000, NodeConfig.read(network.folder("eve").config()).get(ConfigKey.MACHINES_PRICE));
    }
}
