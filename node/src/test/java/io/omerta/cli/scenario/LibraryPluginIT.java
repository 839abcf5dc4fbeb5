package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.core.JsonFactory;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.run.folder.RunInputs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An existing library as a jar, beside the source of its adapter. */
class LibraryPluginIT {
    private static final String LIBRARY = """
            package tickets;

            public class Dispenser {
                private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Dispenser.class);

                public Dispenser(boolean isRestart) {
                    LOG.debug("too fine");
                    LOG.info("opens");
                    if (isRestart) LOG.error("lost its roll", new IllegalStateException("empty"));
                }

                public long next(long id) {
                    System.getLogger("tickets.Counter").log(System.Logger.Level.WARNING, "serves {0}", id);
                    return %d * id;
                }
            }
            """;

    private static final String ADAPTER = """
            import io.omerta.sim.network.client.*;
            import io.omerta.sim.network.workload.*;
            import io.omerta.sim.schema.UnionSchema.Kind;
            import java.util.List;

            public final class Adapter implements WorkloadKinds {
                static final class Own extends tickets.Dispenser {
                    Own(boolean isRestart) { super(isRestart); }
                }

                public List<Kind<? extends WorkloadSpec>> kinds() {
                    return List.of(Kind.of("tickets", "Ids.", List.of(ClientsSchema.KEY), fields -> ServiceModel.workload(
                            "tickets", fields.get(ClientsSchema.KEY), (clients, context) -> new ServiceModel(clients, context) {
                        Own own;
                        protected void startServer(int server) { own = new Own(context.network().kernel().now() > 0); }
                        protected void onRequest(int server, Request request) { reply(server, request, own.next(request.id())); }
                    })));
                }
            }
            """;

    private final Workspace user;

    LibraryPluginIT(@TempDir Path folder) throws IOException {
        user = new Workspace(folder);
        jar("tickets.jar", 1);
        user.write("Adapter.java", ADAPTER);
        user.write("s.yaml", """
                schema_version: 3
                plugins: [Adapter.java, tickets.jar]
                replications: 1
                network: {preset: omerta, nodes: 5, loss: off}
                workload: {type: tickets, clients: {type: unique-ids, until: 1 s}}
                """);
    }

    private void jar(String name, int factor) throws IOException {
        Path source = user.write("library/Dispenser.java", LIBRARY.formatted(factor));
        String classes = user.folder().resolve("classes").toString();
        tool("javac", "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes, source.toString());
        tool("jar", "cf", user.folder().resolve(name).toString(), "-C", classes, ".");
    }

    private static void tool(String name, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments));
    }

    /** Also requires that nothing reaches the console past the command's own output. */
    private String quietly(String command, String... changes) {
        PrintStream console = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            String output = user.omerta(0, command, changes);
            assertEquals("", printed.toString(StandardCharsets.UTF_8));
            return output;
        } finally {
            System.setErr(console);
        }
    }

    @Test
    void theJarIsOnTheClassPathAndIsRecorded() throws IOException {
        String output = quietly("run ~/s.yaml");
        assertFalse(output.contains("has no effect"), output);

        Files.delete(user.folder().resolve("tickets.jar"));
        assertSays(quietly("replay ~/out/latest"), "identical");
    }

    @Test
    void twoJarsWithDifferentClassesOfOneNameAreNamed() throws IOException {
        jar("other.jar", 2);
        assertSays(
                user.omerta(3, "validate ~/s.yaml", "plugins+=other.jar"),
                "the class tickets.Dispenser of ~/other.jar would not run, as ~/tickets.jar has another");
    }

    @Test
    void loggedLinesHaveTheirNodeAndTimeAndAnErrorIsAWarning() throws IOException {
        String output = quietly(
                "run ~/s.yaml",
                "workload.clients.operations=[{id: 7, at: 0 s, client: 2, server: 1, op: generate}]",
                "faults=[{type: crash, at: 1 s, duration: 1 s, nodes: [node_1]}]");

        assertSays(output, "Dispenser logged an error at 2.000000 s on node_1: lost its roll: java.lang.IllegalState");
        assertEquals(
                List.of(
                        "0,0,INFO Dispenser: opens",
                        "0,1,INFO Dispenser: opens",
                        "T,1,WARN Counter: serves 7",
                        "2,1,INFO Dispenser: opens",
                        "2,1,ERROR Dispenser: lost its roll: java.lang.IllegalStateException: empty"),
                user.rows("log").stream()
                        .limit(5)
                        .map(row -> row.replaceFirst("^0\\.\\d+", "T"))
                        .toList());
    }

    @Test
    void aHuntReportsALoggedErrorOnceWithARunThatShowsIt() throws IOException {
        String output = quietly("hunt ~/s.yaml --faults crash --runs 20 --to ~/found.yaml");

        assertEquals(2, output.split("logged an error", -1).length, output);
        String saved = output.replaceFirst("(?s).* view (~/logged-error\\S+).*", "$1");
        String page = quietly("view " + saved + " --out ~/out").replaceFirst("(?s).*?~/(\\S+\\.html).*", "$1");
        assertSays(user.recording(page), "ERROR Dispenser: lost its roll");
    }

    @Test
    void whatAManifestNamesIsRecordedToo() throws IOException {
        Files.createDirectory(user.folder().resolve("lib"));
        jar("lib/real one.jar", 1);
        naming("lib/between.jar", "real%20one.jar ../tickets.jar");
        naming("tickets.jar", "lib/between.jar missing.jar");
        String before = identity();
        quietly("run ~/s.yaml");

        jar("lib/real one.jar", 2);
        assertNotEquals(before, identity());
        Files.delete(user.folder().resolve("lib/real one.jar"));
        assertSays(quietly("replay ~/out/latest"), "identical");
    }

    @Test
    void theFolderAroundAJarIsNoLibrary() throws IOException {
        Files.createDirectory(user.folder().resolve("lib"));
        jar("lib/real.jar", 1);
        naming("lib/between.jar", ". real.jar");
        naming("tickets.jar", "lib/between.jar");
        String before = identity();

        user.write("lib/notes.txt", "private");
        assertEquals(before, identity());
    }

    @Test
    void aClassThatOnlyTheFolderAroundAJarHasDoesNotRun() throws IOException {
        String source = user.write("Dispenser.java", LIBRARY.formatted(1)).toString();
        String classPath = System.getProperty("java.class.path");
        tool("javac", "-proc:none", "-cp", classPath, "-d", user.folder().toString(), source);
        naming("tickets.jar", ".");

        assertSays(
                user.omerta(3, "run ~/s.yaml"), "the class tickets.Dispenser is at", "put it into the plug-in's jar");
    }

    /** Writes a jar that has only a manifest. */
    private void naming(String jar, String classPath) throws IOException {
        Path manifest = user.write("manifest", "Class-Path: " + classPath + "\n");
        tool("jar", "cfm", user.folder().resolve(jar).toString(), manifest.toString());
    }

    /** What a sweep compares before it reuses a result. */
    private String identity() {
        return RunInputs.identity(ScenarioLoader.load(user.folder().resolve("s.yaml"), List.of()));
    }

    @Test
    void anotherVersionOfALibraryOfOmertaIsRefused() throws IOException {
        jarOfInterface("jackson-old.jar", "com.fasterxml.jackson.core", "Versioned");
        naming("between.jar", "jackson-old.jar");
        String refusal = "jackson-old.jar would not run, as Omerta has another version of it";

        assertSays(user.omerta(3, "run ~/s.yaml", "plugins+=jackson-old.jar"), refusal, "core.Versioned", "relocate");
        naming("tickets.jar", "real.jar between.jar");
        jar("real.jar", 1);
        String refused = user.omerta(3, "run ~/s.yaml");
        assertSays(refused, refusal);
        assertFalse(refused.contains("unknown"), refused);
    }

    @Test
    void twoVersionsThatAManifestNamesAreRefused() throws IOException {
        jar("one.jar", 1);
        jar("two.jar", 2);
        user.write("notes.txt", "no jar");
        naming("tickets.jar", "notes.txt one.jar two.jar");

        assertSays(user.omerta(3, "run ~/s.yaml"), "two.jar would not run", "one.jar has another of that name");
    }

    private void jarOfInterface(String jar, String inPackage, String name) throws IOException {
        Path source =
                user.write("old/" + name + ".java", "package " + inPackage + "; public interface " + name + " {}");
        String classes = user.folder().resolve("old/classes").toString();
        tool("javac", "-proc:none", "-d", classes, source.toString());
        tool("jar", "cf", user.folder().resolve(jar).toString(), "-C", classes, ".");
    }

    @Test
    void theSameVersionOfALibraryAndAnyOfALoggerMayBeListed() throws IOException, URISyntaxException {
        jarOfInterface("slf4j-old.jar", "org.slf4j", "Marker");
        Path same = Path.of(JsonFactory.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

        assertSays(quietly("run ~/s.yaml", "plugins+=slf4j-old.jar", "plugins+=" + same), "held");
    }
}
