package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.machine.MachineCommand;
import io.omerta.cli.swarm.SwarmCommand;
import io.omerta.node.machine.Guests;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.wallet.Amount;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls each command of {@code machine} and {@code swarm}, each route of the local API and each MCP tool about VMs on protocol v3,
 * with real guests that are paid for. A new one fails here until it has a call.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1_800)
class InterfacesOnV3IT {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Map<String, Object> SMALL =
            Map.of("image", "small", "cpus", 1, "memory_bytes", 192 << 20, "seconds", 3_600);

    private final Set<String> called = new TreeSet<>();
    private Path folder;
    private LocalNetwork network;
    private long earnedMicros;
    private PrintStream toAgentServer;
    private BufferedReader fromAgentServer;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        Guests.qemu();
        folder = temporary;
        network = new LocalNetwork(folder);
        network.create("ann", "create");
        network.configure("ann", "{kind: qemu, count: 2, price: 1}");
        Guests.copyImage(network.folder("ann").images());
        network.start("ann");
        network.run("bob", "join", network.invite("ann")).succeeded();
        network.configure("bob", "{kind: none}");
        Guests.copyImage(network.folder("bob").images());
        network.start("bob");
        network.run("ann", "admit", network.key("bob")).succeeded();
        network.await("an offer", () -> network.machine("bob", "offers").out().contains(" 1 "));
        network.await("the grant", () -> network.credits("bob", "free").equals("320"));
    }

    @AfterEach
    void allIsPaidAndNothingStaysLocked() throws Exception {
        network.await(
                "the closings",
                () -> network.credits("bob", "locked").equals("0")
                        && network.credits("bob", "spent").equals(network.credits("ann", "earned")));
        long before = earnedMicros;
        earnedMicros = Amount.micros(network.credits("ann", "earned"));
        assertTrue(earnedMicros > before);
        network.checkedHistory("bob");
        called.clear();
    }

    @AfterAll
    void stop() {
        if (network != null) {
            network.close();
        }
    }

    private void assertAllCalled(Stream<String> names) {
        List<String> all = names.toList();
        assertTrue(all.size() > 10, all.toString());
        assertEquals(
                List.of(), all.stream().filter(name -> !called.contains(name)).toList(), "never called on protocol v3");
    }

    @Test
    void everyCommandWorks() throws Exception {
        command("machine", "offers");
        command("machine", "image", "list");
        String vm = command("machine", "request", "--memory", "192MiB", "--time", "1h")
                .strip();
        assertTrue(command("machine", "list", "--json").contains(vm));
        Path file = Files.writeString(folder.resolve("input"), "six times seven");
        command("machine", "copy", file.toString(), vm + ":/tmp");
        assertTrue(process("", "machine", "exec", vm, "--", "cat /tmp/input").contains("six times seven"));
        assertTrue(process("echo $((6 * 7))", "machine", "ssh", vm).contains("42"));
        assertTrue(process("", "machine", "connect", vm, "22").contains("SSH-2.0"));
        assertTrue(command("machine", "ssh-config").contains(".omerta"));
        command("machine", "forward", vm, "0:22");
        String background = command(
                        "machine", "exec", "--background", "--cwd", "/tmp", "--env", "A=b", vm, "--", "echo $PWD $A")
                .strip();
        assertEquals("/tmp b\n", command("machine", "output", "-f", vm, background));
        assertTrue(command("machine", "kill", vm, background).contains("status 0"));
        command("machine", "save", vm, "with-input");
        assertTrue(command("machine", "image", "list").contains("with-input: 1 MiB of files saved on small"));
        command("machine", "console", vm);
        command("machine", "extend", vm, "--time", "2h");
        command("machine", "release", vm);
        assertTrue(process(
                        "",
                        "machine",
                        "run",
                        "--image",
                        "with-input",
                        "--cwd",
                        "/tmp",
                        "--memory",
                        "192MiB",
                        "--",
                        "uname; cat input")
                .contains("Linux\nsix times seven"));
        command("machine", "image", "remove", "with-input");

        String out = folder.resolve("results").toString();
        List<String> earlier = jobIds();
        called.add("swarm run");
        network.run(
                "swarm",
                "bob",
                List.of("run", "--count", "1", "--tries", "1", "--memory", "192MiB", "--out", out, "--", "false"));
        List<String> jobs = new ArrayList<>(jobIds());
        jobs.removeAll(earlier);
        assertEquals(1, jobs.size(), jobs.toString());
        String job = jobs.get(0);
        command("swarm", "retry", job, "--out", out, "--", "echo again");
        assertTrue(command("swarm", "logs", job, "0").contains("again"));
        command("swarm", "results", job, "--out", folder.resolve("copy").toString());
        assertTrue(command("swarm", "results", job, "--table").matches("(?s) +task .*\n +0 +0 +again\\s*"));
        command("swarm", "end", job);

        assertAllCalled(Stream.of(
                        MachineCommand.commandLine(Transcript.ofFiles().terminal()),
                        SwarmCommand.commandLine(Transcript.ofFiles().terminal()))
                .flatMap(group ->
                        group.getSubcommands().keySet().stream().map(name -> group.getCommandName() + " " + name)));
    }

    /** The other tests leave their jobs on the same node. */
    private List<String> jobIds() throws IOException {
        return JSON.readTree(command("swarm", "list", "--json")).findValuesAsText("id");
    }

    private String command(String group, String... words) {
        called.add(group + " " + words[0]);
        return network.run(group, "bob", List.of(words)).succeeded();
    }

    /** For commands that pass their standard streams on. */
    private String process(String input, String group, String name, String... words) throws Exception {
        called.add(group + " " + name);
        List<Object> line = new ArrayList<>(
                List.of("sh", "-c", "echo \"$0\" | \"$@\" >output; status=$?; cat -v output; exit $status", input));
        line.addAll(omerta(group, name));
        line.addAll(List.of(words));
        return ClientTools.run(folder, line.toArray());
    }

    private List<String> omerta(String... words) {
        List<String> line = new ArrayList<>(
                LocalNetwork.java("-cp", System.getProperty("java.class.path"), Omerta.class.getName()));
        line.addAll(List.of(words));
        line.addAll(List.of("--data", network.folder("bob").root().toString()));
        return line;
    }

    @Test
    void everyRouteWorks() throws Exception {
        assertTrue(route("bob", "version", Map.of()).path("ready").asBoolean());
        assertEquals(1, route("bob", "offers", Map.of()).path("offers").size());
        // The other tests leave saved images on the same node.
        assertTrue(route("bob", "images", Map.of()).findValuesAsText("name").contains("small"));
        String vm = route("bob", "request", SMALL).path("id").asText();
        for (String name : List.of("find", "keep")) {
            route("bob", name, Map.of("id", vm));
        }
        assertTrue(route("bob", "list", Map.of()).findValuesAsText("id").contains(vm));
        route("bob", "extend", Map.of("id", vm, "seconds", 7_200));
        assertTrue(route("bob", "forward", Map.of("id", vm, "machine_port", 22, "local_port", 0))
                        .path("port")
                        .asInt()
                > 0);
        assertEquals(
                7,
                route("bob", "exec", Map.of("id", vm, "line", "exit 7"))
                        .path("exit_code")
                        .asInt());
        Path file = Files.writeString(folder.resolve("up"), "there and back");
        route("bob", "upload", Map.of("id", vm, "local", file.toString(), "path", "/tmp/up"));
        route(
                "bob",
                "download",
                Map.of(
                        "id",
                        vm,
                        "path",
                        "/tmp/up",
                        "local",
                        folder.resolve("down").toString()));
        assertEquals(-1, Files.mismatch(file, folder.resolve("down")));
        route("bob", "write_file", Map.of("id", vm, "path", "note", "content", "aGk="));
        assertEquals(
                "aGk=",
                route("bob", "read_file", Map.of("id", vm, "path", "note"))
                        .path("content")
                        .asText());
        Map<String, Object> process = Map.of(
                "id",
                vm,
                "process",
                route("bob", "exec", Map.of("id", vm, "line", "sleep 900", "background", true))
                        .path("process")
                        .asText());
        assertTrue(route("bob", "process_output", process).path("running").asBoolean());
        assertEquals(
                137, route("bob", "process_kill", process).path("exit_code").asInt());
        route("bob", "save_image", Map.of("id", vm, "name", "noted"));
        assertTrue(route("bob", "remove_image", Map.of("name", "noted"))
                        .path("freed_bytes")
                        .asLong()
                > 0);
        assertTrue(assertThrows(
                        RentException.class, () -> route("bob", "pull_image", Map.of("name", "127.0.0.1:9/app:1")))
                .getMessage()
                .contains("renting.registries"));
        assertTrue(route("bob", "status", Map.of()).path("ready").asBoolean());
        route("ann", "pay", Map.of("peer", network.key("bob"), "amount", "0.5", "id", "invoice 7"));
        assertEquals(
                route("ann", "wallet", Map.of()).at("/payments/0/credits"),
                route("ann", "history", Map.of()).requiredAt("/payments/0/credits"));
        assertEquals(1, route("ann", "rented_out", Map.of()).path("machines").size());
        route("bob", "release", Map.of("id", vm));
        assertTrue(
                route("ann", "take_back", Map.of("seconds", 0)).path("paused").asBoolean());

        // These wait for the paused provider, which spares more guests their boot.
        Map<String, Object> order = Map.of(
                "line",
                "true",
                "count",
                1,
                "machines",
                1,
                "tries",
                1,
                "machine",
                SMALL,
                "micros_max",
                5_000_000,
                "policy",
                Map.of("queue", true));
        Map<String, Object> job =
                Map.of("id", route("bob", "job_submit", order).path("id").asText());
        try (SocketChannel unused = open("job_hold", job)) {
            route("bob", "job", job);
            assertEquals(0, route("bob", "job_table", job).required("rows").size());
            assertTrue(route("bob", "job_log", Map.of("id", job.getOrDefault("id", ""), "task", 0))
                    .path("running")
                    .asBoolean());
            assertTrue(route("bob", "job_list", Map.of()).path("jobs").size() > 0);
            route("bob", "job_end", job);
        }
        network.await(
                "the job's end",
                () -> !network.run("swarm", "bob", List.of("list")).out().contains("running"));
        route("bob", "job_retry", job);
        route("bob", "job_end", job);
        network.run("ann", "resume").succeeded();
        try (SocketChannel pool = open("pool", Map.of("line", "true", "micros_max", 5_000_000, "machine", SMALL))) {
            BufferedReader lines = new BufferedReader(Channels.newReader(pool, StandardCharsets.UTF_8));
            JsonNode line = JSON.readTree(lines.readLine());
            while (line.has("say")) {
                line = JSON.readTree(lines.readLine());
            }
            assertTrue(line.has("pool"), line.toString());
            route("bob", "pool_scale", Map.of("id", line.at("/pool/id").asText(), "size", 0));
        }

        assertAllCalled(Files.readAllLines(Path.of("../docs", "clients.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Pattern.compile("`(\\w+)`")
                        .matcher(line.split("\\|", 3)[1])
                        .results())
                .map(name -> name.group(1)));
    }

    private ObjectNode request(String route, Map<String, Object> fields) {
        called.add(route);
        return JSON.<ObjectNode>valueToTree(fields).put("command", route).put("api", 1);
    }

    private JsonNode route(String node, String name, Map<String, Object> fields) throws IOException {
        return DeskClient.ask(network.folder(node).machineSocket(), request(name, fields));
    }

    /** For routes whose work lasts as long as their connection. */
    private SocketChannel open(String name, Map<String, Object> fields) throws IOException {
        SocketChannel channel = SocketChannel.open(
                UnixDomainSocketAddress.of(network.folder("bob").machineSocket()));
        channel.write(StandardCharsets.UTF_8.encode(request(name, fields) + "\n"));
        return channel;
    }

    @Test
    void everyMcpToolWorks(@TempDir Path out) throws Exception {
        Process server = new ProcessBuilder(
                        omerta("mcp", "--spend", "20", "--image", "shared", "--out", out.toString()))
                .redirectError(folder.resolve("mcp.log").toFile())
                .start();
        try {
            toAgentServer = new PrintStream(server.getOutputStream(), true, StandardCharsets.UTF_8);
            fromAgentServer = server.inputReader(StandardCharsets.UTF_8);
            rpc(
                    "initialize",
                    Map.of(
                            "protocolVersion",
                            "2025-06-18",
                            "capabilities",
                            Map.of(),
                            "clientInfo",
                            Map.of("name", "test", "version", "1")));
            toAgentServer.println("{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}");
            useTools(out);
            // The other tools run simulations, and use no node.
            assertAllCalled(rpc("tools/list", Map.of())
                    .path("tools")
                    .valueStream()
                    .map(tool -> tool.path("name").asText())
                    .filter(name -> !name.matches("(scenario|challenge|result)_.*")));
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    private void useTools(Path out) throws IOException, InterruptedException {
        tool("machine_offers", Map.of());
        tool("machine_images", Map.of());
        String vm = JSON.readTree(tool("machine_rent", Map.of("minutes", 30, "memory_mib", 192)))
                .path("id")
                .asText();
        assertTrue(tool("machine_list", Map.of()).contains(vm));
        tool("machine_extend", Map.of("machine", vm, "minutes", 60));
        tool("machine_forward", Map.of("machine", vm, "port", 22));
        tool("machine_write_file", Map.of("machine", vm, "path", "note", "text", "six times seven"));
        assertTrue(
                tool("machine_read_file", Map.of("machine", vm, "path", "note")).contains("six times seven"));
        tool("machine_download", Map.of("machine", vm, "path", "note", "local", "note"));
        assertEquals("six times seven", Files.readString(out.resolve("note")));
        tool("machine_upload", Map.of("machine", vm, "local", "note", "path", "again"));
        String handle = JSON.readTree(
                        tool("machine_run", Map.of("machine", vm, "command", "sleep 900", "background", true)))
                .path("handle")
                .asText();
        tool("machine_output", Map.of("handle", handle));
        tool("machine_kill", Map.of("handle", handle));
        Matcher note = Pattern.compile("answer_read with id (\\S+) ")
                .matcher(tool("machine_run", Map.of("machine", vm, "command", "seq 20000")));
        assertTrue(note.find());
        assertTrue(tool("answer_read", Map.of("id", note.group(1))).startsWith("1\n2\n"));
        tool("machine_save", Map.of("machine", vm, "name", "of-agent"));
        tool("machine_image_remove", Map.of("name", "of-agent"));
        command("machine", "save", vm, "shared");
        command("machine", "save", vm, "with-login");
        String images = tool("machine_images", Map.of());
        assertTrue(images.contains("shared") && !images.contains("with-login"), images);
        JsonNode refusal = rpc(
                "tools/call", Map.of("name", "machine_rent", "arguments", Map.of("minutes", 5, "image", "with-login")));
        assertTrue(refusal.toString().contains("shares its saved and private images with --image"), refusal.toString());
        tool("node_status", Map.of());
        tool("node_wallet", Map.of());
        tool("machine_save", Map.of("machine", vm, "name", "reused"));
        String ended = JSON.readTree(tool(
                        "swarm_run",
                        Map.of("command", "true", "count", 1, "image", "reused", "sum", "1", "background", true)))
                .path("job")
                .asText();
        tool("swarm_end", Map.of("job", ended));
        network.await(
                "the image is removed",
                () -> network.run("machine", "bob", List.of("image", "remove", "reused"))
                                .status()
                        == 0);
        command("machine", "save", vm, "reused");
        refusal = rpc("tools/call", Map.of("name", "swarm_retry", "arguments", Map.of("job", ended, "sum", "2")));
        assertTrue(refusal.toString().contains("shares its saved and private images with --image"), refusal.toString());
        network.run("machine", "bob", List.of("image", "remove", "small")).refused("could not be saved without it");
        tool("machine_release", Map.of("machine", vm));

        Map<String, Object> order =
                Map.of("command", "false", "count", 1, "machines", 1, "tries", 1, "memory_mib", 192, "sum", "3");
        JsonNode failed = JSON.readTree(tool("swarm_run", order));
        assertEquals(1, failed.path("failed").asInt(), failed.toString());
        String job = failed.path("job").asText();
        tool("swarm_retry", Map.of("job", job, "command", "true", "sum", "6"));
        String status = tool("swarm_status", Map.of("job", job, "wait_seconds", 600));
        assertEquals(1, JSON.readTree(status).path("succeeded").asInt(), status);
        tool("swarm_results", Map.of("job", job));
        tool("swarm_logs", Map.of("job", job, "task", 0));
        tool("swarm_end", Map.of("job", job));
    }

    private String tool(String name, Map<String, Object> arguments) throws IOException {
        called.add(name);
        JsonNode result = rpc("tools/call", Map.of("name", name, "arguments", arguments));
        assertFalse(result.path("isError").asBoolean(), name + ": " + result);
        return result.at("/content/0/text").asText();
    }

    private JsonNode rpc(String method, Map<String, Object> parameters) throws IOException {
        toAgentServer.println(JSON.writeValueAsString(
                Map.of("jsonrpc", "2.0", "id", method + called.size(), "method", method, "params", parameters)));
        JsonNode message = JSON.readTree(fromAgentServer.readLine());
        while (!message.has("id")) {
            message = JSON.readTree(fromAgentServer.readLine());
        }
        assertTrue(message.has("result"), message.toString());
        return message.path("result");
    }
}
