package io.omerta.scenarios.load.plugin;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** Which files a plug-in consists of that is a folder: those are compiled or loaded, hashed, and kept with results. */
public final class PluginFolder {
    private PluginFolder() {}

    /**
     * Its Java sources if it has some, or else all its files; sorted. Links are followed, as compiler and class loader do. Hidden
     * folders are left out, and so are those of results, which hold copies of the plug-in.
     */
    public static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(
                folder, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path below, BasicFileAttributes attributes) {
                        return !below.equals(folder) && isApart(below)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (attributes.isRegularFile()) {
                            files.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                        if (failure instanceof FileSystemLoopException) {
                            return FileVisitResult.CONTINUE; // its files are among them already
                        }
                        throw failure;
                    }
                });
        boolean hasSources = files.stream().anyMatch(PluginFolder::isSource);
        return files.stream()
                .filter(file -> !hasSources || isSource(file))
                .sorted()
                .toList();
    }

    static boolean isSource(Path file) {
        return file.toString().endsWith(".java");
    }

    private static boolean isApart(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return name.startsWith(".")
                || name.matches("parts-\\p{XDigit}{8}")
                || Files.exists(folder.resolve("scenario.resolved.yaml"));
    }
}
