package io.omerta.node.swarm;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** Gives each name in an archive a path of its own inside a folder, also where the file system ignores case. */
final class OutputNames {
    private static final int VARIANTS_MAX = 100;

    private record Child(Path parent, String name) {}

    private final Path root;
    private final Map<Child, Path> paths = new HashMap<>();
    private Optional<String> renamed = Optional.empty();

    OutputNames(Path root) {
        this.root = root;
    }

    /** @param name has one character for each byte */
    Path resolve(String name) throws FileSystemException {
        if (name.startsWith("/") || ("/" + name + "/").contains("/../")) {
            throw new FileSystemException(null, null, "it leaves the task's folder");
        }
        Path path = root;
        for (String word : name.split("/", -1)) {
            if (!word.isEmpty() && !word.equals(".")) {
                Child child = new Child(path, word);
                Path known = paths.get(child);
                path = known == null ? choose(child) : known;
                paths.put(child, path);
            }
        }
        return path;
    }

    private Path choose(Child child) throws FileSystemException {
        String text = text(child.name());
        Path path = child.parent().resolve(text);
        if (!child.parent().equals(path.normalize().getParent())) {
            throw new FileSystemException(null, null, "it leaves the task's folder");
        }
        int variant = 0;
        while (Files.exists(path)) {
            if (++variant > VARIANTS_MAX) {
                throw new FileSystemException(null, null, "too many names are the same on this computer");
            }
            path = path.resolveSibling(text + "~" + variant);
        }
        if (renamed.isEmpty() && (variant > 0 || !bytes(text).equals(child.name()))) {
            renamed = Optional.of(root.relativize(path).toString().replaceAll("\\p{Cc}", "?"));
        }
        return path;
    }

    /** Decodes UTF-8, and writes any other byte as in a URL. */
    static String text(String bytes) {
        ByteBuffer in = StandardCharsets.ISO_8859_1.encode(bytes);
        CharBuffer out = CharBuffer.allocate(3 * bytes.length());
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        while (decoder.decode(in, out, true).isError()) {
            out.put("%" + HexFormat.of().withUpperCase().toHexDigits(in.get()));
        }
        return out.flip().toString();
    }

    /** One character for each byte of a text in UTF-8. */
    static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** How many files and folders have a path. */
    int count() {
        return paths.size();
    }

    Optional<String> renamed() {
        return renamed;
    }
}
