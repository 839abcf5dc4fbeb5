package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.EventLog;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.RunningNode;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Live nodes on loopback, known by name and operated through the command line. They share one clock. */
final class LocalNetwork implements AutoCloseable {
    /** What an admission creates, unless the network was founded with another {@code --grant}. */
    static final long GRANT_MICROS = 320_000_000;

    /** What each payment or rental costs its payer. */
    static final long FEE_MICROS = 1_000;

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration STEP = Duration.ofSeconds(20);
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("omerta.patience.seconds", 180));

    /** What a command did. */
    record Result(int status, String out, String err) {
        String succeeded() {
            assertEquals(0, status, out + err);
            return out;
        }

        String field(String name) {
            return succeeded()
                    .lines()
                    .filter(line -> line.startsWith(name + ": "))
                    .findFirst()
                    .orElseThrow()
                    .substring(name.length() + 2);
        }

        void refused(String... parts) {
            assertEquals(3, status, out + err);
            Stream.of(parts).forEach(part -> assertTrue(err.contains(part), err));
        }
    }

    private final Path root;
    private final SkippingClock clock;
    private final Map<String, RunningNode> nodes = new LinkedHashMap<>();
    private final Map<String, Process> processes = new LinkedHashMap<>();

    LocalNetwork(Path root) throws IOException {
        this.root = root;
        this.clock = new SkippingClock(root.resolve("clock"));
    }

    NodeFolder folder(String name) {
        return new NodeFolder(root.resolve(name));
    }

    PeerId id(String name) {
        return folder(name).preparedId(null);
    }

    String key(String name) {
        return id(name).toHex();
    }

    String shortId(String name) {
        return ShortPeerId.of(id(name)).hex();
    }

    RunningNode running(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    /** Runs {@code omerta node WORDS} on a node's folder. */
    Result run(String name, String... words) {
        return run("node", name, List.of(words));
    }

    /** The same for {@code omerta machine}. */
    Result machine(String name, String... words) {
        return run("machine", name, List.of(words));
    }

    /** Starts a command in a VM, from a process of its own: in this one, its ssh would take the input of the test runner. */
    Process exec(String name, String vm, String... command) throws IOException {
        List<String> line = new ArrayList<>(java("-cp", System.getProperty("java.class.path"), Omerta.class.getName()));
        line.addAll(List.of("machine", "exec", "--data=" + folder(name).root(), vm, "--"));
        line.addAll(List.of(command));
        return new ProcessBuilder(line).redirectErrorStream(true).start();
    }

    Result run(String group, String name, List<String> words) {
        List<String> line = new ArrayList<>(List.of(group));
        line.addAll(words);
        int end = line.contains("--") ? line.indexOf("--") : line.size();
        line.addAll(end, List.of("--data", folder(name).root().toString()));
        Transcript transcript = Transcript.ofFiles();
        int status = Omerta.run(transcript.terminal(), line.toArray(String[]::new));
        return new Result(status, transcript.out(), transcript.err());
    }

    /** The JSON answer to a command without arguments; a missing node if the node does not answer. */
    JsonNode ask(String name, String command) {
        try {
            return DeskClient.ask(
                    folder(name).machineSocket(), JSON.createObjectNode().put("command", command));
        } catch (IOException notRunning) {
            return JSON.missingNode();
        }
    }

    /** What {@code history --json} prints. */
    JsonNode exported(String name) {
        try {
            return JSON.readTree(run(name, "history", "--json").succeeded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The export of a node, once the Python checker has confirmed its ledgers. */
    JsonNode checkedHistory(String name) throws Exception {
        Path file = Files.writeString(
                root.resolve(name + "-history.json"),
                run(name, "history", "--json").succeeded());
        ClientTools.run(root, "python3", ClientTools.PYTHON_SOURCE.resolve("src/omerta/ledger.py"), file);
        return JSON.readTree(file.toFile());
    }

    String credits(String name, String field) {
        return ask(name, "wallet").path(field + "_credits").asText();
    }

    /** Reads the history of a node in this process. */
    <T> T read(String name, Function<History, T> question) {
        return running(name).look(peer -> question.apply(peer.ledger().node().history()));
    }

    /** The balance of {@code account}, as the node {@code at} counts it. */
    long balanceMicros(String at, String account) {
        PeerId id = id(account);
        return read(at, history -> history.ledger().balanceMicros(id));
    }

    void awaitBalance(String account, long micros, String... at) throws InterruptedException {
        for (String node : at) {
            await(node + " counts " + micros + " for " + account, () -> balanceMicros(node, account) == micros);
        }
    }

    void awaitSteward(String steward, String... at) throws InterruptedException {
        PeerId id = id(steward);
        for (String node : at) {
            await(
                    node + " follows " + steward,
                    () -> read(node, history -> history.members().steward()).equals(id));
        }
    }

    String warnings(String name) {
        return ask(name, "status").path("warnings").toString();
    }

    /** Returns the first warning or note with some words. */
    String awaitWarning(String name, String phrase) throws InterruptedException {
        List<String> found = new ArrayList<>();
        await(name + " warns: " + phrase, () -> {
            JsonNode status = ask(name, "status");
            Stream.of("warnings", "notes")
                    .flatMap(key -> status.path(key).valueStream())
                    .map(JsonNode::asText)
                    .filter(text -> text.contains(phrase))
                    .forEach(found::add);
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    void awaitNoWarning(String... at) throws InterruptedException {
        for (String name : at) {
            await(name + " has no warning", () -> warnings(name).equals("[]"));
        }
    }

    /** Of a running node. */
    String nameOf(String shortId) {
        return names().stream()
                .filter(name -> shortId(name).equals(shortId))
                .findFirst()
                .orElseThrow();
    }

    /** Stops a node, and takes its folder away. Returns where that is now. */
    Path loseDisk(String name) throws IOException {
        stop(name);
        return Files.move(
                folder(name).root(), Files.createTempDirectory(root, "lost").resolve(name));
    }

    /** Stops a node, and copies its folder. A node that goes back to the copy does not know that. */
    Path snapshot(String name) throws Exception {
        stop(name);
        Path copy = Files.createTempDirectory(root, "snapshot").resolve(name);
        ClientTools.run(root, "cp", "-a", folder(name).root(), copy);
        // As on a disk that is put back as a whole: the key is the same file, and the mark that names it is no copy.
        Files.delete(copy.resolve("identity.key"));
        Files.createLink(copy.resolve("identity.key"), folder(name).root().resolve("identity.key"));
        String mark = Files.readString(copy.resolve("origin"));
        Files.delete(copy.resolve("origin"));
        Files.writeString(copy.resolve("origin"), mark);
        return copy;
    }

    /** Leaves the node stopped. */
    void rollBack(String name, Path snapshot) throws IOException {
        loseDisk(name);
        Files.move(snapshot, folder(name).root());
    }

    void configure(String name, String machines) throws IOException {
        Files.writeString(
                folder(name).config(),
                "listen: {address: 127.0.0.1, port: 0}\nadmin: {http: off}\nmachines: " + machines + "\n");
    }

    /** Founds a network with {@code create}. Its steward does not run yet. */
    void found(String steward, String... options) throws IOException {
        create(steward, Stream.concat(Stream.of("create"), Stream.of(options)).toArray(String[]::new));
    }

    /** Founds a network, starts its steward, and has the members join and be admitted one by one. */
    void foundWith(String steward, String... members) throws IOException, InterruptedException {
        found(steward);
        start(steward);
        for (String member : members) {
            join(member, steward);
            admit(steward, member);
        }
    }

    /** Admits running members, and waits until each has its grant and every running node has the list. */
    void admit(String steward, String... members) throws InterruptedException {
        run(
                        "node",
                        steward,
                        Stream.concat(Stream.of("admit"), Stream.of(members).map(this::key))
                                .toList())
                .succeeded();
        String list = listNumber(steward);
        for (String name : names()) {
            await(name + " has the list " + list, () -> listNumber(name).equals(list));
        }
        for (String member : members) {
            await(
                    member + " has its grant",
                    () -> ask(member, "wallet").path("grant_credits").asDouble() > 0);
        }
    }

    private String listNumber(String name) {
        return ask(name, "status").path("member_list").asText().replaceFirst(" with .*", "");
    }

    /** Makes a node's folder by a command such as {@code join}, for loopback and with processes in place of VMs. */
    void create(String name, String... words) throws IOException {
        run(name, words).succeeded();
        configure(name, "{kind: process}");
    }

    String invite(String name) {
        return run(name, "invite", "127.0.0.1:" + ask(name, "status").path("port"))
                .field("invite");
    }

    void join(String name, String inviter) throws IOException, InterruptedException {
        create(name, "join", invite(inviter));
        start(name);
    }

    /** Starts a node in this process, and waits until it is connected to all others. */
    void start(String name) throws IOException, InterruptedException {
        launch(name);
        awaitConnections(name);
    }

    /** Starts a node that the others may turn away. */
    void launch(String name) throws IOException {
        pointToOthers(name);
        nodes.put(name, start(folder(name), clock));
    }

    static RunningNode start(NodeFolder folder, HostClock clock) {
        return RunningNode.start(new RunningNode.Start(
                folder,
                NodeConfig.read(folder.config()),
                null,
                clock,
                new EventLog(System.err, ConfigKey.LogLevel.ERROR, ConfigKey.LogFormat.TEXT)));
    }

    /** Starts a node in a process of its own. */
    void spawn(String name) throws IOException, InterruptedException {
        spawn(
                name,
                java(
                        "-cp",
                        System.getProperty("java.class.path"),
                        LocalNetwork.class.getName(),
                        folder(name).root().toString()));
    }

    void spawn(String name, List<String> command) throws IOException, InterruptedException {
        pointToOthers(name);
        processes.put(
                name,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(root.resolve(name + ".log").toFile())
                        .start());
        awaitConnections(name);
    }

    static List<String> java(String... arguments) {
        return Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1"),
                        Stream.of(arguments))
                .toList();
    }

    /** Runs the node of a folder until standard input ends, as it does with the test's process. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        try (RunningNode unused = start(new NodeFolder(folder), new SkippingClock(folder.resolveSibling("clock")))) {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Ports change with every start. */
    private void pointToOthers(String name) throws IOException {
        Path config = folder(name).config();
        List<String> others = names().stream()
                .map(other ->
                        "\"" + key(other) + "@127.0.0.1:" + ask(other, "status").path("port") + "\"")
                .toList();
        Files.writeString(
                config, Files.readString(config).replaceAll("bootstrap: .*\n", "") + "bootstrap: " + others + "\n");
    }

    List<String> names() {
        return Stream.concat(nodes.keySet().stream(), processes.keySet().stream())
                .toList();
    }

    private void awaitConnections(String name) throws InterruptedException {
        await(
                name + " is connected",
                () -> names().stream()
                        .allMatch(each ->
                                ask(each, "status").path("peers_connected").asInt(-1) >= names().size() - 1));
    }

    void startAll(String... names) throws IOException, InterruptedException {
        for (String name : names) {
            start(name);
        }
    }

    void stopAll(String... names) {
        Stream.of(names).forEach(this::stop);
    }

    void stop(String name) {
        Optional.ofNullable(nodes.remove(name)).ifPresent(RunningNode::close);
        Optional.ofNullable(processes.remove(name)).ifPresent(process -> {
            process.destroy();
            process.onExit().join();
        });
    }

    /** Writes a line to the standard input of a node's process. */
    void tell(String name, String line) throws IOException {
        OutputStream input = Objects.requireNonNull(processes.get(name)).getOutputStream();
        input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    /** Sends a node's process a signal, such as STOP. */
    void signal(String name, String signal) throws IOException, InterruptedException {
        long pid = Objects.requireNonNull(processes.get(name)).pid();
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid)
                        .start()
                        .waitFor());
    }

    /** {@code kill -9}. */
    void kill(String name) throws InterruptedException {
        Objects.requireNonNull(processes.remove(name)).destroyForcibly().waitFor();
    }

    /** Lets time pass in steps that are short enough for the nodes to stay online. */
    void pass(Duration time) throws InterruptedException {
        for (long step = 0; step < time.dividedBy(STEP); step++) {
            clock.skip(STEP);
            names().forEach(name -> ask(name, "chain")); // wakes its timers
            Thread.sleep(15);
        }
    }

    /** All that nodes in this process sign until {@link #releaseClock} has the same date, however slow the computer is. */
    void holdClock() {
        clock.hold();
    }

    void releaseClock() {
        clock.release();
    }

    /** As if all computers were suspended until the next midnight, UTC. */
    void skipToNextDay() {
        long day = Duration.ofDays(1).toNanos();
        clock.skip(Duration.ofNanos(day - clock.wallNanos() % day).plusSeconds(1));
    }

    /** As if all computers were suspended. */
    void skip(Duration time) {
        clock.skip(time);
    }

    /** Waits while the clock runs some hundred times as fast. */
    void passUntil(String what, BooleanSupplier condition) throws InterruptedException {
        await(what, condition, STEP);
    }

    void await(String what, BooleanSupplier condition) throws InterruptedException {
        await(what, condition, Duration.ZERO);
    }

    private void await(String what, BooleanSupplier condition, Duration skipped) throws InterruptedException {
        long began = System.nanoTime();
        long until = began + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - until < 0,
                    () -> "this did not happen: " + what
                            + names().stream()
                                    .map(name -> "\n" + name + ": " + ask(name, "wallet") + "\n" + ask(name, "status"))
                                    .toList());
            pass(skipped);
            // On a busy computer, frequent questions would take the time that the nodes need.
            long waitedMillis = skipped.isZero() ? (System.nanoTime() - began) / 1_000_000 : 0;
            Thread.sleep(Math.min(2_000, 100 + waitedMillis / 10));
        }
    }

    @Override
    public void close() {
        names().forEach(this::stop);
    }
}
