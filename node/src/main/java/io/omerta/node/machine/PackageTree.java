package io.omerta.node.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The files of packages that were taken apart in one folder. They are found by name, since releases keep them in different folders. */
final class PackageTree {
    private final List<Path> files;

    PackageTree(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            files = all.filter(file -> Files.isRegularFile(file) && !file.startsWith(root.resolve("usr/share")))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    Optional<Path> find(Predicate<String> name) {
        return files.stream()
                .filter(file -> name.test(file.getFileName().toString()))
                .findFirst();
    }

    /** @throws IOException if there is none */
    Path file(String name) throws IOException {
        return find(name::equals).orElseThrow(() -> lacking(name));
    }

    static IOException lacking(String what) {
        return new IOException("the packages of this system have no " + what + ": " + DebianPackages.ELSEWHERE);
    }
}
