package io.omerta.cli;

import java.nio.file.Path;

/** Where tests find shipped scenarios and pages. */
public final class Project {
    /** The folder that holds all modules. */
    public static final Path ROOT =
            Path.of(System.getProperty("basedir", ".")).toAbsolutePath().resolveSibling("");

    private Project() {}
}
