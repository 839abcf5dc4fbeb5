package io.omerta.cli.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Tells programs apart that may compute something else: by commit, and where the sources differed from it, by what they were
 * built to.
 */
public final class ProgramIdentity {
    private static final Map<BuildInfo, String> KNOWN = new ConcurrentHashMap<>();

    private ProgramIdentity() {}

    public static String of(BuildInfo build) {
        return KNOWN.computeIfAbsent(build, ProgramIdentity::find);
    }

    private static String find(BuildInfo build) {
        return build.isChanged() || !build.commit().matches("[0-9a-f]{40}")
                ? build.commit() + "+" + Long.toHexString(compiled())
                : build.commit();
    }

    private static long compiled() {
        try {
            return checksum(ProgramModules.locations());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of jars and folders of classes, with the protocols and all other files in them. */
    static long checksum(List<Path> places) throws IOException {
        CRC32 all = new CRC32();
        for (Path place : places) {
            TreeMap<String, Long> checksums = new TreeMap<>();
            if (Files.isDirectory(place)) {
                addFolder(place, checksums);
            } else {
                addJar(place, checksums);
            }
            checksums.keySet().removeIf(ProgramIdentity::isOfTheBuild);
            checksums.forEach((name, checksum) -> all.update((name + checksum).getBytes(StandardCharsets.UTF_8)));
        }
        return all.getValue();
    }

    /** Whether a file tells how the program was built, and not what it does. */
    private static boolean isOfTheBuild(String name) {
        return name.endsWith("/build.properties")
                || (name.startsWith("META-INF/") && !name.startsWith("META-INF/services/"));
    }

    private static void addJar(Path file, TreeMap<String, Long> checksums) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .forEach(entry -> checksums.put(entry.getName(), entry.getCrc()));
        }
    }

    private static void addFolder(Path folder, TreeMap<String, Long> checksums) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                CRC32 checksum = new CRC32();
                checksum.update(Files.readAllBytes(file));
                checksums.put(folder.relativize(file).toString().replace('\\', '/'), checksum.getValue());
            }
        }
    }
}
