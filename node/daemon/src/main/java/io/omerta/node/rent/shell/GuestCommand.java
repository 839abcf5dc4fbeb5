package io.omerta.node.rent.shell;

import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.swarm.DetachedScript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** One shell command on a VM that can be killed with every process that it has started. They are found by an environment variable and by their process group. */
public final class GuestCommand {
    private static final int KILLED = 137;
    private static final int NOTE_BYTES = 1_000;
    private static final long KILLING_SECONDS = 40;

    /** How a command ended. */
    public record Exit(int status, boolean timedOut) {}

    private final RentedMachines machines;
    private final String machine;
    private final String mark;
    /** Names the process group as kill takes it. Programs such as "env -i" and redis-server lose the mark. */
    private final String groupFile;

    private final DetachedScript detached;

    /** @param name from {@link #newName} */
    public GuestCommand(RentedMachines machines, String machine, String name) {
        if (!name.matches("[0-9a-f]{16}")) {
            throw new RentException(
                    "a background command is named by the 16 hexadecimal digits that its start has returned");
        }
        this.machines = machines;
        this.machine = machine;
        this.mark = "OMERTA_CALL=" + name;
        this.groupFile = "/tmp/.omerta-group-" + name;
        this.detached = new DetachedScript(name);
    }

    /**
     * A line that runs in a folder and with variables. It exits with status 126 if the folder cannot be entered.
     *
     * @param folder empty for the usual one
     */
    public static String within(String folder, Map<String, String> variables, String line) {
        StringBuilder prefix = new StringBuilder();
        if (!folder.isEmpty()) {
            String path = RentedMachines.fromHome(folder);
            prefix.append("cd " + RentedMachines.quoted(path.startsWith("/") ? path : "./" + path) + " || exit 126; ");
        }
        variables.forEach((name, value) -> {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
                throw new RentException("\"" + name + "\" is not a variable name; use letters, digits and underscores");
            }
            prefix.append("export " + name + "=" + RentedMachines.quoted(value) + "; ");
        });
        return prefix + line;
    }

    /** Sixteen random hexadecimal digits. */
    public static String newName() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    }

    /**
     * Runs the command and waits for it. An interrupt kills it.
     *
     * @param seconds the time limit, which the VM enforces and a {@link VmCall} checks; 0 for none
     */
    public Exit run(String line, byte[] input, long seconds, OutputStream out, OutputStream err)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        Uninterrupted<Integer> call = new Uninterrupted<>(() -> machines.to(machine)
                .use(
                        seconds,
                        shell -> shell.run(
                                timed(asArgument(shell, line), seconds),
                                new ByteArrayInputStream(input),
                                new Foreground(out, err))));
        try {
            int status = call.await();
            return new Exit(
                    status,
                    status == KILLED && seconds > 0 && System.nanoTime() - began >= TimeUnit.SECONDS.toNanos(seconds));
        } catch (InterruptedException cancelled) {
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(KILLING_SECONDS);
            do { // it may still be waiting for a connection
                RentedMachines.Result unused = script(killing() + "; sleep 1", new byte[0], 1);
            } while (!call.isDone() && System.nanoTime() - until < 0);
            throw cancelled;
        }
    }

    /** Starts the command so that it survives this program. */
    public void start(String line, byte[] input, long seconds) throws IOException, InterruptedException {
        RentedMachines.Result started =
                script(shell -> detached.start(timed(asArgument(shell, line), seconds)), input, 0);
        if (started.exitCode() != 0) {
            throw new RentException("the command did not start; /tmp of the VM may be full. " + started.err());
        }
    }

    /** Waits for a started command. Returns its exit status, or nothing if it still runs. */
    public OptionalInt await(long seconds) throws IOException, InterruptedException {
        String state = script(detached.await(seconds), new byte[0], Math.max(1, seconds))
                .out()
                .strip();
        if (state.equals("running")) {
            return OptionalInt.empty();
        }
        if (!state.matches("[0-9]{1,3}")) {
            throw new RentException(
                    "the VM has no result of this command: the handle is wrong, or the VM ran out of memory. Any output is in "
                            + detached.output());
        }
        return OptionalInt.of(Integer.parseInt(state));
    }

    /** Kills a started command, and returns its exit status. */
    public int kill() throws IOException, InterruptedException {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(KILLING_SECONDS);
        OptionalInt status;
        do {
            RentedMachines.Result unused = script(killing(), new byte[0], 1);
            status = await(1);
        } while (status.isEmpty() && System.nanoTime() - until < 0);
        return status.orElseThrow(() -> new RentException(
                "the command has not ended " + KILLING_SECONDS + " s after it was killed; release the VM to end it"));
    }

    /** A piece of each stream of a started command. The status is read first, so that no output follows it. */
    public Streams output(long offset, long errorOffset, int bytesMax, long waitSeconds)
            throws IOException, InterruptedException {
        OptionalInt status = await(waitSeconds);
        GuestFiles files = new GuestFiles(machines, machine);
        return new Streams(
                status.isEmpty(),
                status,
                files.read(detached.output(), offset, bytesMax),
                files.read(detached.errors(), errorOffset, bytesMax));
    }

    /** Linux limits an argument to 128 KiB, and each level of quotes adds to a line. */
    private static String asArgument(MachineShell shell, String line) throws IOException {
        return MachineShell.isTooLong(line) ? shell.store(line) : line;
    }

    private interface Script {
        String text(MachineShell shell) throws IOException;
    }

    private RentedMachines.Result script(String line, byte[] input, long seconds)
            throws IOException, InterruptedException {
        return script(shell -> line, input, seconds);
    }

    /** @param seconds that it takes at most on a sound VM; 0 if that is not known */
    private RentedMachines.Result script(Script script, byte[] input, long seconds)
            throws IOException, InterruptedException {
        OutputEnds out = new OutputEnds(NOTE_BYTES);
        OutputEnds err = new OutputEnds(NOTE_BYTES);
        int status = new Uninterrupted<>(() -> machines.to(machine)
                        .use(
                                seconds,
                                shell -> shell.run(
                                        script.text(shell), new ByteArrayInputStream(input), new Foreground(out, err))))
                .await();
        return new RentedMachines.Result(status, out.text(), err.text(), out.isCut() || err.isCut());
    }

    /** BusyBox's timeout kills only the shell. The command has its own session because scripts clean up with {@code kill 0}. */
    private String timed(String line, long seconds) {
        return mark + " setsid sh -c 'echo -$$ 2>/dev/null >" + groupFile + "; exec \"$@\"' sh "
                + (seconds > 0 ? "timeout -s KILL " + seconds : "") + " sh -c "
                + RentedMachines.quoted(line) + "; code=$?; [ $code != " + KILLED + " ] || { " + killing()
                + "; }; rm -f " + groupFile + "; exit $code";
    }

    private String killing() {
        return "kill -KILL $(grep -ls " + mark + " /proc/[0-9]*/environ | cut -d / -f 3; cat " + groupFile
                + " 2>/dev/null) 2>/dev/null";
    }
}
