package io.omerta.node.service;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the owner of a node calls its peers: a file with a short id and a name in each line. For use by several threads. */
public final class PeerNames {
    private static final String FORM = "[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,39}";

    private final Path file;
    private final Map<String, String> names = new TreeMap<>();

    PeerNames(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] parts = line.strip().split("\\s+", 2);
                if (parts.length == 2 && ShortPeerId.isWellFormed(parts[0])) {
                    names.put(parts[0], parts[1]);
                }
            }
        }
    }

    /** The name of a peer, or an empty text. */
    synchronized String of(PeerId peer) {
        return names.getOrDefault(ShortPeerId.of(peer).hex(), "");
    }

    /** The short id of a peer, and its name if it has one. */
    String text(PeerId peer) {
        return (ShortPeerId.of(peer).hex() + " " + of(peer)).strip();
    }

    /** The same for a key, as commands have it in their answers. */
    public String text(String keyHex) {
        return text(PeerId.of(HexFormat.of().parseHex(keyHex)));
    }

    /** The short id of the peer that has a name. */
    public synchronized Optional<String> idOf(String name) {
        return names.entrySet().stream()
                .filter(each -> each.getValue().equals(name))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Gives a peer a name, or takes it away if that is empty.
     *
     * @throws NodeRefusedException if it is no name, or another peer has it
     */
    synchronized void put(PeerId peer, String name) {
        String id = ShortPeerId.of(peer).hex();
        if (!name.isEmpty() && (!name.matches(FORM) || ShortPeerId.isWellFormed(name))) {
            throw new NodeRefusedException(
                    "a name has up to 40 letters, digits, dots and dashes, but was \"" + name + "\"");
        }
        if (names.entrySet().stream()
                .anyMatch(other ->
                        other.getValue().equals(name) && !other.getKey().equals(id))) {
            throw new NodeRefusedException("another peer is called \"" + name + "\" already");
        }
        if (name.isEmpty()) {
            names.remove(id);
        } else {
            names.put(id, name);
        }
        try {
            List<String> lines = names.entrySet().stream()
                    .map(each -> each.getKey() + " " + each.getValue())
                    .toList();
            Files.write(file, lines);
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }
}
