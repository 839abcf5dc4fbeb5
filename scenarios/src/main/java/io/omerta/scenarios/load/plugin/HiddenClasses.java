package io.omerta.scenarios.load.plugin;

import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * Finds classes of plug-ins that would never run, since Java takes the first of a name: the program's, or that of an earlier plug-in.
 * Copies of one class do no harm, so jars may bring the same version of a library.
 */
public final class HiddenClasses {
    /** The program's version of these runs on purpose: it writes a library's log into the run's. */
    private static final Pattern LOGGING = Pattern.compile("(org\\.slf4j|ch\\.qos\\.logback)\\..*");

    private final Map<String, Owned> seen = new TreeMap<>();

    private record Owned(Path plugin, String sha256) {}

    /**
     * @param classes its jar, or a folder with its classes
     * @throws InvalidInputException if one of them is hidden
     */
    public void refuse(Path plugin, Path classes, boolean isSources) throws IOException {
        if (Files.isDirectory(classes)) {
            refuseIn(plugin, classes, isSources);
            return;
        }
        try (FileSystem jar = FileSystems.newFileSystem(classes)) {
            refuseIn(plugin, jar.getPath("/"), false);
        } catch (ZipException | ProviderNotFoundException noJar) {
            // A manifest may name any file.
        }
    }

    private static boolean differsFromProgram(String file, byte[] content) throws IOException {
        URL own = HiddenClasses.class.getResource("/" + file);
        // One version of a library may hold a class twice, for two versions of Java. The JDK's classes come first in
        // any program.
        if (own == null || own.getProtocol().equals("jrt") || own.getPath().contains("META-INF/versions/")) {
            return false;
        }
        try (InputStream ours = own.openStream()) {
            return !Arrays.equals(ours.readAllBytes(), content);
        }
    }

    private void refuseIn(Path plugin, Path root, boolean isSources) throws IOException {
        for (String name : PluginSources.classNames(root)) {
            String file = name.replace('.', '/') + ".class";
            // Not module-info, package-info and what is under META-INF, which many jars have.
            if (name.contains("-") || LOGGING.matcher(name).matches() || !Files.isRegularFile(root.resolve(file))) {
                continue;
            }
            // A project that tests its model has the classes of its sources on the class path, from another compiler.
            if (isSources && name.startsWith("io.omerta.") && HiddenClasses.class.getResource("/" + file) != null) {
                throw new InvalidInputException("the class " + name + " of " + plugin
                        + " would not run, as the program has one of that name; give it a package of your own");
            }
            byte[] content = Files.readAllBytes(root.resolve(file));
            if (!isSources && differsFromProgram(file, content)) {
                throw new InvalidInputException("the class " + name + " of " + plugin
                        + " would not run, as Omerta has another version of it; leave that library out to use"
                        + " Omerta's, or relocate its packages, for example with Maven's Shade plug-in");
            }
            Owned own = new Owned(plugin, TextFile.sha256(content));
            Owned first = seen.computeIfAbsent(name, any -> own);
            if (!first.sha256().equals(own.sha256())) {
                throw new InvalidInputException("the class " + name + " of " + plugin + " would not run, as "
                        + first.plugin() + " has another of that name; rename it, or remove one of the two");
            }
        }
    }
}
