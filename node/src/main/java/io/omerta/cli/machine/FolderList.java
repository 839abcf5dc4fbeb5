package io.omerta.cli.machine;

import io.omerta.node.swarm.LeftOut;
import io.omerta.node.swarm.PrivateFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The entries of some folders without their {@link PrivateFiles}, as lists for {@code tar --null -T}. */
final class FolderList {
    private final PrivateFiles rule = new PrivateFiles();
    private final Map<Path, ByteArrayOutputStream> byParent = new LinkedHashMap<>();
    private final List<String> kept = new ArrayList<>();

    /** @param name of a folder, or of a link to one; empty for the parent itself */
    void add(Path parent, String name) throws IOException {
        ByteArrayOutputStream list = byParent.computeIfAbsent(parent, any -> new ByteArrayOutputStream());
        String member = name.isEmpty() ? "." : "./" + bytes(name);
        end(list, member + "/.");
        add(list, parent.resolve(name), member, Path.of(name), true);
    }

    private void add(ByteArrayOutputStream list, Path folder, String member, Path name, boolean isNamed)
            throws IOException {
        PrivateFiles.Content content = rule.of(folder, isNamed);
        content.kept()
                .forEach(entry -> kept.add(name.resolve(entry.getFileName()).toString()));
        for (Path entry : content.sent()) {
            String inner = member + "/" + lastBytes(entry);
            end(list, inner);
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                add(list, entry, inner, name.resolve(entry.getFileName()), false);
            }
        }
    }

    /** One character for each byte. */
    private static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** The same of a file's name, which need not be UTF-8. Only a URI shows its bytes. */
    private static String lastBytes(Path file) {
        String path = file.toUri().getRawPath().replaceFirst("/$", "");
        return URLDecoder.decode(
                path.substring(path.lastIndexOf('/') + 1).replace("+", "%2B"), StandardCharsets.ISO_8859_1);
    }

    private static void end(ByteArrayOutputStream list, String member) {
        list.writeBytes((member + "\0").getBytes(StandardCharsets.ISO_8859_1));
    }

    Set<Path> parents() {
        return byParent.keySet();
    }

    /** Writes the entries whose names start at a parent. */
    void write(Path parent, Path file) throws IOException {
        Files.write(file, Objects.requireNonNull(byParent.get(parent)).toByteArray());
    }

    LeftOut leftOut() {
        return new LeftOut(kept);
    }
}
