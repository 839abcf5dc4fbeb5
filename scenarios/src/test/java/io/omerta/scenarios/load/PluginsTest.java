package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.plugin.PluginClasses;
import io.omerta.scenarios.load.plugin.PluginContent;
import io.omerta.scenarios.load.plugin.PluginSources;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.run.ScenarioFile;
import io.omerta.scenarios.run.execute.FailedRun;
import io.omerta.sim.record.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plug-ins are compiled here, so that they are no part of what the other tests see. */
class PluginsTest {
    private static final String POINT = "io.omerta.sim.network.workload.WorkloadKinds";
    private static final String SCENARIO = """
            schema_version: 1
            plugins: [%s]
            duration: 10 s
            network: {preset: omerta, nodes: 5}
            workload: {type: %s}
            """;

    @TempDir
    Path folder;

    @Test
    void aScenarioNamesWhatAPluginDeclares() throws IOException {
        plugin("one", kinds("One", "my-pings", "new WorkloadSpec.Ping(1000, fields.get(SIZE), null, null)"));

        Scenario scenario = load("one", "my-pings, size: 3 kB");

        assertEquals("ping", scenario.mesh().workload().type());
        assertTrue(scenario.resolvedYaml().contains("plugins: [one]"), scenario.resolvedYaml());
        assertEquals("one", scenario.inputs().get(1).path());
        assertTrue(Schema.explain(
                        "workload.my-pings.size", List.of(folder.resolve("one").toString()))
                .contains("Size of a thing."));
    }

    @ParameterizedTest
    @CsvSource({"Broken.KINDS, ''", "java.util.List.of(), Broken.KINDS.size();"})
    void aClassThatCannotBeInitialisedTellsWhyAtEachReading(String kinds, String atStart) throws IOException {
        Files.writeString(folder.resolve("Own.java"), """
                import io.omerta.sim.network.workload.*;
                import io.omerta.sim.schema.UnionSchema.Kind;
                import java.util.List;

                public final class Own implements WorkloadKinds {
                    static { %s }

                    public List<Kind<? extends WorkloadSpec>> kinds() { return %s; }

                    static final class Broken {
                        static final List<Kind<? extends WorkloadSpec>> KINDS = List.of();
                        static final long SIZE = Long.parseLong("three");
                    }
                }
                """.formatted(atStart, kinds));

        String first = assertThrows(InvalidInputException.class, () -> load("Own.java", "ping"))
                .getMessage();
        String second = assertThrows(InvalidInputException.class, () -> load("Own.java", "ping"))
                .getMessage();

        assertTrue(first.contains("For input string: \"three\""), first);
        assertEquals(first, second);
    }

    @Test
    void thePointsOfADesignThatAreReadLaterKnowItToo() throws IOException {
        plugin("one", kinds("One", "my-pings", "new WorkloadSpec.Ping(1000, fields.get(SIZE), null, null)"));
        Path file = Files.writeString(
                folder.resolve("design.yaml"),
                text("one", "my-pings")
                        + "sweep: {method: morris, trajectories: 2, metrics: [network.sent],"
                        + " factors: [{key: network.nodes, from: 3, to: 9, whole: true}]}");

        Scenario scenario = ScenarioLoader.load(file, List.of(), true);

        Scenario point =
                Objects.requireNonNull(scenario.sweep()).points().get(1).scenario();
        assertEquals("ping", point.mesh().workload().type());
    }

    @Test
    void classesThatAreFirstNeededAfterANewBuildAreTheOldOnes() throws IOException {
        String later =
                "new Object() { WorkloadSpec old() { return new WorkloadSpec.Ping(1000, 9L, null, null); } }.old()";
        plugin("one", kinds("One", "my-pings", later));
        Scenario scenario = load("one", "ping");

        Files.delete(folder.resolve("one/One$1.class"));

        Scenario tried =
                ScenarioDraft.of(scenario).with("workload", "{type: my-pings}").load();
        assertEquals("ping", Objects.requireNonNull(tried).mesh().workload().type());
    }

    @Test
    void aJarMayBeOverwrittenAndDeletedMeanwhile() throws IOException {
        String later =
                "new Object() { WorkloadSpec old() { return new WorkloadSpec.Ping(1000, 9L, null, null); } }.old()";
        plugin("one", kinds("One", "my-pings", later));
        Path jar = jar("one");
        ScenarioDraft draft = ScenarioDraft.of(load("one.jar", "ping")).with("workload", "{type: my-pings}");

        Files.writeString(jar, "half written");
        assertEquals(
                "ping", Objects.requireNonNull(draft.load()).mesh().workload().type());

        Files.delete(jar);
        assertEquals(
                "ping", Objects.requireNonNull(draft.load()).mesh().workload().type());
    }

    @Test
    void aJarFindsTheLibrariesThatItNames() throws IOException {
        plugin("one", kinds("One", "my-pings", "new WorkloadSpec.Ping(1000, 9L, null, null)"));
        Files.move(
                folder.resolve("one/One.class"),
                Files.createDirectory(folder.resolve("lib")).resolve("One.class"));
        jar("one", "--manifest=" + Files.writeString(folder.resolve("manifest"), "Class-Path: lib/\n"));

        assertEquals("ping", load("one.jar", "my-pings").mesh().workload().type());
    }

    @Test
    void sourcesAreCompiledAsTheyWereHashed() throws IOException {
        Path source = Files.writeString(folder.resolve("A.java"), "class Before {}");
        PluginContent content = new PluginContent(source, new ScenarioFolder(folder));
        content.sha256();

        Files.writeString(source, "class After {}");

        assertEquals(List.of("Before"), PluginSources.classNames(PluginClasses.of(content, List.of())));
    }

    /** Packs a folder of classes into a jar of its name. */
    private Path jar(String name, String... options) {
        Path jar = folder.resolve(name + ".jar");
        List<String> arguments = new ArrayList<>(List.of("--create", "--file=" + jar));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("-C", folder.resolve(name).toString(), "."));
        assertEquals(
                0,
                java.util.spi.ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)));
        return jar;
    }

    @Test
    void whatAPluginDeclaresIsUnknownWithoutIt() throws IOException {
        plugin("one", kinds("One", "my-pings", "null"));
        load("one", "ping");

        assertTrue(messageOf("", "my-pings").contains("unknown value \"my-pings\" for workload.type"));
    }

    @Test
    void anotherVersionOfAPluginIsAnotherInput() throws IOException {
        plugin("one", kinds("One", "my-pings", "null"));
        String before = load("one", "ping").inputs().get(1).sha256();
        plugin("one", kinds("One", "my-pongs", "null"));

        assertTrue(!before.equals(load("one", "ping").inputs().get(1).sha256()));
        assertTrue(messageOf("one", "my-pings").contains("did you mean \"my-pongs\"?"));
    }

    @Test
    void whatIsBehindALinkIsPartOfThePlugin() throws IOException {
        plugin("one", kinds("One", "my-pings", "null"));
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("one"));
        Files.createSymbolicLink(folder.resolve("one/circle"), folder.resolve("one"));
        String before = load("link", "ping").inputs().get(1).sha256();
        plugin("one", kinds("One", "my-pongs", "null"));

        assertNotEquals(before, load("link", "ping").inputs().get(1).sha256());
        assertEquals(
                load("one", "ping").inputs().get(1).sha256(),
                load("link", "ping").inputs().get(1).sha256());
    }

    @Test
    void twoPluginsOfOneNameAreRefused() throws IOException {
        plugin("one", kinds("One", "same", "null"));
        plugin("two", kinds("Two", "same", "null"));

        String message = messageOf("one, two", "same");

        assertTrue(message.startsWith("test.yaml:2:10: error: two extensions declare \"same\": One and Two"), message);
    }

    @Test
    void aClassThatAnotherPluginWouldHideIsRefused() throws IOException {
        plugin("old", kinds("One", "my-pings", "null"));
        plugin("same", kinds("One", "my-pings", "null"));
        plugin("new", kinds("One", "my-pongs", "null"));
        jar("new");
        Files.writeString(folder.resolve("A.java"), "class A {} class Helper { int a; }");
        Files.writeString(folder.resolve("B.java"), "class B {} class Helper { int b; }");

        assertEquals("ping", load("old, same", "ping").mesh().workload().type());
        assertTrue(
                messageOf("old, new", "ping").contains("the class One of " + folder.resolve("new") + " would not run"));
        assertTrue(messageOf("old, new.jar", "ping").contains("would not run, as " + folder.resolve("old") + " has"));
        assertTrue(messageOf("A.java, B.java", "ping").contains("the class Helper of"));
    }

    @Test
    void anEditedCopyOfAClassOfTheProgramIsRefused() throws IOException {
        Files.writeString(
                folder.resolve("PingModel.java"), "package io.omerta.sim.network.workload; class PingModel {}");

        String message = messageOf("PingModel.java", "ping");

        assertTrue(message.contains("the program has one of that name; give it a package of your own"), message);
    }

    @Test
    void aPluginThatFailsIsNamed() throws IOException {
        plugin(
                "bad",
                kinds("Bad", "bad", "null")
                        .replace(
                                "return List.of(",
                                "if (true) throw new IllegalStateException(\"no\"); return List.of("));

        String message = messageOf("bad", "ping");

        assertTrue(message.contains("the extension Bad cannot be used: java.lang.IllegalStateException: no"), message);
    }

    @Test
    void aKeyThatIsDeclaredTwiceIsNamed() throws IOException {
        plugin("twice", kinds("Twice", "twice", "null").replace("List.of(SIZE)", "List.of(SIZE, SIZE)"));

        String message = messageOf("twice", "twice");

        assertTrue(message.contains("twice declares the key \"size\" twice"), message);
    }

    @Test
    void whatCannotAddAnythingIsRefused() throws IOException {
        Files.writeString(folder.resolve("text.jar"), "no jar");
        Files.createDirectories(folder.resolve("empty"));

        assertTrue(messageOf("text.jar", "ping").contains("is neither a Java source nor a jar"));
        assertTrue(messageOf("empty", "ping").contains("registers no extension"));
    }

    @Test
    void whatCannotAddAnythingIsRefusedThoughAnOverrideHasLookedAtItBefore() throws IOException {
        Files.createDirectories(folder.resolve("empty"));

        InvalidInputException refusal = assertThrows(
                InvalidInputException.class,
                () -> ScenarioLoader.loadText(
                        "test.yaml", text("empty", "ping"), folder, List.of("report.notes+=a note")));

        assertTrue(String.valueOf(refusal.getMessage()).contains("registers no extension"));
    }

    @Test
    void aPluginThatIsMissingIsNamed() {
        assertTrue(messageOf("gone.jar", "ping").startsWith("test.yaml:2:11: error: there is no plug-in \"gone.jar\""));
    }

    /** Each mistake of a model that a researcher makes once, and the one line that says so. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "System.nanoTime() % 1000|the second trace differed: a plug-in uses the system clock",
                "java.util.Map.of(new Object(), 1).hashCode() & 1023|the second trace differed: a plug-in"
                        + " uses the system clock",
                "-5|that is before now",
                "new Object() { long x() { throw new NoSuchMethodError(\"gone()\"); } }.x()|built for another version",
                "(network.kernel().now() > 2000000000L ? 1 / 0 : 5)|/ by zero"
            })
    void aModelThatGoesWrongIsNamed(String gap, String message) throws IOException {
        String said = saidOfBeats(gap, "");

        assertTrue(said.contains(message), said);
    }

    @Test
    void aControlDoesNotExcuseAModelThatCannotBeRepeated() throws IOException {
        String said = saidOfBeats("network.nodes() == 3 ? System.nanoTime() % 1000000 : 0", """
                variants: [{name: defended}, {name: open, set: {network.nodes: 3}}]
                attack:
                  id: A1
                  attacker: nobody
                  idea: None.
                  defence: None.
                  happened: [{metric: run.events, at_least: 1}]
                  resisted: [{metric: run.events, at_least: 1}]
                  controls: [{variant: open, without: anything}]
                """);

        assertTrue(said.contains("the second trace differed"), said);
    }

    /** @param gap expression in Java for the nanoseconds by which beats are late */
    private String saidOfBeats(String gap, String more) throws IOException {
        Files.writeString(
                folder.resolve("Wrong.java"),
                kinds("Wrong", "wrong", "ModelledWorkload.of(\"wrong\", context -> new Beat(context.network()))")
                        + """
                        final class Beat implements io.omerta.sim.study.ReplicationModel {
                            final io.omerta.sim.network.Network network;

                            Beat(io.omerta.sim.network.Network network) {
                                this.network = network;
                            }

                            public void start() {
                                long gap = GAP;
                                network.kernel()
                                        .scheduleControl(network.kernel().now() + gap + (gap < 0 ? 0 : 1000000000L), "beat", this::start);
                            }

                            public boolean finished() {
                                return false;
                            }

                            public List<io.omerta.sim.stats.Observation> observations() {
                                return List.of();
                            }

                            public List<io.omerta.sim.study.Panel> panels() {
                                return List.of();
                            }
                        }
                        """.replace("GAP", gap));
        Path file = Files.writeString(
                folder.resolve("wrong.yaml"), text("Wrong.java", "wrong") + "replications: 2\n" + more);
        try {
            return ScenarioFile.run(file).verdicts().stream()
                    .map(Verdict::measured)
                    .collect(Collectors.joining("; "));
        } catch (FailedRun failure) {
            return String.valueOf(failure.getMessage());
        }
    }

    private Scenario load(String plugins, String workload) {
        return ScenarioLoader.loadText("test.yaml", text(plugins, workload), folder, List.of());
    }

    private static String text(String plugins, String workload) {
        return String.format(java.util.Locale.ROOT, SCENARIO, plugins, workload);
    }

    private String messageOf(String plugins, String workload) {
        return String.valueOf(assertThrows(InvalidInputException.class, () -> load(plugins, workload))
                .getMessage());
    }

    private static String kinds(String name, String kind, String value) {
        return """
                import io.omerta.sim.network.workload.*;
                import io.omerta.sim.schema.*;
                import java.util.List;

                public final class NAME implements WorkloadKinds {
                    static final Key<Long> SIZE =
                            Key.withDefault("size", QuantitySchema.size(), "1 kB", "Size of a thing.");

                    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
                        return List.of(UnionSchema.Kind.of("KIND", "A plug-in.", List.of(SIZE), fields -> VALUE));
                    }
                }
                """.replace("NAME", name).replace("KIND", kind).replace("VALUE", value);
    }

    /** Compiles a class into a folder of its own, and registers it. */
    private void plugin(String name, String source) throws IOException {
        String type = source.replaceAll("(?s).*public final class (\\w+) .*", "$1");
        Path classes = Files.createDirectories(folder.resolve(name));
        Path file = Files.writeString(folder.resolve(type + ".java"), source);
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        classes.toString(),
                        file.toString());
        assertEquals(0, result);
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(POINT), type + "\n");
    }
}
