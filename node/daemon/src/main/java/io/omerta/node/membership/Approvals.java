package io.omerta.node.membership;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file of the admissions that the owner has approved and the monetary policy has not released, the oldest first. A backup leaves it
 * out, or a restore would bring back approvals that were withdrawn.
 */
final class Approvals {
    private static final String HEADING = "omerta approvals 1";
    private static final Pattern LINE = Pattern.compile("([0-9a-f]{" + 2 * PeerId.BYTES + "}) ([0-9]{1,9})");

    private final Path file;

    /** With the number of each peer's removals when it was approved. A later one voids the approval. */
    private Map<PeerId, Integer> waiting = new LinkedHashMap<>();

    /** @param warn is told if the file is damaged */
    Approvals(NodeFolder folder, Consumer<String> warn) {
        this.file = folder.root().resolve("approvals");
        try {
            if (Files.exists(file)) {
                waiting = parse(Files.readString(file));
            }
        } catch (IOException e) {
            warn.accept(file
                    + " cannot be read, so nobody waits for admission; approve them again with \"omerta node admit\"");
        }
    }

    private static Map<PeerId, Integer> parse(String text) throws IOException {
        if (!text.startsWith(HEADING + "\n")) {
            throw new IOException("no heading");
        }
        Map<PeerId, Integer> read = new LinkedHashMap<>();
        for (String line : text.lines().skip(1).toList()) {
            Matcher parts = LINE.matcher(line);
            if (!parts.matches()) {
                throw new IOException("no approval");
            }
            read.put(PeerId.of(HexFormat.of().parseHex(parts.group(1))), Integer.valueOf(parts.group(2)));
        }
        return read;
    }

    /** A copy. */
    Map<PeerId, Integer> get() {
        return new LinkedHashMap<>(waiting);
    }

    /** @throws NodeRefusedException if the file cannot be written; nothing changes then */
    void set(Map<PeerId, Integer> next) {
        if (next.equals(waiting)) {
            return;
        }
        try {
            DurableFile.write(
                    file,
                    next.entrySet().stream()
                            .map(row -> row.getKey().toHex() + " " + row.getValue() + "\n")
                            .collect(Collectors.joining("", HEADING + "\n", "")));
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
        waiting = new LinkedHashMap<>(next);
    }
}
