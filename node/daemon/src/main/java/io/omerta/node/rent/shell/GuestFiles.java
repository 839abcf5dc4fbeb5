package io.omerta.node.rent.shell;

import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.swarm.InputArchive;
import io.omerta.node.swarm.JobFolder;
import io.omerta.node.swarm.LeftOut;
import io.omerta.node.swarm.OutputArchive;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Streams files and folders to and from a VM. A copy that breaks off leaves its target as it was. */
public final class GuestFiles {
    private static final int NOTE_BYTES = 1_000;
    private static final int SIZE_DIGITS = 18;

    private final VmCalls connection;

    /** A piece of a file from an offset on, and the size of the whole file. */
    public record Piece(long offset, ByteBuffer content, long totalBytes) {
        /** At most so many bytes of it. */
        public Piece first(int bytes) {
            return new Piece(offset, content.slice(0, Math.min(bytes, content.remaining())), totalBytes);
        }

        /** The offset of the next piece. */
        public long end() {
            return offset + content.remaining();
        }

        public boolean hasMore() {
            return end() < totalBytes;
        }

        public byte[] bytes() {
            byte[] bytes = new byte[content.remaining()];
            content.get(0, bytes);
            return bytes;
        }
    }

    public GuestFiles(RentedMachines machines, String machine) {
        this.connection = machines.to(machine);
    }

    /** Reads up to {@code length} bytes from an offset. */
    public Piece read(String path, long offset, int length) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        // Files in /proc state a size of 0.
        run(
                path,
                """
                [ -f "$p" ] && [ -r "$p" ] || { echo 'not a readable file' >&2; exit 1; }
                if [ -s "$p" ]; then size=$(stat -Lc %%s "$p"); else size=$(wc -c <"$p"); fi
                printf %%0%sd $size; tail -c +%s "$p" | head -c %s
                """.formatted(SIZE_DIGITS, offset + 1, length),
                InputStream.nullInputStream(),
                output -> answer.write(output.readNBytes(SIZE_DIGITS + length)));
        byte[] bytes = answer.toByteArray();
        String size = new String(Arrays.copyOf(bytes, SIZE_DIGITS), StandardCharsets.US_ASCII);
        if (!size.matches("[0-9]+")) {
            throw new RentException(path + ": the VM does not report its size");
        }
        int read = bytes.length - SIZE_DIGITS;
        return new Piece(
                offset,
                ByteBuffer.wrap(bytes, SIZE_DIGITS, read).slice(),
                Math.max(Long.parseLong(size), read == 0 ? 0 : offset + read));
    }

    /** What an upload has sent, and what not. */
    public record Upload(long bytes, LeftOut leftOut) {}

    /** Copies a file to a path, or a folder's content into a folder. */
    public Upload upload(Path local, String path) throws IOException {
        if (Files.isRegularFile(local)) {
            long bytes = send(local, path, """
                    [ ! -d "$p" ] || { echo 'is a folder; give the path of the new file' >&2; exit 1; }
                    mkdir -p "$(dirname "$p")" && d="$(dirname "$p")/.omerta-$$" && cat >"$d" &&
                      [ $(stat -c %%s "$d") = %s ] && chmod %s "$d" && mv -f "$d" "$p"
                    """.formatted(Files.size(local), Files.isExecutable(local) ? "755" : "644"));
            return new Upload(bytes, LeftOut.NONE);
        }
        if (!Files.isDirectory(local)) {
            throw new RentException(local + " is not an existing file or folder");
        }
        Path archive = Files.createTempFile("omerta-upload-", ".tar");
        try {
            InputArchive.Packed packed = InputArchive.write(archive, local, List.of("."), List.of(), List.of());
            long bytes = send(archive, path, """
                    d="$p/.omerta-$$"; mkdir -p "$d" && tar -xf - -C "$d" && [ -f "$d/complete" ] && cd "$d/files" &&
                      find . -mindepth 1 -maxdepth 1 -exec sh -c 'cp -a "$@" ../..' sh {} +
                    """);
            return new Upload(bytes, packed.leftOut());
        } finally {
            Files.delete(archive);
        }
    }

    private long send(Path file, String path, String script) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            run(path, "d=; trap 'cat >/dev/null; rm -rf \"$d\"' EXIT\n" + script, in, output -> {});
        }
        return Files.size(file);
    }

    /** Copies a file to a path, or a folder to a path that does not exist yet. Links arrive as copies. Returns the bytes received. */
    public long download(String path, Path local, long bytesMax) throws IOException {
        if (Files.isDirectory(local)) {
            throw new RentException(local + " is an existing folder; give the path that the copy is to have");
        }
        Path parent = local.toAbsolutePath().resolveSibling("");
        Path draft = Files.createTempDirectory(
                Files.isDirectory(parent) ? parent : Files.createDirectories(parent), ".omerta-");
        try {
            Path received = draft.resolve("received");
            long limit = Math.min(bytesMax, JobFolder.spareBytes(draft));
            AtomicInteger kind = new AtomicInteger();
            run(path, """
                    if [ -d "$p" ]; then printf d; tar -chf - -C "$p" .
                    elif [ -x "$p" ]; then printf x; cat "$p"
                    else printf f; cat "$p"; fi
                    """, InputStream.nullInputStream(), output -> {
                kind.set(output.read());
                receive(path, output, received, limit);
            });
            long bytes = Files.size(received);
            Path copy = received;
            if (kind.get() == 'd') {
                copy = draft.resolve("unpacked");
                OutputArchive.unpack(received, copy, Math.min(limit, JobFolder.spareBytes(draft)));
            } else {
                received.toFile().setExecutable(kind.get() == 'x');
            }
            Files.move(copy, local, StandardCopyOption.ATOMIC_MOVE);
            return bytes;
        } finally {
            JobFolder.delete(draft);
        }
    }

    private static void receive(String path, InputStream from, Path to, long limit) throws IOException {
        try (FileChannel file = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            file.transferFrom(Channels.newChannel(from), 0, limit);
        }
        if (from.read() >= 0) {
            throw new RentException(
                    path + " has more than " + limit + " bytes; raise the size limit, or free disk space");
        }
    }

    /** Runs a script in which {@code $p} is the absolute path. */
    private void run(String path, String script, InputStream in, MachineShell.Reader reader) throws IOException {
        String line =
                "p=" + (path.startsWith("/") ? "" : "\"$PWD\"/") + RentedMachines.quoted(RentedMachines.fromHome(path))
                        + "; " + RentedMachines.noPipe("\"$p\"") + script;
        OutputEnds err = new OutputEnds(NOTE_BYTES);
        RentedMachines.requireDone(connection.use(shell -> shell.run(line, in, err, reader)), path, err);
    }
}
