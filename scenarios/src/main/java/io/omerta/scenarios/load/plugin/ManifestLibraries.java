package io.omerta.scenarios.load.plugin;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** What Java loads along with a jar, because of the {@code Class-Path} in its manifest. */
final class ManifestLibraries {
    private ManifestLibraries() {}

    /**
     * Also what those name in turn. As in Java, what is not there is left out. So is a folder around the jar: many tools write
     * {@code .}, which may hold all of the user's files.
     */
    static List<Path> of(Path jar) {
        List<Path> found = new ArrayList<>(List.of(jar.toAbsolutePath().normalize()));
        for (int next = 0; next < found.size(); next++) {
            Path naming = found.get(next);
            for (String url : classPath(naming)) {
                try {
                    String name = URLDecoder.decode(
                            url.replaceFirst("^file:(//localhost)?", "").replace("+", "%2B"), StandardCharsets.UTF_8);
                    Path library = naming.resolveSibling(name).normalize();
                    if (Files.exists(library) && !naming.startsWith(library) && !found.contains(library)) {
                        found.add(library);
                    }
                } catch (IllegalArgumentException noPath) {
                    // Java finds nothing there either.
                }
            }
        }
        return found.subList(1, found.size());
    }

    private static List<String> classPath(Path jar) {
        if (!Files.isRegularFile(jar)) {
            return List.of();
        }
        try (JarFile opened = new JarFile(jar.toFile())) {
            Manifest manifest = opened.getManifest();
            String urls = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return urls == null || urls.isBlank()
                    ? List.of()
                    : List.of(urls.strip().split("\\s+"));
        } catch (IOException noJar) {
            return List.of();
        }
    }
}
