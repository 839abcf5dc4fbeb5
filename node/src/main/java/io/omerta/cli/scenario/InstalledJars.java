package io.omerta.cli.scenario;

import io.omerta.cli.process.ProgramModules;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** The jars of the running program, as a Maven project refers to them without a repository. */
final class InstalledJars {
    private InstalledJars() {}

    /** The folder of omerta.jar. */
    static Path home() {
        return ProgramModules.locations().get(0).resolveSibling("");
    }

    /** Fills in a POM template. The manifest of omerta.jar lists all modules, but IDEs ignore it, so each is named. */
    static String fill(String pom) {
        return pom.replace(
                        "{{dependencies}}",
                        ProgramModules.locations().stream()
                                .map(InstalledJars::dependency)
                                .collect(Collectors.joining("\n")))
                .replace("{{home}}", xml(home()));
    }

    private static String dependency(Path jar) {
        String artifact = String.valueOf(jar.getFileName()).replaceFirst("(-[0-9].*)?\\.jar$", "");
        return "    <dependency>\n      <groupId>io.omerta</groupId><artifactId>" + artifact
                + "</artifactId><version>installed</version>\n      <scope>system</scope><systemPath>${omerta.home}/"
                + xml(home().relativize(jar)) + "</systemPath>\n    </dependency>";
    }

    private static String xml(Path path) {
        return path.toString().replace("&", "&amp;").replace("<", "&lt;");
    }
}
