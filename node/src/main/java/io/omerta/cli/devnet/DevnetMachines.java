package io.omerta.cli.devnet;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.machine.MachineSsh;
import io.omerta.node.api.Request;
import io.omerta.node.api.VmRequests;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.StepFailedException;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The life of a real machine in a devnet, by the commands that an owner uses: rented, reached, used to fetch a page of the
 * consumer's own computer, given back and paid for.
 */
final class DevnetMachines {
    private static final int CONSUMER = 1;
    private static final long POLL_MILLIS = 100;
    private static final String PAGE = "a page of the consumer";

    /** A machine that is given back within its first second costs nothing, which would show no payment. */
    private static final long KEPT_SECONDS_MIN = 3;

    /** Rented besides, for the boot and the page. */
    private static final long SETUP_SECONDS = 600;

    private final Devnet devnet;
    private final Path socket;
    private final Consumer<String> say;
    private final long beganNanos = System.nanoTime();

    DevnetMachines(Devnet devnet, Consumer<String> say) {
        this.devnet = devnet;
        this.socket = devnet.folders().get(CONSUMER).machineSocket();
        this.say = say;
    }

    /** Makes a network whose nodes rent out machines; the consumer has an image for them. */
    static Devnet found(Path folder, int nodes, Consumer<String> say) {
        try {
            QemuCheck.find();
            // The machines look up no names, and hence ask nobody.
            Devnet devnet = Devnet.foundWithMachines(folder, nodes, "127.0.0.1:9");
            say.accept("building an image from Debian's packages");
            NodeFolder consumer = devnet.folders().get(CONSUMER);
            ImageStore images = new ImageStore(consumer.images());
            images.name("small", SmallImage.make(images, line -> {}));
            return devnet;
        } catch (IOException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * @param seconds for which the machine is kept
     * @param patienceSeconds for its settlement
     */
    void run(long seconds, long patienceSeconds) throws IOException, InterruptedException, StepFailedException {
        devnet.awaitConnections();
        tell("all " + devnet.members().size() + " nodes are connected");
        try (ServerSocket web = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread server = new Thread(() -> serve(web), "web");
            server.setDaemon(true);
            server.start();
            Rent wish = new Wish(
                            List.of(),
                            "small",
                            new MachineSize(1, 192L << 20),
                            SETUP_SECONDS + Math.max(0, seconds),
                            Long.MAX_VALUE,
                            List.of("local:" + web.getLocalPort()),
                            "")
                    .request();
            JsonNode rented = ask(wish);
            String id = rented.path("id").asText();
            MachineSsh ssh = new MachineSsh(socket, id, rented.path("key").asText());
            tell("the VM " + id + " answers");
            String page = output(ssh, "wget -q -O - http://consumer:" + web.getLocalPort() + "/");
            require(page.equals(PAGE), "the VM has fetched \"" + page + "\" instead of the page");
            tell("it has fetched a page through its consumer");
            TimeUnit.SECONDS.sleep(Math.max(KEPT_SECONDS_MIN, seconds));
            ask(new VmRequests.Release(id));
            tell("released");
            JsonNode over = awaitEnd(id, patienceSeconds);
            String paid = over.path("credits_paid").asText();
            require(!paid.equals("0"), "the session is settled, but the provider was paid nothing");
            tell("settled: " + paid + " credits for "
                    + over.path("credits_per_hour").asText() + " an hour");
        } catch (RentException e) {
            throw new StepFailedException(String.valueOf(e.getMessage()));
        }
    }

    private JsonNode ask(Request command) throws IOException {
        try (DeskClient client = DeskClient.open(socket)) {
            return client.ask(command, this::tell);
        }
    }

    private JsonNode awaitEnd(String id, long patienceSeconds)
            throws IOException, InterruptedException, StepFailedException {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(patienceSeconds);
        while (true) {
            for (JsonNode machine : ask(new VmRequests.ListVms()).path("machines")) {
                if (machine.path("id").asText().equals(id)
                        && machine.path("state").asText().equals("over")) {
                    return machine;
                }
            }
            require(System.nanoTime() - until < 0, "the session is not settled");
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static void require(boolean condition, String otherwise) throws StepFailedException {
        if (!condition) {
            throw new StepFailedException(otherwise);
        }
    }

    private static String output(MachineSsh ssh, String line) throws IOException {
        Process process =
                ssh.process(false, List.of(line)).redirectErrorStream(true).start();
        process.getOutputStream().close();
        // Reading ends with the process.
        CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(process.toHandle()::destroyForcibly);
        try (InputStream output = process.getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void serve(ServerSocket web) {
        while (!web.isClosed()) {
            try (Socket socket = web.accept()) {
                int unused = socket.getInputStream().read(new byte[4_096]);
                socket.getOutputStream()
                        .write(("HTTP/1.0 200 OK\r\nContent-Length: " + PAGE.length() + "\r\n\r\n" + PAGE)
                                .getBytes(StandardCharsets.US_ASCII));
            } catch (IOException closed) {
                // The devnet ends, or the client has gone.
            }
        }
    }

    private void tell(String what) {
        say.accept(String.format(Locale.ROOT, "%6.1f s  %s", (System.nanoTime() - beganNanos) / 1e9, what));
    }
}
