package io.omerta.node.rent;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.VmRequests;
import io.omerta.node.rent.consumer.RentingSteps;
import io.omerta.node.rent.shell.Foreground;
import io.omerta.node.rent.shell.MachineLine;
import io.omerta.node.rent.shell.MachineShell;
import io.omerta.node.rent.shell.OutputEnds;
import io.omerta.node.rent.shell.VmCalls;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.shell.ShellWord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Rents machines and uses them, for programs: what {@code omerta machine} does, in Java. Speaks with the running node of this
 * computer. For use by several threads; what a machine or a provider refuses is a {@link RentException} with one line for people.
 * A command or transfer whose VM is over, or silent for 35 s, ends with a {@link VmLostException}.
 */
@API(status = API.Status.STABLE)
public final class RentedMachines implements AutoCloseable {
    private final Path socket;
    private final Map<String, MachineLine> lines;
    private final Consumer<String> silences;

    /** @param socket of the node: {@code NodeFolder.machineSocket()} */
    public RentedMachines(Path socket) {
        this(socket, new ConcurrentHashMap<>(), line -> {});
    }

    private RentedMachines(Path socket, Map<String, MachineLine> lines, Consumer<String> silences) {
        this.socket = socket;
        this.lines = lines;
        this.silences = silences;
    }

    /** The same connections, for calls that say when their VM falls silent. */
    @API(status = API.Status.INTERNAL)
    public RentedMachines telling(Consumer<String> say) {
        return new RentedMachines(socket, lines, say);
    }

    /**
     * What a command did.
     *
     * @param out its standard output, as UTF-8
     * @param err its standard error
     * @param cut whether there was more of either than was asked for
     */
    public record Result(int exitCode, String out, String err, boolean cut) {}

    /** Who rents out at which price: the fields of {@code omerta machine offers --json}. */
    public JsonNode offers() throws IOException {
        return DeskClient.ask(socket, new VmRequests.Offers(null)).path("offers");
    }

    /** What is rented, and what it has cost: the fields of {@code omerta machine list --json}. */
    public JsonNode list() throws IOException {
        return DeskClient.rented(socket);
    }

    /** The stored images, each with {@code name} and {@code bytes}. */
    public JsonNode images() throws IOException {
        return DeskClient.ask(socket, new VmRequests.Images()).path("images");
    }

    /** The key of a reachable provider that is given by its name or the start of an id; empty if the node cannot tell. */
    @API(status = API.Status.INTERNAL)
    public String providerKey(String nameOrId) throws IOException {
        return DeskClient.ask(socket, new VmRequests.Provider(nameOrId))
                .path("provider")
                .asText();
    }

    /** Forgets the connections to VMs that have ended. */
    @API(status = API.Status.INTERNAL)
    public void retain(Set<String> running) {
        lines.forEach((id, line) -> {
            if (!running.contains(id) && lines.remove(id, line)) {
                line.hangUp();
            }
        });
    }

    /** The most that an hour would cost of a machine that is rented now. */
    public long microsPerHourMax(Wish wish) throws IOException {
        return DeskClient.ask(socket, new VmRequests.Offers(wish.request()))
                .path("micros_per_hour_max")
                .asLong(wish.microsPerHourMax());
    }

    /**
     * Rents a machine and waits until it can be used, which may take minutes. If the thread is interrupted or the program ends
     * before, it is given back.
     *
     * @param say takes a line for each step
     * @return its id
     */
    public String rent(Wish wish, Consumer<String> say) throws IOException {
        List<String> locked = new ArrayList<>();
        try (DeskClient client = DeskClient.open(socket)) {
            JsonNode machine = client.borrow(wish.request(), line -> {
                RentingSteps.locked(line).ifPresent(locked::add);
                say.accept(line);
            });
            try (DeskClient keeper = DeskClient.open(socket)) {
                JsonNode unused = keeper.keep(machine);
            }
            return machine.path("id").asText();
        } catch (ClosedByInterruptException e) {
            boolean unused = Thread.interrupted();
            try {
                for (String id : locked) {
                    release(id); // the node may have kept it just now
                }
            } finally {
                Thread.currentThread().interrupt();
            }
            throw e;
        }
    }

    /**
     * Runs a line of the shell of a machine. What that leaves in the background goes on, and is neither waited for nor heard.
     *
     * @param in its standard input
     * @param bytesMax most that is kept of its output, and of its error: the beginning and the end
     */
    public Result run(String id, String line, byte[] in, int bytesMax) throws IOException {
        OutputEnds out = new OutputEnds(bytesMax);
        OutputEnds err = new OutputEnds(bytesMax);
        int exitCode = to(id).use(shell -> shell.run(line, new ByteArrayInputStream(in), new Foreground(out, err)));
        return new Result(exitCode, out.text(), err.text(), out.isCut() || err.isCut());
    }

    /**
     * Runs a line of the shell of a machine, with streams of the caller's; gives the exit code. As with {@code ssh}, what it leaves in the
     * background must not keep its output open.
     */
    public int run(String id, String line, InputStream in, OutputStream out, OutputStream err) throws IOException {
        return to(id).use(shell -> shell.run(awaited(line), in, err, output -> output.transferTo(out)));
    }

    @API(status = API.Status.INTERNAL)
    public VmCalls to(String id) {
        return new VmCalls(lines.computeIfAbsent(id, unknown -> new MachineLine(socket, id)), silences);
    }

    /**
     * Reads a file of a machine.
     *
     * @param bytesMax longest that is read
     */
    public byte[] read(String id, String path, int bytesMax) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        OutputEnds err = new OutputEnds(1_000);
        MachineShell.Reader reader = output -> {
            content.write(output.readNBytes(bytesMax));
            if (output.read() >= 0) {
                throw new RentException(path + " has more than " + bytesMax + " bytes");
            }
        };
        String file = quoted(fromHome(path));
        String line = noPipe(file) + "cat -- " + file;
        int exitCode = to(id).use(shell -> shell.run(line, InputStream.nullInputStream(), err, reader));
        requireDone(exitCode, path, err);
        return content.toByteArray();
    }

    /** Writes a file of a machine, and makes the folders that it is in. */
    public void write(String id, String path, byte[] content) throws IOException {
        OutputEnds err = new OutputEnds(1_000);
        String file = quoted(fromHome(path));
        int exitCode = run(
                id,
                noPipe(file) + "mkdir -p -- \"$(dirname -- " + file + ")\" && cat >" + file,
                new ByteArrayInputStream(content),
                OutputStream.nullOutputStream(),
                err);
        requireDone(exitCode, path, err);
    }

    /** To begin a line with: a named pipe would keep it waiting for ever. */
    @API(status = API.Status.INTERNAL)
    public static String noPipe(String file) {
        return "if [ -p " + file + " ]; then echo 'a pipe, not a file' >&2; exit 1; fi; ";
    }

    @API(status = API.Status.INTERNAL)
    public static void requireDone(int exitCode, String path, OutputEnds err) {
        if (exitCode != 0) {
            throw new RentException(path + ": " + err.text().strip());
        }
    }

    /** A path that means the same in quotes, where "~" would be a name: commands begin in the home folder. */
    public static String fromHome(String path) {
        return path.replaceFirst("^~(?=/|$)|^$", ".");
    }

    /** One word for a machine's shell, whatever is in it. */
    public static String quoted(String word) {
        if (word.indexOf(0) >= 0) {
            throw new RentException(
                    "no command or path can hold the character NUL; give such bytes as input, or in a file");
        }
        return ShellWord.quoted(word);
    }

    /**
     * A line whose shell stays until the end, and so tells of a command that a signal has ended: with 128 and its number. Without a
     * trap the shell would become the last command, and SSH would have no exit code.
     */
    public static String awaited(String line) {
        return "trap : EXIT; " + line;
    }

    /** One line for a machine's shell, which gives a command exactly these words; a single word is a line already. */
    public static String line(List<String> words) {
        return words.size() == 1
                ? words.get(0)
                : String.join(" ", words.stream().map(RentedMachines::quoted).toList());
    }

    /**
     * Lets a port of this computer lead to one of a machine.
     *
     * @param localPort 0 for any free one
     * @return the port of this computer
     */
    public int forward(String id, int localPort, int machinePort) throws IOException {
        return DeskClient.ask(socket, new VmRequests.Forward(id, machinePort, localPort))
                .path("port")
                .asInt();
    }

    /**
     * Adds time to a running VM and renews it now. After a {@link RentException} the rental is as it was, except that a renewal goes on
     * if the VM is lost meanwhile.
     *
     * @param microsPerHourMax the most that an hour may cost from now on; 0 accepts no rise
     * @param say takes a line for each step
     * @return the fields of {@code omerta machine extend --json}; {@code renewing} is true if the provider has yet to accept the lock
     */
    public JsonNode extend(String id, long seconds, long microsPerHourMax, Consumer<String> say) throws IOException {
        try (DeskClient client = DeskClient.open(socket)) {
            return client.ask(new VmRequests.Extend(id, seconds, microsPerHourMax), say);
        }
    }

    /** Gives a machine back. */
    public void release(String id) throws IOException {
        MachineLine line = lines.remove(id);
        if (line != null) {
            line.hangUp();
        }
        JsonNode unused = DeskClient.ask(socket, new VmRequests.Release(id));
    }

    /** Ends the connections; the machines stay rented. */
    @Override
    public void close() {
        lines.values().forEach(MachineLine::hangUp);
        lines.clear();
    }
}
