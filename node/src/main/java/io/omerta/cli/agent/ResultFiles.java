package io.omerta.cli.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The files of runs, as text for an agent.
 *
 * @param results folder that runs are written to
 */
record ResultFiles(Path results) {
    /** The files of a run with their lengths, one a line. */
    String list(String run) throws IOException {
        Path folder = inResults(results.resolve(run));
        try (Stream<Path> files = Files.walk(folder)) {
            return String.join(
                    "\n",
                    files.filter(Files::isRegularFile)
                            .map(each -> folder.relativize(each) + "  "
                                    + each.toFile().length() + " bytes")
                            .sorted()
                            .toList());
        }
    }

    /**
     * A part of a file, which says where the next one begins.
     *
     * @param offset in bytes; of a packed file in those of its text
     */
    String read(String run, String name, long offset) throws IOException {
        Path file = inResults(inResults(results.resolve(run)).resolve(name));
        if (!Files.isRegularFile(file) || name.endsWith(".png")) {
            throw new ToolException(name + " is no text; result_read without \"file\" names the files of a run");
        }
        boolean isPacked = name.endsWith(".gz");
        try (InputStream stored = Files.newInputStream(file);
                InputStream in = isPacked ? new GZIPInputStream(stored) : stored) {
            if (in.skip(offset) < offset) {
                throw new ToolException(name + " ends before offset " + offset);
            }
            byte[] part = in.readNBytes(AnswerSize.PIECE_BYTES + 1);
            int fitting = AnswerSize.mostFor(
                    Math.min(part.length, AnswerSize.PIECE_BYTES),
                    each -> new String(part, 0, each, StandardCharsets.UTF_8));
            if (fitting == part.length) {
                return new String(part, StandardCharsets.UTF_8);
            }
            int length = wholeCharacters(part, fitting);
            return new String(part, 0, length, StandardCharsets.UTF_8) + "\n... (go on with offset " + (offset + length)
                    + (isPacked ? "" : " of " + Files.size(file)) + ")";
        }
    }

    /** Moves a cut back to the start of the UTF-8 character that it splits. */
    private static int wholeCharacters(byte[] part, int cut) {
        int length = cut;
        while ((part[length] & 0xc0) == 0x80 && length > cut - 3) {
            length--;
        }
        return length;
    }

    /** A file or folder that an agent may send to a VM. */
    Path existing(String name) throws IOException {
        return inResults(results.resolve(name));
    }

    /** A path that an agent may create. It replaces nothing, and no link leads it out of the results. */
    Path fresh(String name) throws IOException {
        if (!Files.isDirectory(results)) {
            Files.createDirectories(results);
        }
        Path path = results.resolve(name).toAbsolutePath().normalize();
        Path ancestor = path;
        while (!Files.exists(ancestor, LinkOption.NOFOLLOW_LINKS)) {
            ancestor = ancestor.resolveSibling("");
        }
        if (!isInside(ancestor)) {
            throw new ToolException(name + " is not inside " + results);
        }
        if (ancestor.equals(path)) {
            throw new ToolException(name + " already exists; give a new name");
        }
        return path;
    }

    private boolean isInside(Path path) throws IOException {
        return Files.exists(path) && Files.exists(results) && path.toRealPath().startsWith(results.toRealPath());
    }

    /** An agent that may read results is not to read everything else through them, nor to learn what there is. */
    private Path inResults(Path path) throws IOException {
        if (!isInside(path)) {
            throw new ToolException(path + " is none of the results in " + results
                    + "; result_read without \"file\" names those of a run");
        }
        return path.toRealPath();
    }
}
