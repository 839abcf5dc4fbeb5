package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs that plan and judge a run of {@code .ci/run}, in a checkout of five test classes. */
class CiScriptsIT {
    private static final String SOURCES = "m/src/test/java/p/";
    private static final String GATE = "quick,checks,integration";
    private static final String PASSED = "";
    private static final String WAITS = "<skipped message='System property [omerta.machines] does not exist'/>";

    @TempDir
    private static Path classes;

    @TempDir
    private Path checkout;

    private record Result(int status, String out) {}

    @BeforeAll
    static void compile() {
        Path ci = Project.ROOT.resolve(".ci");
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classes.toString(),
                                "-d",
                                classes.toString(),
                                ci + "/TestPlan.java",
                                ci + "/TestSummary.java"));
    }

    @BeforeEach
    void writeCheckout() throws IOException {
        for (String name : List.of("UnitTest", "FrozenTest", "GuestIT", "LongIT", "SocketIT")) {
            write(SOURCES + name + ".java", "class " + name + " {}");
        }
        write(SOURCES + "ContractTest.java", "abstract class ContractTest {}");
        write(".ci/integration-tests.txt", "**/*IT.java\np/Fro*Test.java");
        write(".ci/scheduled-tests.txt", "# Frozen.\np/FrozenTest.java");
        write(".ci/partly-scheduled-tests.txt", "p/GuestIT.java");
        write(".ci/background-tests.txt", "p/LongIT.java");
        write(".ci/allowed-skips.txt", "no IPv6");
        write(
                ".ci/test-times.tsv",
                String.join(
                        "\n",
                        run("integration", "GuestIT") + "\t30",
                        run("integration", "SocketIT") + "\t40",
                        run("integration-background", "LongIT") + "\t100"));
    }

    @Test
    void theGateLeavesOutFrozenCodeAndAllRunsEachClassOnce() throws Exception {
        assertEquals(
                List.of(
                        "checks\t",
                        run("integration", "GuestIT"),
                        run("integration", "SocketIT"),
                        run("integration-background", "LongIT"),
                        run("quick", "UnitTest")),
                plan(GATE, "1/1"));
        assertEquals(
                List.of(
                        "checks\t",
                        run("integration", "SocketIT"),
                        run("integration-background", "LongIT"),
                        run("quick", "UnitTest"),
                        run("scheduled", "FrozenTest"),
                        run("scheduled", "GuestIT")),
                plan(GATE + ",scheduled", "1/1"));
    }

    @Test
    void shardsDivideTheWholeByTheRecordedTimes() throws Exception {
        List<String> together = new ArrayList<>(plan(GATE, "1/2"));
        assertEquals(List.of(run("integration-background", "LongIT")), together);

        together.addAll(plan(GATE, "2/2"));
        assertEquals(plan(GATE, "1/1"), together.stream().sorted().toList());
    }

    @Test
    void aWrongShardPartOrPatternIsRefused() throws Exception {
        assertFails(3, "\"3/2\" is no shard", java("TestPlan", GATE, "3/2"));
        assertFails(3, "the parts are quick,", java("TestPlan", "quick,nightly", "1/1"));

        write(".ci/scheduled-tests.txt", "p/RenamedTest.java");
        assertFails(3, "no test class matches p/RenamedTest.java", java("TestPlan", GATE, "1/1"));
    }

    @Test
    void optionsThatWouldDropTestsUnseenAreRefused() throws Exception {
        assertFails(3, "one value for the match", list("--match", ""));
        assertFails(3, "one value for the parts", list("--all", "--only", "quick"));
        assertFails(3, "one value for the shard", list("1/2", "2/2"));
        assertFails(3, "leave out 1/2", list("--match", "IT", "1/2"));
    }

    @Test
    void aClassThatDidNotRunAsPlannedFails() throws Exception {
        write("plan.tsv", run("integration", "SocketIT"));

        Result result = summary(report("integration", "GuestIT", 1, PASSED));

        assertFails(1, "Planned, but ran no test: " + run("integration", "SocketIT"), result);
        assertFails(1, "Ran, but was not planned: " + run("integration", "GuestIT"), result);
    }

    @Test
    void aClassThatGaveUpBeforeItsFirstTestFails() throws Exception {
        String report = "m/target/integration-reports/TEST-SocketIT.xml";
        write(report, "<testsuite name='p.SocketIT' time='0'/>");
        write("plan.tsv", run("integration", "SocketIT"));

        assertFails(1, "Planned, but ran no test", summary(report));
    }

    @Test
    void aTestMayWaitOnlyForARunThatWillCome() throws Exception {
        write("plan.tsv", run("integration", "GuestIT"));
        assertEquals(0, summary(report("integration", "GuestIT", 1, WAITS)).status());

        write("plan.tsv", run("integration", "SocketIT"));
        assertFails(1, "not in .ci/allowed-skips.txt", summary(report("integration", "SocketIT", 1, WAITS)));

        write("plan.tsv", run("scheduled", "GuestIT"));
        assertFails(1, "not in .ci/allowed-skips.txt", summary(report("scheduled", "GuestIT", 1, WAITS)));
    }

    @Test
    void aFailedTestFails() throws Exception {
        write("plan.tsv", run("quick", "UnitTest"));

        assertFails(1, "0 passed, 1 failed", summary(report("surefire", "UnitTest", 1, "<failure/>")));
    }

    @Test
    void aClassThatOutgrewItsTimeIsNamedAndPasses() throws Exception {
        write("plan.tsv", run("integration", "GuestIT") + "\n" + run("integration", "SocketIT"));

        Result result =
                summary(report("integration", "GuestIT", 90, PASSED), report("integration", "SocketIT", 55, PASSED));

        assertEquals(0, result.status(), result.out());
        assertTrue(result.out().contains("90 s instead of 30 s: " + run("integration", "GuestIT")), result.out());
        assertFalse(result.out().contains("instead of 40 s"), result.out());
        assertTrue(Files.readString(checkout.resolve("test-times.tsv")).contains("GuestIT.java\t90\n"));
    }

    private static String run(String step, String name) {
        return step + "\t" + SOURCES + name + ".java";
    }

    private static void assertFails(int status, String text, Result result) {
        assertEquals(status, result.status(), result.out());
        assertTrue(result.out().contains(text), result.out());
    }

    private List<String> plan(String parts, String shard) throws Exception {
        Result result = java("TestPlan", parts, shard);
        assertEquals(0, result.status(), result.out());
        return result.out().lines().toList();
    }

    private String report(String step, String name, int seconds, String outcome) throws IOException {
        String file = "m/target/" + step + "-reports/TEST-" + name + ".xml";
        write(
                file,
                "<testsuite name='p.%s' time='%d'><testcase classname='p.%1$s' name='t'>%3$s</testcase></testsuite>"
                        .formatted(name, seconds, outcome));
        return file;
    }

    private Result summary(String... reports) throws Exception {
        List<String> words = new ArrayList<>(List.of("TestSummary", "."));
        words.addAll(List.of(reports));
        return java(words.toArray(String[]::new));
    }

    private Result java(String... words) throws Exception {
        return finish(
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", classes.toString()),
                words);
    }

    private Result list(String... words) throws Exception {
        return finish(new ProcessBuilder("bash", Project.ROOT.resolve(".ci/run").toString(), "--list"), words);
    }

    private Result finish(ProcessBuilder builder, String... words) throws Exception {
        builder.command().addAll(List.of(words));
        Process process =
                builder.directory(checkout.toFile()).redirectErrorStream(true).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), out);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(checkout.resolve(file).getParent());
        Files.writeString(checkout.resolve(file), text + "\n");
    }
}
