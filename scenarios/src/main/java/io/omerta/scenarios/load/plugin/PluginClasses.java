package io.omerta.scenarios.load.plugin;

import io.omerta.sim.network.workload.WorkloadKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;

/** Where the classes of a plug-in are loaded from. That happens when they are first needed, and it may be built anew meanwhile. */
public final class PluginClasses {
    private static final String SERVICES = "META-INF/services/";

    private PluginClasses() {}

    /**
     * A jar or a folder of classes that is made of what the plug-in held when it was read.
     *
     * @param libraries the classes of other plug-ins, which sources may use
     */
    public static Path of(PluginContent plugin, List<Path> libraries) throws IOException {
        if (!plugin.isFolder() && !plugin.isSource()) {
            return jar(plugin);
        }
        Path copy = copy(plugin);
        return plugin.isSource() ? PluginSources.compile(copy, libraries) : copy;
    }

    private static Path copy(PluginContent plugin) throws IOException {
        Path room = TemporaryFolder.create();
        Path copy = plugin.isFolder() ? room : room.resolve(plugin.path().getFileName());
        plugin.copyTo(copy);
        return copy;
    }

    private static Path jar(PluginContent plugin) {
        Path inPlace = plugin.path().toAbsolutePath();
        try {
            Path copy = copy(plugin);
            return namesLibraries(copy) ? inPlace : copy;
        } catch (IOException noRoom) {
            return inPlace; // it runs where no temporary file can be written, too
        }
    }

    /** Such a jar has to stay where it is: they are found from there. */
    private static boolean namesLibraries(Path jar) {
        try (JarFile opened = new JarFile(jar.toFile())) {
            Manifest manifest = opened.getManifest();
            return manifest != null && manifest.getMainAttributes().containsKey(Attributes.Name.CLASS_PATH);
        } catch (IOException noJar) {
            return false; // "wrong" says so
        }
    }

    /**
     * Why a jar or a folder of classes can add nothing; empty if it can.
     *
     * @param mayBeLibrary whether there are other plug-ins, which may use its classes
     */
    public static String wrong(PluginContent plugin, Path classes, boolean mayBeLibrary) {
        boolean registers;
        if (plugin.isFolder()) {
            // A copy has no empty folders.
            registers = Files.isDirectory(classes.resolve(SERVICES))
                    || Files.isDirectory(plugin.path().resolve(SERVICES));
        } else {
            try (ZipFile jar = new ZipFile(classes.toFile())) {
                registers = jar.stream().anyMatch(entry -> entry.getName().startsWith(SERVICES));
            } catch (IOException e) {
                return "is neither a Java source nor a jar: " + e.getMessage();
            }
        }
        return registers || mayBeLibrary
                ? ""
                : "registers no extension: it needs a service file such as " + SERVICES + WorkloadKinds.class.getName()
                        + " that names the class; if it is a library, also list the source that uses it";
    }

    /** Whether a jar or a folder of classes registers no extension of ours, and so only serves other plug-ins. */
    public static boolean isLibrary(Path classes) throws IOException {
        List<String> lists = PluginSources.POINTS.stream()
                .map(point -> SERVICES + point.getName())
                .toList();
        if (Files.isDirectory(classes)) {
            return lists.stream().noneMatch(list -> Files.exists(classes.resolve(list)));
        }
        try (ZipFile jar = new ZipFile(classes.toFile())) {
            return lists.stream().allMatch(list -> jar.getEntry(list) == null);
        }
    }
}
