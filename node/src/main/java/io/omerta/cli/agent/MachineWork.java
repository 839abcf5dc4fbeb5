package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.shell.GuestCommand;
import io.omerta.node.rent.shell.GuestFiles;
import io.omerta.node.rent.shell.OutputEnds;
import io.omerta.node.rent.shell.Uninterrupted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;

/** What an agent does on a machine: commands and files. */
final class MachineWork {
    static final int FILE_BYTES_MAX = 4 << 20;

    /** More would fill an agent's context. */
    static final int OUTPUT_BYTES_MAX = 40_000;

    private static final JsonMapper JSON = new JsonMapper();

    private final RentedMachines machines;

    MachineWork(RentedMachines machines) {
        this.machines = machines;
    }

    /** Runs a shell line. A timeout or a cancelled call kills it with all that it has started. */
    String run(String id, String command, String input, long seconds) throws IOException, InterruptedException {
        OutputEnds out = new OutputEnds(OUTPUT_BYTES_MAX);
        OutputEnds err = new OutputEnds(OUTPUT_BYTES_MAX);
        GuestCommand.Exit exit = new GuestCommand(machines, id, GuestCommand.newName())
                .run(command, input.getBytes(StandardCharsets.UTF_8), seconds, out, err);
        return JSON.createObjectNode()
                .put("exit_code", exit.status())
                .put("took_too_long", exit.timedOut())
                .put("output", out.text())
                .put("error_output", err.text())
                .put("cut", out.isCut() || err.isCut())
                .toPrettyString();
    }

    /** The state and the next output of a background command. The state is read first, so that no output follows an exit code. */
    String output(String id, GuestCommand command, ToolArguments arguments) throws IOException, InterruptedException {
        OptionalInt status = command.await(arguments.number("wait_seconds", 0));
        ObjectNode answer = JSON.createObjectNode().put("running", status.isEmpty());
        status.ifPresent(code -> answer.put("exit_code", code));
        for (String prefix : List.of("", "error_")) {
            long offset = arguments.number(prefix + "offset", 0);
            GuestFiles.Piece piece = new GuestFiles(machines, id)
                    .read(prefix.isEmpty() ? command.outputFile() : command.errorFile(), offset, OUTPUT_BYTES_MAX);
            byte[] bytes = bytes(piece, status.isEmpty() || offset + OUTPUT_BYTES_MAX < piece.totalBytes());
            answer.put(prefix + "output", new String(bytes, StandardCharsets.UTF_8))
                    .put("next_" + prefix + "offset", offset + bytes.length)
                    .put("total_" + prefix + "bytes", piece.totalBytes());
        }
        return answer.toPrettyString();
    }

    String read(String id, String path, long offset, int length) throws IOException {
        GuestFiles.Piece piece = new GuestFiles(machines, id).read(path, offset, length);
        if (offset > piece.totalBytes()) {
            throw new ToolException("offset " + offset + " is past the end of " + path + ", which has "
                    + piece.totalBytes() + " bytes");
        }
        boolean hasMore = piece.content().remaining() == length && offset + length < piece.totalBytes();
        return answer(piece, offset, hasMore);
    }

    private static String answer(GuestFiles.Piece piece, long offset, boolean hasMore) {
        byte[] bytes = bytes(piece, hasMore);
        ObjectNode answer = content(bytes).put("offset", offset).put("total_bytes", piece.totalBytes());
        return (hasMore ? answer.put("next_offset", offset + bytes.length) : answer).toPrettyString();
    }

    /** Refuses a file that is too large, since a caller that asked for all of it may not look for {@code next_offset}. */
    String readWhole(String id, String path) throws IOException {
        return answer(whole(id, path), 0, false);
    }

    Picture picture(String id, String path) throws IOException {
        return Picture.of(path, bytes(whole(id, path), false));
    }

    private GuestFiles.Piece whole(String id, String path) throws IOException {
        GuestFiles.Piece piece = new GuestFiles(machines, id).read(path, 0, FILE_BYTES_MAX);
        if (piece.totalBytes() > FILE_BYTES_MAX) {
            throw new ToolException(path + " has " + piece.totalBytes()
                    + " bytes, and one answer holds 4 MiB; give offset and length, or use machine_download");
        }
        return piece;
    }

    /** If more follows, an incomplete UTF-8 character at the end is left for the next piece. */
    private static byte[] bytes(GuestFiles.Piece piece, boolean hasMore) {
        ByteBuffer content = piece.content().duplicate();
        StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.IGNORE)
                .decode(content, CharBuffer.allocate(content.remaining()), !hasMore);
        byte[] bytes = new byte[content.position()];
        content.get(0, bytes);
        return bytes;
    }

    /** As machine_write_file takes it. Base64 is text too, so the answer has to say which it is. */
    static ObjectNode content(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return JSON.createObjectNode().put("text", text);
        } catch (CharacterCodingException e) {
            return JSON.createObjectNode().put("base64", Base64.getEncoder().encodeToString(bytes));
        }
    }

    String write(String id, String path, byte[] content) throws IOException, InterruptedException {
        return new Uninterrupted<>(() -> {
                    machines.write(id, path, content);
                    return content.length + " bytes written to " + path;
                })
                .await();
    }
}
