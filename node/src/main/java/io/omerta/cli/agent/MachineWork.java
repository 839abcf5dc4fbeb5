package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.shell.GuestCommand;
import io.omerta.node.rent.shell.GuestFiles;
import io.omerta.node.rent.shell.OutputEnds;
import io.omerta.node.rent.shell.Streams;
import io.omerta.node.rent.shell.Uninterrupted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.IntFunction;

/** What an agent does on a machine: commands and files. */
final class MachineWork {
    static final int FILE_BYTES_MAX = 4 << 20;

    /** Of each stream of a command, for {@link LongAnswers}. */
    private static final int OUTPUT_BYTES_MAX = 1 << 20;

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

    /** Adds as much of both streams as fits to their {@link Streams#state}. */
    static String streams(ObjectNode state, Streams streams) {
        IntFunction<String> withLength = length -> {
            ObjectNode answer = state.deepCopy();
            addStream(answer, "", streams.out().first(length), streams.isRunning());
            addStream(answer, "error_", streams.err().first(length), streams.isRunning());
            if (streams.out().first(length).hasMore()
                    || streams.err().first(length).hasMore()) {
                answer.put(
                        "more",
                        "call again with next_offset and next_error_offset; filter long output on the VM instead");
            }
            return answer.toPrettyString();
        };
        return withLength.apply(AnswerSize.mostFor(AnswerSize.PIECE_BYTES, withLength));
    }

    private static void addStream(ObjectNode answer, String prefix, GuestFiles.Piece piece, boolean isRunning) {
        byte[] bytes = bytes(piece, isRunning || piece.hasMore());
        answer.put(prefix + "output", new String(bytes, StandardCharsets.UTF_8))
                .put("next_" + prefix + "offset", piece.offset() + bytes.length)
                .put("total_" + prefix + "bytes", piece.totalBytes());
    }

    /** @param length 0 for as much as fits an answer */
    String read(String id, String path, long offset, int length) throws IOException {
        int asked = length == 0 ? AnswerSize.PIECE_BYTES : length;
        GuestFiles.Piece piece = new GuestFiles(machines, id).read(path, offset, asked);
        if (offset > piece.totalBytes()) {
            throw new ToolException("offset " + offset + " is past the end of " + path + ", which has "
                    + piece.totalBytes() + " bytes");
        }
        // Files in /sys state more than they have.
        IntFunction<String> withLength = each -> answer(
                piece.first(each),
                offset,
                piece.content().remaining() >= each && piece.first(each).hasMore());
        return withLength.apply(length == 0 ? AnswerSize.mostFor(asked, withLength) : length);
    }

    private static String answer(GuestFiles.Piece piece, long offset, boolean hasMore) {
        byte[] bytes = bytes(piece, hasMore);
        ObjectNode answer = content(bytes).put("offset", offset).put("total_bytes", piece.totalBytes());
        if (hasMore) {
            answer.put("next_offset", offset + bytes.length)
                    .put("more", "call again with next_offset as the offset, or use machine_download");
        }
        return answer.toPrettyString();
    }

    Picture picture(String id, String path) throws IOException {
        GuestFiles.Piece piece = new GuestFiles(machines, id).read(path, 0, FILE_BYTES_MAX);
        if (piece.totalBytes() > FILE_BYTES_MAX) {
            throw new ToolException(path + " has " + piece.totalBytes()
                    + " bytes, and an image can have 4 MiB; make it smaller, or use machine_download");
        }
        return Picture.of(path, bytes(piece, false));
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
