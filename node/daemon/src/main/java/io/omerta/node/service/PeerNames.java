package io.omerta.node.service;

import io.omerta.node.config.PeerName;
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
    /** Beyond so many names no suggestion is taken, since identities cost nothing. */
    private static final int NAMES_MAX = 4_096;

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
        if (!name.isEmpty() && !PeerName.isValid(name)) {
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

    /** Takes a peer's name for itself, unless it has a name or another peer has this one in any letter case. */
    synchronized boolean adopt(PeerId peer, String name) {
        boolean isFree = of(peer).isEmpty()
                && names.size() < NAMES_MAX
                && names.values().stream().noneMatch(name::equalsIgnoreCase);
        if (isFree) {
            put(peer, name);
        }
        return isFree;
    }
}
