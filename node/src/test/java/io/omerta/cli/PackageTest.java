package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Installs what {@code ./mvnw -Ppackages package} has left: {@code -Domerta.packages=FOLDER} names where to put an empty Debian. */
@EnabledIfSystemProperty(named = "omerta.packages", matches = ".+")
class PackageTest {
    private static void run(String script, String... more) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of("package", script).toAbsolutePath().toString(), System.getProperty("omerta.packages"));
        builder.command().addAll(List.of(more));
        Process process = builder.inheritIO().start();
        assertEquals(0, process.waitFor());
    }

    @Test
    void theProgramWorksWhereItIsInstalled() throws Exception {
        run("try.sh");
    }

    @Test
    void theServiceIsBackByItselfWhenWhatEndedItHasGone() throws Exception {
        run("service.sh");
    }

    @Test
    void anUpgradeWaitsForARental() throws Exception {
        run("service.sh", "upgrade");
    }
}
