package io.omerta.node.folder;

import static java.util.Objects.requireNonNull;

import io.omerta.node.config.PeerName;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.text.Utf8;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the owner of a node calls its peers. A name that a second identity claims is ambiguous until the owner decides: the claimant may
 * be an impostor, or the same person after its computer was stolen. For use by several threads.
 *
 * <p>Each line of the file is {@code ID NAME} with a short id, after the prefix of its {@link Kind}.
 */
public final class PeerNames {
    /** Beyond so many names no suggestion is taken, since identities cost nothing. */
    private static final int NAMES_MAX = 4_096;

    /** For each name, so that a flood of claims cannot hide one to another name. */
    private static final int CONTENDERS_MAX = 4;

    private static final int WARNINGS_MAX = 3;
    private static final Pattern COMMAND_OR_ID = Pattern.compile("(\"omerta [^\"]*\")|\\b[0-9a-f]{16}\\b(?!=)");

    /** What an identity has to do with a name. */
    private enum Kind {
        /** It has the name from the owner, whatever it calls itself. */
        GIVEN(""),
        /** It has the name for as long as it calls itself so. */
        SUGGESTED("suggested "),
        CLAIMED("claimed "),
        REJECTED("rejected "),
        /** It had the name, and a script of the owner may still mean it by that. */
        FORMER("former ");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    private record Line(Kind kind, String id, String name) {
        boolean isHeld() {
            return kind == Kind.GIVEN || kind == Kind.SUGGESTED;
        }
    }

    private final Path file;
    private Map<String, Line> lines = new TreeMap<>();

    /** By name, its first holder since the owner has last decided on it. */
    private final Map<String, Line> former = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    PeerNames(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            Utf8.decode(Files.readAllBytes(file)).lines().forEach(line -> read(line.strip()));
        }
    }

    private void read(String text) {
        for (Kind kind : Kind.values()) {
            if (text.startsWith(kind.prefix)) {
                String[] parts = text.substring(kind.prefix.length()).split("\\s+", 2);
                if (parts.length == 2 && ShortPeerId.isWellFormed(parts[0])) {
                    Line line = new Line(kind, parts[0], parts[1]);
                    if (kind == Kind.FORMER) {
                        former.put(line.name, line);
                    } else {
                        lines.put(line.id, line);
                    }
                }
            }
        }
    }

    /** The name of a peer, or an empty text. */
    public String of(PeerId peer) {
        return ofShortId(ShortPeerId.of(peer).hex());
    }

    /** Adds the peer's name after each short id in a text, unless it is there already or the id is part of a quoted command or of {@code ID=}. */
    public String annotate(String text) {
        return COMMAND_OR_ID.matcher(text).replaceAll(id -> {
            if (id.group(1) != null) {
                return Matcher.quoteReplacement(id.group());
            }
            String named = (id.group() + " " + ofShortId(id.group())).strip();
            int end = id.start() + named.length();
            boolean isNamed = text.startsWith(named, id.start())
                    && (end == text.length() || !Character.isLetterOrDigit(text.charAt(end)));
            return Matcher.quoteReplacement(isNamed ? id.group() : named);
        });
    }

    /** The name of the peer with a short id, or an empty text. */
    public synchronized String ofShortId(String id) {
        Line line = lines.get(id);
        return line != null && line.isHeld() ? line.name : "";
    }

    /** The short id of a peer, and its name if it has one. */
    public String text(PeerId peer) {
        return (ShortPeerId.of(peer).hex() + " " + of(peer)).strip();
    }

    /** The same for a key, as commands have it in their answers. */
    public String text(String keyHex) {
        return text(PeerId.of(HexFormat.of().parseHex(keyHex)));
    }

    /**
     * The short id of the peer that a command means by a name.
     *
     * @throws NodeRefusedException if several identities claim it, or it has passed from one to another
     */
    public synchronized Optional<String> idOf(String name) {
        ambiguity(name).ifPresent(why -> {
            throw new NodeRefusedException(why);
        });
        return holderOf(name);
    }

    /** The short id of the peer that has a name, whoever else claims it: a stranger must not revoke what the configuration grants. */
    public synchronized Optional<String> holderOf(String name) {
        return held().filter(line -> line.name.equals(name)).map(Line::id).findFirst();
    }

    /** The short ids of those that have a name in any letter case. */
    public synchronized List<String> holders(String name) {
        return held().filter(line -> line.name.equalsIgnoreCase(name))
                .map(Line::id)
                .toList();
    }

    /** By short id, the names that peers want and have not got. */
    public synchronized Map<String, String> claims() {
        return all(Kind.CLAIMED).collect(Collectors.toMap(Line::id, Line::name));
    }

    private Stream<Line> held() {
        return lines.values().stream().filter(Line::isHeld);
    }

    private Stream<Line> all(Kind kind) {
        return lines.values().stream().filter(line -> line.kind == kind);
    }

    private List<String> ids(Kind kind, String name) {
        return all(kind)
                .filter(line -> line.name.equalsIgnoreCase(name))
                .map(Line::id)
                .toList();
    }

    /** The short ids of those that have a name, then of those that claim it. Only the owner can tell peers apart by letter case. */
    public synchronized List<String> contenders(String name) {
        List<String> claimants = ids(Kind.CLAIMED, name);
        return claimants.isEmpty()
                ? held().filter(line -> line.name.equals(name)).map(Line::id).toList()
                : Stream.concat(holders(name).stream(), claimants.stream()).toList();
    }

    /** Why no command takes a name. */
    public synchronized Optional<String> ambiguity(String name) {
        List<String> ids = contenders(name);
        if (ids.size() < 2) {
            Line first = former.get(name);
            return holderOf(name)
                    .filter(holder -> first != null && !first.id.equals(holder))
                    .map(holder -> "the name \"" + name + "\" has passed from " + requireNonNull(first).id + " to "
                            + holder + ". If you mean its new holder, run \"omerta node name " + holder + "=" + name
                            + "\"");
        }
        return Optional.of("several identities claim the name \"" + name + "\": " + ids.get(0)
                + (holders(name).size() == 1 ? " (had it first), " : ", ")
                + String.join(", ", ids.subList(1, ids.size()))
                + ". Ask its owner for the short id in \"omerta node status\", then run \"omerta node name ID=" + name
                + "\"");
    }

    /** For {@code status}. */
    public synchronized List<String> warnings() {
        return all(Kind.CLAIMED)
                .map(Line::name)
                .distinct()
                .flatMap(name -> ambiguity(name).stream())
                .map(why -> why + ". Or ask one of them to take another name")
                .limit(WARNINGS_MAX)
                .toList();
    }

    /**
     * Gives a peer a name, or takes it away if that is empty. The other identities that claim the name are rejected.
     *
     * @param id the peer's short id
     * @throws NodeRefusedException if it is no name, or another peer has it without dispute
     */
    public synchronized void put(String id, String name) {
        if (!name.isEmpty() && !PeerName.isValid(name)) {
            throw new NodeRefusedException(
                    "a name has up to 40 letters, digits, dots and dashes, but was \"" + name + "\"");
        }
        List<String> contenders = contenders(name);
        if (holderOf(name).filter(holder -> !holder.equals(id)).isPresent()
                && contenders.size() == 1
                && !ids(Kind.REJECTED, name).contains(id)) {
            throw new NodeRefusedException("another peer is called \"" + name + "\" already");
        }
        Map<String, Line> next = new TreeMap<>(lines);
        contenders.forEach(other -> next.put(other, new Line(Kind.REJECTED, other, name)));
        if (name.isEmpty()) {
            next.remove(id);
        } else {
            next.put(id, new Line(Kind.GIVEN, id, name));
        }
        save(next, former.values().stream().filter(line -> !line.name.equalsIgnoreCase(name)));
        former.remove(name);
    }

    /**
     * Takes what a peer calls itself, in place of what it has said before. If another has or claims that in any letter case, records the
     * claim instead. A name from the owner stays.
     *
     * @param name empty if it has none
     * @return whether it has that name now
     */
    public synchronized boolean adopt(PeerId peer, String name) {
        String id = ShortPeerId.of(peer).hex();
        Line before = lines.get(id);
        if (before != null && before.isHeld() && before.name.equals(name)) {
            set(id, new Line(Kind.SUGGESTED, id, name));
            return true;
        }
        if ((before != null && before.kind == Kind.GIVEN)
                || ids(Kind.REJECTED, name).contains(id)) {
            return false;
        }
        long others = Stream.concat(holders(name).stream(), ids(Kind.CLAIMED, name).stream())
                .filter(other -> !other.equals(id))
                .count();
        noteLeaving(id);
        boolean hasRoom =
                !name.isEmpty() && (others == 0 ? held().count() + former.size() < NAMES_MAX : others < CONTENDERS_MAX);
        set(id, hasRoom ? new Line(others == 0 ? Kind.SUGGESTED : Kind.CLAIMED, id, name) : null);
        return hasRoom && others == 0;
    }

    private void noteLeaving(String id) {
        String name = ofShortId(id);
        if (!name.isEmpty()) {
            former.putIfAbsent(name, new Line(Kind.FORMER, id, name));
        }
    }

    /** Takes away a name or claim by which no command has meant a peer. */
    public synchronized void forget(String id) {
        set(id, null);
    }

    /**
     * Ends the disputes that a member list has decided. An expelled identity claims nothing, and keeps its name only until a listed one
     * claims it. All sets have short ids.
     *
     * @param revokes whether the list has just locked out all that are not listed
     */
    public synchronized void settle(Set<String> listed, Set<String> expelled, boolean revokes) {
        claims().forEach((id, name) -> {
            if (listed.contains(id)) {
                holders(name).stream().filter(expelled::contains).forEach(holder -> {
                    noteLeaving(holder);
                    forget(holder);
                });
            } else if (revokes || expelled.contains(id)) {
                forget(id);
            }
        });
    }

    private void set(String id, @Nullable Line line) {
        if (!Objects.equals(line, lines.get(id))) {
            Map<String, Line> next = new TreeMap<>(lines);
            next.compute(id, (same, before) -> line);
            if (line != null && line.kind == Kind.CLAIMED) {
                lines = next; // the name is ambiguous even if the disk is full
            }
            save(next, former.values().stream());
        }
    }

    private void save(Map<String, Line> next, Stream<Line> left) {
        try {
            DurableFile.write(
                    file,
                    Stream.concat(next.values().stream(), left)
                            .map(line -> line.kind.prefix + line.id + " " + line.name)
                            .toList());
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
        lines = next;
    }
}
