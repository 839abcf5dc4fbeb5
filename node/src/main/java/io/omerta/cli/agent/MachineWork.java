package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.rent.RentedMachines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** What an agent does on a machine: commands and files. */
final class MachineWork {
    /** Longest answer: more would fill an agent's memory. */
    private static final int OUTPUT_BYTES_MAX = 40_000;

    private static final int FILE_BYTES_MAX = 4 << 20;

    /** Exit code of a command that had no more time, and was ended by the signal that none can ignore. */
    private static final int KILLED = 137;

    private static final JsonMapper JSON = new JsonMapper();

    private final RentedMachines machines;

    MachineWork(RentedMachines machines) {
        this.machines = machines;
    }

    /** Runs a line of the shell. If its time is over or the call is cancelled, it is ended with all that it has started. */
    String run(String id, String command, String input, long seconds) throws IOException, InterruptedException {
        String mark = "OMERTA_CALL=" + UUID.randomUUID();
        long began = System.nanoTime();
        Future<RentedMachines.Result> call = begin(() -> machines.run(
                id, timed(mark, command, seconds), input.getBytes(StandardCharsets.UTF_8), OUTPUT_BYTES_MAX));
        RentedMachines.Result result;
        try {
            result = await(call);
        } catch (InterruptedException cancelled) {
            // It may not have begun yet, and wait long for a connection.
            while (!call.isDone()) {
                RentedMachines.Result unused = apart(() -> machines.run(id, kill(mark) + "; sleep 1", new byte[0], 0));
            }
            throw cancelled;
        }
        boolean tooLong = result.exitCode() == KILLED && System.nanoTime() - began >= seconds * 1_000_000_000;
        return JSON.createObjectNode()
                .put("exit_code", result.exitCode())
                .put("took_too_long", tooLong)
                .put("output", result.out())
                .put("error_output", result.err())
                .put("cut", result.cut())
                .toPrettyString();
    }

    /**
     * The "timeout" of a small system ends the shell alone, not what that has started. It has a session of its own, for scripts end what
     * they have begun with {@code kill 0}.
     */
    private static String timed(String mark, String command, long seconds) {
        return mark + " setsid timeout -s KILL " + seconds + " sh -c " + RentedMachines.quoted(command)
                + "; code=$?; [ $code != " + KILLED + " ] || { " + kill(mark) + "; }; exit $code";
    }

    /** Ends the processes that have a mark in their environment. */
    private static String kill(String mark) {
        return "kill -KILL $(grep -ls " + mark + " /proc/[0-9]*/environ | cut -d / -f 3) 2>/dev/null";
    }

    String read(String id, String path) throws IOException, InterruptedException {
        return content(apart(() -> machines.read(id, path, FILE_BYTES_MAX)));
    }

    /** As machine_write_file takes it. Base64 is text too, so the answer has to say which it is. */
    static String content(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return JSON.createObjectNode().put("text", text).toPrettyString();
        } catch (CharacterCodingException e) {
            return JSON.createObjectNode()
                    .put("base64", Base64.getEncoder().encodeToString(bytes))
                    .toPrettyString();
        }
    }

    String write(String id, String path, byte[] content) throws IOException, InterruptedException {
        return apart(() -> {
            machines.write(id, path, content);
            return content.length + " bytes written to " + path;
        });
    }

    private static <T> T apart(Callable<T> work) throws IOException, InterruptedException {
        return await(begin(work));
    }

    /** On another thread: an interrupt would close the connection, and leave the command running on the machine. */
    private static <T> Future<T> begin(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "work on a machine");
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    private static <T> T await(Future<T> task) throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() == null ? null : e.getCause().getMessage(), e);
        }
    }
}
