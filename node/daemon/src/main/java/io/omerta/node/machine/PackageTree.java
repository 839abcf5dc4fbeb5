package io.omerta.node.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.fornwall.jelf.ElfFile;

/** The files of packages that were taken apart in one folder. They are found by name, since releases keep them in different folders. */
final class PackageTree {
    private final List<Path> files;

    PackageTree(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            files = all.filter(file -> Files.isRegularFile(file)
                            && !isAbsoluteLink(file)
                            && !file.startsWith(root.resolve("usr/share")))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Such a link leads to a file of this computer. */
    private static boolean isAbsoluteLink(Path file) {
        try {
            return Files.isSymbolicLink(file) && Files.readSymbolicLink(file).isAbsolute();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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

    /** The shared libraries that programs load. They are read and not run, so they may be for another architecture. */
    Set<Path> libraries(List<Path> programs) throws IOException {
        Set<Path> libraries = new TreeSet<>();
        Deque<Path> unread = new ArrayDeque<>(programs);
        while (!unread.isEmpty()) {
            for (String name : ElfFile.from(Files.readAllBytes(unread.remove()))
                    .getDynamicSection()
                    .getNeededLibraries()) {
                if (name.startsWith("lib") && libraries.add(file(name))) {
                    unread.add(file(name));
                }
            }
        }
        return libraries;
    }

    static IOException lacking(String what) {
        return new IOException("the packages of this system have no " + what + ": " + DebianPackages.ELSEWHERE);
    }
}
