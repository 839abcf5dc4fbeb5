package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real launcher around a stand-in build, which copies a jar that prints its arguments. */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
    private static final String BUILD = """
            #!/bin/sh
            echo "$@" >>builds
            echo "the compiler says no"
            [ ! -e broken ] || exit 1
            sleep 0.2
            mkdir -p node/target
            cp stand-in.jar node/target/omerta.jar
            """;

    private static final String SAMPLE = "scenarios/protocol/happy-path.yaml";
    private static final String PREPARING = "preparing omerta";

    @TempDir
    Path folder;

    private Path home;

    /** The program of the stand-in jar. */
    static final class Echo {
        public static void main(String[] arguments) {
            System.out.println(System.getProperty("omerta.home") + " " + List.of(arguments));
            if (List.of(arguments).contains("scenario.yaml")) {
                System.out.println(ManagementFactory.getRuntimeMXBean().getInputArguments());
            }
            if (List.of(arguments).contains("fill")) {
                fill();
            }
            if (List.of(arguments).contains("churn")) {
                churn();
            }
            if (List.of(arguments).contains("--out")) { // the run whose classes are archived
                System.exit(new File(arguments[1]).length() == 0 ? 0 : 1);
            }
            System.exit(arguments.length);
        }

        /** Allocates 2 GB, of which 10 MB are live at a time, and tells the size of the heap in MiB. */
        private static void churn() {
            byte[][] live = new byte[10_000][];
            for (int i = 0; i < 2_000_000; i++) {
                live[i % live.length] = new byte[1000];
            }
            System.out.println(Runtime.getRuntime().totalMemory() >> 20);
        }

        /** Keeps half of what the heap may have, in small objects, and tells how often all of it was collected for that. */
        private static void fill() {
            byte[][] kept = new byte[(int) (Runtime.getRuntime().maxMemory() / 2 / 1024)][];
            for (int i = 0; i < kept.length; i++) {
                kept[i] = new byte[1000];
            }
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> collector.getName().contains("MarkSweep"))
                    .forEach(collector -> System.out.println(collector.getCollectionCount()));
        }
    }

    private record Ended(int code, String out, String err) {}

    @BeforeEach
    void layOutAProject() throws IOException {
        home = Files.createDirectory(folder.toRealPath().resolve("a folder"));
        Path project = projectFolder();
        Files.createDirectories(home.resolve("node/src/main"));
        Files.copy(project.resolve("omerta"), home.resolve("omerta"));
        try (Stream<Path> parts = Files.walk(project.resolve("node/launcher"))) {
            for (Path part : parts.toList()) {
                Files.copy(part, home.resolve(project.relativize(part)));
            }
        }
        Files.writeString(home.resolve("pom.xml"), "");
        Files.writeString(home.resolve("mvnw"), BUILD);
        assertTrue(home.resolve("omerta").toFile().setExecutable(true));
        assertTrue(home.resolve("mvnw").toFile().setExecutable(true));
        writeStandIn(home.resolve("stand-in.jar"));
        Instant past = Instant.now().minusSeconds(60);
        for (String source : List.of("node/src/main", "pom.xml")) {
            Files.setLastModifiedTime(home.resolve(source), FileTime.from(past));
        }
    }

    @Test
    void argumentsAndExitCodeReachTheProgramUnchanged() throws Exception {
        Ended ended = await(start(home.resolve("omerta"), "run", "two words", "*"));

        assertEquals(home + " [run, two words, *]", ended.out().strip());
        assertEquals(3, ended.code());
    }

    @ParameterizedTest
    @CsvSource({
        "run, simulation",
        "redteam, simulation",
        "node replay, simulation",
        "node start, node",
        "node status, short",
        "list, short"
    })
    void theCommandChoosesTheArgumentFile(String command, String profile) throws Exception {
        String given = inShell("./omerta " + command + " scenario.yaml").out();

        List<String> options = Files.readAllLines(home.resolve("node/launcher/" + profile + ".args")).stream()
                .filter(line -> line.startsWith("-"))
                .toList();
        assertFalse(options.isEmpty());
        assertTrue(given.contains(String.join(", ", options)), given);
    }

    @Test
    void anArgumentWithAnAtSignIsNotReadByTheJvm() throws Exception {
        assertEquals(home + " [@pom.xml]", inShell("./omerta @pom.xml").out().strip());
    }

    @Test
    void aChangeInANestedModuleRebuildsOnlyItsClasses() throws Exception {
        Path sources = Files.createDirectories(home.resolve("node/mesh/src/main"));
        await(start(home.resolve("omerta")));
        Path nested = Files.createDirectories(home.resolve("node/mesh/target/classes"));
        Path outer = Files.createDirectories(home.resolve("node/target/classes"));

        Files.writeString(sources.resolve("A.java"), "");
        await(start(home.resolve("omerta")));

        assertEquals(2, builds().size());
        assertTrue(Files.notExists(nested));
        assertTrue(Files.exists(outer));
    }

    @Test
    void temporaryFilesGoWhereTheSurroundingsSay() throws Exception {
        String start = " ./omerta run scenario.yaml";

        assertTrue(inShell("TMPDIR=$PWD" + start).out().contains("-Djava.io.tmpdir=" + home));
        assertFalse(inShell("TMPDIR=$PWD/none" + start).out().contains("tmpdir"));
        assertFalse(inShell("TMPDIR=$PWD JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=/tmp" + start)
                .out()
                .contains("-Djava.io.tmpdir=" + home));
    }

    @Test
    void aFolderThatIsGoneIsNoViolation() throws Exception {
        Ended ended = inShell("program=$PWD/omerta; mkdir gone; cd gone; rmdir ../gone; \"$program\"");

        assertEquals(3, ended.code(), ended.err());
        assertTrue(ended.err().contains("the current folder has been removed"), ended.err());
    }

    private Ended inShell(String line) throws IOException, InterruptedException {
        Path script = Files.writeString(home.resolve("script"), "#!/bin/sh\n" + line + "\n");
        assertTrue(script.toFile().setExecutable(true));
        return await(start(script));
    }

    @Test
    void theFirstStartBuildsAndSaysSoOnStandardError() throws Exception {
        Ended ended = await(start(home.resolve("omerta")));

        assertTrue(ended.err().startsWith("building omerta"), ended.err());
        assertEquals(List.of("-q -B -Dquick -Dmaven.test.skip package"), builds());
    }

    @Test
    void testsThatABuildLeavesOutAreCompiledAnewByMavensNextRun() throws Exception {
        Path status = home.resolve("node/target/maven-status/maven-compiler-plugin/testCompile/default-testCompile");
        Path sources = Files.writeString(Files.createDirectories(status).resolve("inputFiles.lst"), "ATest.java");

        await(start(home.resolve("omerta")));

        assertFalse(Files.exists(sources));
    }

    @Test
    void aStartBelowASystemdServiceBuilds() throws Exception {
        assertEquals(0, inShell("INVOCATION_ID=1 ./omerta").code());
        assertEquals(1, builds().size());
    }

    @Test
    void ourOwnServiceNeverBuilds() throws Exception {
        Ended ended = inShell("OMERTA_NO_BUILD=1 ./omerta");

        assertEquals(4, ended.code());
        assertTrue(ended.err().contains("without OMERTA_NO_BUILD"), ended.err());
        assertFalse(Files.exists(home.resolve("builds")));
        assertTrue(Files.readAllLines(projectFolder().resolve("node/deploy/omerta.service"))
                .contains("Environment=OMERTA_NO_BUILD=1"));
    }

    @Test
    void javaBehindAShimIsFound() throws Exception {
        Files.copy(home.resolve("stand-in.jar"), home.resolve("omerta.jar"));

        Ended ended = inShell("""
                mkdir -p shims jdk/bin
                echo 'JAVA_VERSION="25.0.1"' >jdk/release
                printf '#!/bin/sh\\necho behind the shim' >jdk/bin/java
                printf '#!/bin/sh\\necho "    java.home = %s/jdk" >&2' "$PWD" >shims/java
                chmod +x shims/java jdk/bin/java
                JAVA_HOME= PATH=$PWD/shims:$PATH ./omerta
                """);

        assertEquals(new Ended(0, "behind the shim\n", ""), ended);
    }

    @Test
    void aPackageArchivesItsClassesInTheUsersCacheIfThereIsOne() throws Exception {
        Files.copy(home.resolve("stand-in.jar"), home.resolve("omerta.jar"));
        writeSample("");
        String run = " XDG_CACHE_HOME= ./omerta run scenario.yaml";

        assertEquals("", inShell("HOME=$PWD/none" + run).err());
        assertTrue(inShell("HOME=$PWD" + run).err().contains(PREPARING));
        Ended next = inShell("HOME=$PWD" + run);

        assertEquals("", next.err());
        assertTrue(next.out().contains("-XX:SharedArchiveFile=" + home.resolve(".cache/omerta")), next.out());
    }

    @Test
    void theNextStartDoesNotBuild() throws Exception {
        await(start(home.resolve("omerta")));
        Ended second = await(start(home.resolve("omerta")));

        assertEquals("", second.err());
        assertEquals(1, builds().size());
    }

    @Test
    void aNewerSourceIsBuilt() throws Exception {
        await(start(home.resolve("omerta")));
        Path source = Files.writeString(home.resolve("node/src/main/A.java"), "");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
        await(start(home.resolve("omerta")));

        assertEquals(2, builds().size());
    }

    @Test
    void aSourceThatIsPutBackWithItsOldTimeIsCompiledAnew() throws Exception {
        Path source = Files.writeString(home.resolve("node/src/main/A.java"), "edited");
        FileTime old = FileTime.from(Instant.now().minusSeconds(60));
        await(start(home.resolve("omerta")));
        Path classes = Files.createDirectory(home.resolve("node/target/classes"));

        Files.setLastModifiedTime(source, old);
        await(start(home.resolve("omerta")));
        assertEquals(1, builds().size());
        assertTrue(Files.exists(classes));

        Files.setLastModifiedTime(Files.writeString(source, "before"), old);
        await(start(home.resolve("omerta")));
        assertEquals(2, builds().size());
        assertTrue(Files.notExists(classes));
    }

    @Test
    void twoStartsAtOnceBuildOnce() throws Exception {
        Process first = start(home.resolve("omerta"), "x");
        Process second = start(home.resolve("omerta"), "x", "y");

        assertEquals(1, await(first).code());
        assertEquals(2, await(second).code());
        assertEquals(1, builds().size());
    }

    @Test
    void aFailedBuildShowsItsLogAndIsTriedAgain() throws Exception {
        Path broken = Files.createFile(home.resolve("broken"));
        Ended failed = await(start(home.resolve("omerta")));
        Files.delete(broken);

        assertEquals(4, failed.code());
        assertTrue(failed.err().contains("the compiler says no"), failed.err());
        assertEquals(0, await(start(home.resolve("omerta"))).code());
    }

    @Test
    void aLinkToTheLauncherFindsTheProject() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("link"), home.resolve("omerta"));
        Path linkToLink = Files.createSymbolicLink(folder.resolve("link to link"), Path.of("link"));

        assertEquals(home + " []", await(start(linkToLink)).out().strip());
        assertTrue(Files.isSymbolicLink(link));
    }

    @Test
    void anotherGarbageCollectorReplacesOurs() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString());
        builder.environment().put("OMERTA_JAVA_OPTS", "-XX:+UseSerialGC -Xmx64m");

        assertEquals(0, await(builder.start()).code());
    }

    @ParameterizedTest
    @CsvSource({"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void aCollectorThatJavaFindsByItselfReplacesOurs(String variable) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString());
        builder.environment().put(variable, "-XX:+UseG1GC");

        Ended ended = await(builder.start());

        assertEquals(0, ended.code(), ended.err());
        assertEquals(home + " []", ended.out().strip());
    }

    @ParameterizedTest
    @CsvSource({
        "OMERTA_JAVA_OPTS, -Xmx8gb, Invalid maximum heap size",
        "OMERTA_JAVA_OPTS, Xmx8g, Xmx8g",
        "OMERTA_JAVA_OPTS, -Xmx1k, Too small",
        "JAVA_TOOL_OPTIONS, -XX:+Nonsense, Unrecognized",
        "JDK_JAVA_OPTIONS, -Xnonsense, Unrecognized",
        "_JAVA_OPTIONS, -Xnonsense, Unrecognized"
    })
    void aJavaThatDoesNotStartIsNoViolation(String variable, String options, String reason) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString());
        builder.environment().put(variable, options);

        Ended ended = await(builder.start());

        assertEquals(3, ended.code(), ended.err());
        assertEquals("", ended.out());
        assertTrue(ended.err().contains(reason), ended.err());
        assertTrue(ended.err().lines().anyMatch(line -> line.startsWith("omerta: ") && line.contains(variable)));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void tooLittleVirtualMemoryIsNoViolation() throws Exception {
        await(start(home.resolve("omerta")));

        Ended ended = await(new ProcessBuilder("sh", "-c", "ulimit -v 300000 && exec ./omerta")
                .directory(home.toFile())
                .start());

        assertEquals(3, ended.code(), ended.err());
        assertTrue(ended.err().contains("ulimit -v"), ended.err());
    }

    @Test
    void anOptionOfOurCollectorDoesNotReplaceIt() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString(), "run", "scenario.yaml");
        builder.environment().put("OMERTA_JAVA_OPTS", "-XX:+UseCompressedOops -XX:ParallelGCThreads=1");

        String options = await(builder.start()).out();

        assertTrue(options.contains("-XX:+UseParallelGC"), options);
    }

    @ParameterizedTest
    @CsvSource({"-Xmx16m", "-Xmx16m -XX:+UseSerialGC", "-Xmx16m -XX:+UseG1GC", "-XX:MaxHeapFreeRatio=30"})
    void theSettingsForSessionsLetJavaStartWithASmallHeap(String options) throws Exception {
        Files.writeString(home.resolve("scenario.yaml"), "workload: {type: sessions}");
        ProcessBuilder builder =
                new ProcessBuilder(home.resolve("omerta").toString(), "run", "scenario.yaml").directory(home.toFile());
        builder.environment().put("OMERTA_JAVA_OPTS", options);

        Ended ended = await(builder.start());

        assertEquals(2, ended.code(), ended.err());
        assertTrue(ended.out().contains("-XX:MaxInlineLevel"), ended.out());
    }

    @ParameterizedTest
    @CsvSource({"run, sessions", "run, gossip", "check, gossip", "report, gossip"})
    void theHeapGrowsInFewCollections(String command, String workload) throws Exception {
        Files.writeString(home.resolve("scenario.yaml"), "workload: {type: " + workload + "}");
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString(), command, "scenario.yaml", "fill")
                .directory(home.toFile());
        builder.environment().put("OMERTA_JAVA_OPTS", "-XX:MaxRAM=500m");

        Ended ended = await(builder.start());

        assertEquals(3, ended.code(), ended.err());
        int collections = Integer.parseInt(ended.out().lines().toList().get(2));
        assertTrue(collections < 15, ended.out());
    }

    @Test
    void garbageDoesNotGrowTheHeapOfASimulation() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString(), "run", "churn");
        builder.environment().put("OMERTA_JAVA_OPTS", "-Xms128m -Xmx8g");

        Ended ended = await(builder.start());

        assertTrue(Integer.parseInt(ended.out().lines().toList().get(1)) < 256, ended.out());
    }

    @Test
    void aJavaHomeThatIsTooOldIsPassedOver() throws Exception {
        Path old = Files.createDirectories(folder.resolve("jdk 11/bin")).getParent();
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"11.0.2\"\n");
        assertTrue(Files.createFile(old.resolve("bin/javac")).toFile().setExecutable(true));
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString());
        builder.environment().put("JAVA_HOME", old.toString());
        String javaBin = Path.of(System.getProperty("java.home"), "bin").toString();
        builder.environment().merge("PATH", javaBin, (path, bin) -> bin + ":" + path);

        assertEquals(0, await(builder.start()).code());
    }

    @Test
    void classesAreArchivedOnceForEachProgramAndTakenFromThere() throws Exception {
        writeSample("");
        assertTrue(await(start(home.resolve("omerta"))).err().contains(PREPARING));

        Ended next = await(start(home.resolve("omerta"), "run", "scenario.yaml"));
        assertEquals("", next.err());
        assertTrue(next.out().contains("-XX:SharedArchiveFile=" + home), next.out());

        writeStandIn(home.resolve("node/target/omerta.jar"));
        assertTrue(await(start(home.resolve("omerta"))).err().contains(PREPARING));
    }

    @Test
    void anArchiveThatCannotBeMadeIsNeitherUsedNorTriedAgain() throws Exception {
        writeSample("fails");
        assertEquals(0, await(start(home.resolve("omerta"))).code());

        Ended next = await(start(home.resolve("omerta"), "run", "scenario.yaml"));

        assertEquals("", next.err());
        assertFalse(next.out().contains("SharedArchiveFile"), next.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx40g", "-Xshare:off", "-XX:+UseG1GC"})
    void anArchiveThatDoesNotFitTheOptionsIsPassedOverInSilence(String options) throws Exception {
        writeSample("");
        await(start(home.resolve("omerta")));
        ProcessBuilder builder = new ProcessBuilder(home.resolve("omerta").toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("OMERTA_JAVA_OPTS", options);

        assertEquals(new Ended(0, home + " []\n", ""), await(builder.start()));
    }

    @Test
    void aStartThatUsesNoArchiveMakesNone() throws Exception {
        writeSample("");

        Ended ended = await(start(home.resolve("omerta"), "node", "start"));

        assertEquals(2, ended.code(), ended.err());
        assertFalse(ended.err().contains(PREPARING), ended.err());
    }

    /** The stand-in fails at one that is not empty. */
    private void writeSample(String text) throws IOException {
        assertTrue(Files.exists(projectFolder().resolve(SAMPLE)));
        Files.createDirectories(home.resolve(SAMPLE).getParent());
        Files.writeString(home.resolve(SAMPLE), text);
    }

    private List<String> builds() throws IOException {
        return Files.readAllLines(home.resolve("builds"));
    }

    private static Process start(Path program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(program.getParent().toFile());
        builder.environment().remove("OMERTA_JAVA_OPTS");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.start();
    }

    private static Ended await(Process process) throws IOException, InterruptedException {
        String out = text(process.getInputStream());
        String err = text(process.getErrorStream());
        return new Ended(process.waitFor(), out, err);
    }

    private static String text(InputStream stream) throws IOException {
        return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void writeStandIn(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Echo.class.getName());
        String entry = Echo.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream bytes = Echo.class.getClassLoader().getResourceAsStream(entry)) {
            out.putNextEntry(new JarEntry(entry));
            bytes.transferTo(out);
        }
    }

    /** Tests run in the module's folder or, from an editor, in the project's. */
    private static Path projectFolder() {
        Path current = Path.of("").toAbsolutePath();
        return Files.exists(current.resolve("omerta")) ? current : current.getParent();
    }
}
