package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.agent.MachineTools;
import io.omerta.cli.agent.ToolArguments;
import io.omerta.node.api.VmRequests;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.consumer.RentingSteps;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.Uplink;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.rental.LockFees;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A provider is frozen during every kind of call on its real guest. With {@code -Domerta.machines=all} a second one is killed, and a
 * third loses its network. The times are the product's own; all calls wait side by side, so the test waits only once.
 */
@Timeout(1_200)
class LostVmIT {
    private static final List<String> PROVIDERS = "all".equals(System.getProperty("omerta.machines"))
            ? List.of("frozen", "killed", "cut")
            : List.of("frozen");
    private static final long LIMIT_MICROS = 20 * Credits.MICROS;
    private static final long HOUR_MICROS = 6 * Credits.MICROS;
    private static final double SECONDS_MAX = 45;
    private static final String PYTHON = """
            import omerta, sys
            try:
                omerta.Node(sys.argv[1]).vm(sys.argv[2]).run("touch /tmp/in/python; sleep 9000", timeout=3000)
            except omerta.VMLostError:
                sys.exit(69)
            """;

    @TempDir
    private Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final byte[] large = new byte[16 << 20];
    private LocalNetwork network;
    private Path socket;
    private RentedMachines machines;
    private MachineTools tools;

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        if (machines != null) {
            network.signal("frozen", "CONT");
            machines.close();
        }
        if (network != null) {
            network.close();
        }
    }

    private String tool(String name, Map<String, Object> arguments, Consumer<String> say) throws Exception {
        return tools.tools().stream()
                .filter(tool -> tool.name().equals(name))
                .findAny()
                .orElseThrow()
                .action()
                .run(new ToolArguments(arguments), say);
    }

    private JsonNode tool(String name, Map<String, Object> arguments) throws Exception {
        return new JsonMapper().readTree(tool(name, arguments, line -> {}));
    }

    private JsonNode entry(String id) {
        try {
            return machines.list()
                    .valueStream()
                    .filter(vm -> vm.path("id").asText().equals(id))
                    .findAny()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long paidMicros(String id) {
        return Amount.micros(entry(id).required("credits_paid").asText());
    }

    private long leftMicros() throws Exception {
        return Amount.micros(
                tool("machine_list", Map.of()).required("credits_left").asText());
    }

    private void found() throws Exception {
        Guests.qemu();
        network = new LocalNetwork(folder);
        network.found("ann");
        Guests.copyImage(network.folder("ann").images());
        network.start("ann");
        for (String name : PROVIDERS) {
            network.create(name, "join", network.invite("ann"));
            network.configure(name, "{kind: qemu, allow_unconfined: true, count: 2, price: 6, pricing: fixed}");
            if (name.equals("cut")) {
                network.start(name);
            } else {
                network.spawn(name);
            }
        }
        network.admit("ann", PROVIDERS.toArray(String[]::new));
        socket = network.folder("ann").machineSocket();
        machines = new RentedMachines(socket);
        tools = new MachineTools(machines, folder.resolve("spent.json"), LIMIT_MICROS, List.of("none"));
    }

    /** One VM with the calls that wait for it. Each gives the time at which it has ended as it should. */
    private final class Victim {
        final String provider;
        final String id;
        final String handle;
        final Map<String, Future<Long>> calls = new TreeMap<>();
        final List<String> progress = new CopyOnWriteArrayList<>();
        long failedNanos;

        Victim(String provider) throws Exception {
            this.provider = provider;
            this.id = tool(
                            "machine_rent",
                            Map.of("minutes", 60, "memory_mib", 192, "providers", List.of(network.key(provider))))
                    .required("id")
                    .asText();
            inVm("mkdir /tmp/in");
            this.handle = tool("machine_run", Map.of("machine", id, "command", "sleep 9000", "background", true))
                    .required("handle")
                    .asText();
        }

        String inVm(String line) {
            try {
                return machines.run(id, line, new byte[0], 1_000).out().strip();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void lost(String name, Executable call) {
            calls.put(name, threads.submit(() -> {
                assertThrows(VmLostException.class, call, name);
                return System.nanoTime();
            }));
        }

        void exits(String name, Callable<Integer> call) {
            calls.put(name, threads.submit(() -> {
                assertEquals(69, call.call(), name);
                return System.nanoTime();
            }));
        }

        void beginCalls() throws Exception {
            lost(
                    "MCP run",
                    () -> tool(
                            "machine_run",
                            Map.of("machine", id, "command", "touch /tmp/in/mcp; sleep 9000", "seconds", 3_000),
                            progress::add));
            lost("MCP output", () -> tool("machine_output", Map.of("handle", handle, "wait_seconds", 3_000)));
            lost(
                    "Java run with a stuck input",
                    () -> machines.run(
                            id,
                            "touch /tmp/in/java; sleep 9000",
                            new ByteArrayInputStream(large),
                            OutputStream.nullOutputStream(),
                            OutputStream.nullOutputStream()));
            lost(
                    "API download",
                    () -> DeskClient.ask(
                            socket,
                            new VmRequests.Download(id, "/proc/kmsg", "" + folder.resolve("kmsg-" + id), 1 << 20)));
            exits(
                    "machine exec",
                    () -> network.exec("ann", id, "touch /tmp/in/exec; sleep 9000")
                            .waitFor());
            ProcessBuilder python = new ProcessBuilder(
                            "python3",
                            "-B",
                            "-c",
                            PYTHON,
                            "" + network.folder("ann").root(),
                            id)
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            python.environment().put("PYTHONPATH", "" + ClientTools.PYTHON_SOURCE.resolve("src"));
            exits("Python run", () -> python.start().waitFor());
            network.await(
                    "all calls have reached the VM",
                    () -> inVm("echo $(ls /tmp/in; ps | grep -c ' cat /proc/[k]msg$')")
                            .equals("exec java mcp python 1"));
        }

        /** Fails while a second VM is on its way, and then makes the calls that would be over too soon on a sound VM. */
        void fail() throws Exception {
            CompletableFuture<Boolean> boots = new CompletableFuture<>();
            Wish wish = new Wish(
                    List.of(network.id(provider)),
                    "small",
                    new MachineSize(1, 192L << 20),
                    600,
                    Long.MAX_VALUE,
                    List.of("none"),
                    "");
            lost("request", () -> {
                try {
                    machines.rent(wish, line -> RentingSteps.locked(line).ifPresent(second -> boots.complete(true)));
                } catch (RentException e) {
                    boots.completeExceptionally(e);
                    throw e;
                }
            });
            boots.join();
            switch (provider) {
                case "killed" -> network.kill(provider);
                case "frozen" -> network.signal(provider, "STOP");
                default -> Uplink.cut(network.running(provider));
            }
            failedNanos = System.nanoTime();
            String file = "" + Files.write(folder.resolve("large-" + id), large);
            lost(
                    "API exec with a limit of 1 s",
                    () -> DeskClient.ask(socket, new VmRequests.Exec(id, "true", new byte[0], 1, "", Map.of(), false)));
            lost("API upload", () -> DeskClient.ask(socket, new VmRequests.Upload(id, file, "large")));
            lost("MCP kill", () -> tool("machine_kill", Map.of("handle", handle)));
            lost("MCP read", () -> tool("machine_read_file", Map.of("machine", id, "path", "/init")));
            lost("MCP write", () -> tool("machine_write_file", Map.of("machine", id, "path", "a", "text", "b")));
            exits(
                    "machine copy",
                    () -> network.machine("ann", "copy", file, id + ":/tmp").status());
        }

        void assertCallsEnd() throws Exception {
            for (Map.Entry<String, Future<Long>> call : calls.entrySet()) {
                double seconds = (call.getValue().get() - failedNanos) / 1e9;
                String text = "%s, %s: %.1f s".formatted(provider, call.getKey(), seconds);
                System.out.println(text);
                assertTrue(seconds <= SECONDS_MAX, text);
            }
            assertTrue(progress.stream().anyMatch(line -> line.contains("has not answered for")), "" + progress);
            assertThrows(VmLostException.class, () -> machines.extend(id, 600, 0, line -> {}));
            assertFalse(Files.exists(folder.resolve("kmsg-" + id)));
        }
    }

    @Test
    void everyCallEndsAndAnEndedVmCountsWithWhatWasPaid() throws Exception {
        found();
        List<Victim> victims = new ArrayList<>();
        for (String provider : PROVIDERS) {
            victims.add(new Victim(provider));
        }
        for (Victim victim : victims) {
            victim.beginCalls();
            network.await("the cost so far is shown", () -> paidMicros(victim.id) > 0);
        }
        assertEquals(LIMIT_MICROS - victims.size() * (HOUR_MICROS + LockFees.MICROS), leftMicros());

        for (Victim victim : victims) {
            victim.fail();
        }
        for (Victim victim : victims) {
            victim.assertCallsEnd();
        }

        // One comes back with its files, and its provider ends it. The others are released without their providers.
        Victim frozen = victims.get(0);
        network.signal("frozen", "CONT");
        network.await("the VM is back", () -> !entry(frozen.id).has("lost"));
        assertEquals("exec java mcp python", frozen.inVm("echo $(ls /tmp/in)"));
        network.run("frozen", "pause", "--now", "--notice", "1s").succeeded();
        network.await(
                "its lock is closed",
                () -> entry(frozen.id).path("state").asText().equals("over"));
        for (Victim gone : victims.subList(1, victims.size())) {
            tool("machine_release", Map.of("machine", gone.id), line -> {});
            network.await(
                    "it has ended", () -> entry(gone.id).path("state").asText().equals("settling"));
        }
        long paidMicros =
                victims.stream().mapToLong(each -> paidMicros(each.id)).sum();
        System.out.println("paid " + Amount.text(paidMicros));
        assertTrue(paidMicros < HOUR_MICROS);
        assertEquals(LIMIT_MICROS - paidMicros - victims.size() * LockFees.MICROS, leftMicros());
    }
}
