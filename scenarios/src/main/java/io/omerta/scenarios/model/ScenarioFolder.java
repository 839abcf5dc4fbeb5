package io.omerta.scenarios.model;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a scenario, with the files that it names as they were first read. Swarms, searches and hunts read a scenario again
 * and again, while its author may go on working: all readings see the same. For any thread.
 *
 * <p>Two are equal if they have the same path; {@link Scenario#inputs} tells contents apart.
 */
@API(status = API.Status.STABLE)
public final class ScenarioFolder {
    private final Path path;
    private final boolean isOfStoredRun;
    private final boolean runsPlugins;
    private final Map<Path, byte[]> contents = new TreeMap<>();
    private final Map<Path, String> hashes = new TreeMap<>();
    private final Map<Path, List<Path>> listings = new TreeMap<>();

    /** Asks the disk. */
    @FunctionalInterface
    public interface Reader<T, E extends Exception> {
        T read() throws E;
    }

    public ScenarioFolder(Path path) {
        this(path, false, true);
    }

    private ScenarioFolder(Path path, boolean isOfStoredRun, boolean runsPlugins) {
        this.path = path;
        this.isOfStoredRun = isOfStoredRun;
        this.runsPlugins = runsPlugins;
    }

    /** For a scenario that has run already, and so must open with values that a new one may not have. */
    @API(status = API.Status.INTERNAL)
    public static ScenarioFolder ofStoredRun(Path path) {
        return new ScenarioFolder(path, true, true);
    }

    @API(status = API.Status.INTERNAL)
    public boolean isOfStoredRun() {
        return isOfStoredRun;
    }

    /** For a scenario that is only described, and so must run no code. */
    @API(status = API.Status.INTERNAL)
    public static ScenarioFolder withoutPlugins(Path path) {
        return new ScenarioFolder(path, false, false);
    }

    @API(status = API.Status.INTERNAL)
    public boolean runsPlugins() {
        return runsPlugins;
    }

    /** Of the folder in which a file lies. */
    public static ScenarioFolder around(Path file) {
        return new ScenarioFolder(file.resolveSibling(""));
    }

    /** Relative to which files are named. */
    public Path path() {
        return path;
    }

    /** What a file held when it was first asked for; not to be changed. */
    public synchronized <E extends Exception> byte[] content(Path file, Reader<byte[], E> reader) throws E {
        byte[] known = contents.get(file);
        return known == null ? contentNow(file, reader) : known;
    }

    /** What a file holds to which runs add themselves; from now on that counts as its content. */
    public synchronized <E extends Exception> byte[] contentNow(Path file, Reader<byte[], E> reader) throws E {
        byte[] content = reader.read();
        contents.put(file, content);
        hashes.remove(file);
        return content;
    }

    /** Of its {@link #content}, worked out once: a jar may be large, and is asked for in every replication. */
    public synchronized <E extends Exception> String hash(Path file, Reader<String, E> hasher) throws E {
        String known = hashes.get(file);
        if (known == null) {
            known = hasher.read();
            hashes.put(file, known);
        }
        return known;
    }

    /** The files that a folder held when it was first asked for. */
    public synchronized <E extends Exception> List<Path> listing(Path folder, Reader<List<Path>, E> reader) throws E {
        List<Path> known = listings.get(folder);
        if (known == null) {
            known = List.copyOf(reader.read());
            listings.put(folder, known);
        }
        return known;
    }

    /** Whether a file has been read, so that it counts as there. */
    public synchronized boolean hasRead(Path file) {
        return contents.containsKey(file);
    }

    /** Whether a folder has been listed, so that it counts as there. */
    public synchronized boolean hasListed(Path folder) {
        return listings.containsKey(folder);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ScenarioFolder folder && path.equals(folder.path);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
