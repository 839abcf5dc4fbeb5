package io.omerta.node.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A folder in memory, which knows what of each file has been synced. Changes of names are taken to be durable at once. */
final class ModelDisk {
    /** The content of a folder among files. */
    private static final ByteBuffer FOLDER = ByteBuffer.wrap("a folder".getBytes(StandardCharsets.UTF_8));

    private static final class File {
        ByteBuffer written;
        ByteBuffer synced;

        File(ByteBuffer content) {
            written = content;
            synced = content;
        }
    }

    private final SortedMap<Path, File> files = new TreeMap<>();
    private final Map<Integer, File> handles = new HashMap<>();

    ModelDisk(SortedMap<Path, ByteBuffer> content) {
        content.forEach((path, bytes) -> files.put(path, new File(bytes)));
    }

    /** What is really in a folder, without sockets. */
    static SortedMap<Path, ByteBuffer> read(Path folder) throws IOException {
        SortedMap<Path, ByteBuffer> content = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.toList()) {
                if (Files.isDirectory(path)) {
                    content.put(path, FOLDER);
                } else if (Files.isRegularFile(path)) {
                    content.put(path, ByteBuffer.wrap(Files.readAllBytes(path)));
                }
            }
        }
        return content;
    }

    /** Leaves equal files alone, so that a node does not take the folder for a copy. */
    static void put(SortedMap<Path, ByteBuffer> content, Path folder) throws IOException {
        SortedMap<Path, ByteBuffer> present = read(folder);
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                if (!content.containsKey(path) || !content.get(path).equals(present.get(path))) {
                    Files.delete(path);
                }
            }
        }
        for (Map.Entry<Path, ByteBuffer> file : content.entrySet()) {
            if (Files.exists(file.getKey())) {
                continue;
            } else if (file.getValue().equals(FOLDER)) {
                Files.createDirectory(file.getKey());
            } else {
                Files.write(file.getKey(), file.getValue().array());
            }
            Files.setPosixFilePermissions(
                    file.getKey(),
                    PosixFilePermissions.fromString(file.getValue().equals(FOLDER) ? "rwx------" : "rw-------"));
        }
    }

    /** @param keepsUnsynced of which files what was written has reached the disk */
    SortedMap<Path, ByteBuffer> content(Predicate<Path> keepsUnsynced) {
        SortedMap<Path, ByteBuffer> content = new TreeMap<>();
        files.forEach((path, file) -> content.put(path, keepsUnsynced.test(path) ? file.written : file.synced));
        return content;
    }

    List<Path> unsynced() {
        return files.keySet().stream()
                .filter(path -> !files.get(path).written.equals(files.get(path).synced))
                .toList();
    }

    void open(int descriptor, Path path, String flags) {
        handles.put(descriptor, files.computeIfAbsent(path, unused -> new File(ByteBuffer.allocate(0))));
        if (flags.contains("O_TRUNC")) {
            truncate(descriptor, 0);
        }
    }

    int length(int descriptor) {
        return handles.get(descriptor).written.limit();
    }

    void write(int descriptor, int position, byte[] bytes) {
        File file = handles.get(descriptor);
        byte[] next = Arrays.copyOf(file.written.array(), Math.max(file.written.limit(), position + bytes.length));
        System.arraycopy(bytes, 0, next, position, bytes.length);
        file.written = ByteBuffer.wrap(next);
    }

    void truncate(int descriptor, int length) {
        File file = handles.get(descriptor);
        file.written = ByteBuffer.wrap(Arrays.copyOf(file.written.array(), length));
    }

    void sync(int descriptor) {
        File file = handles.get(descriptor);
        file.synced = file.written;
    }

    void makeFolder(Path path) {
        files.put(path, new File(FOLDER));
    }

    void link(Path from, Path to) {
        files.put(to, files.get(from));
    }

    void rename(Path from, Path to) {
        for (Path path : new ArrayList<>(files.keySet())) {
            if (path.startsWith(from)) {
                files.put(to.resolve(from.relativize(path)), files.remove(path));
            }
        }
    }

    void remove(Path path) {
        files.remove(path);
    }
}
