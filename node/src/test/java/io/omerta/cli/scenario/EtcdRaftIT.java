package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static io.omerta.cli.scenario.Workspace.assertShown;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.machine.Languages;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lints and builds the Go example, and follows its page. */
class EtcdRaftIT {
    private static final String PAGE = "programs.md";
    private static final Path SOURCE = Path.of("examples/etcd-raft");

    @TempDir
    static Path folder;

    @BeforeAll
    static void build() throws Exception {
        Languages.requireGo();
        assertEquals("", tool("gofmt", "-l", "."));
        tool("go", "build", "-buildvcs=false", "-o", folder.toString());
        tool("go", "vet");
        Files.copy(SOURCE.resolve("etcd-raft.yaml"), folder.resolve("etcd-raft.yaml"));
        Files.copy(SOURCE.resolve("key-value.yaml"), folder.resolve("key-value.yaml"));
    }

    @Test
    void theStoreIsLinearizableUnlessItsLeaderReadsAlone() throws Exception {
        Workspace user = new Workspace(folder);

        assertSays(user.omerta(0, "run ~/key-value.yaml"), "  held          the history is linearizable");
        user.omerta(0, "hunt ~/key-value.yaml --to ~/none.yaml --budget 1h --runs " + RegisterGuideIT.RUNS);
        assertShown(
                PAGE,
                "hunt key-value",
                user.omerta(
                        1,
                        "hunt ~/key-value.yaml --faults partition=2 --seed 4 --runs 2000 --to ~/stale.yaml",
                        "workload.settings.leader_reads_alone=true"));
        user.omerta(1, "run ~/stale.yaml");
        // The corrected leader may leave that read unanswered, so others have to show the value.
        user.omerta(
                0,
                "run ~/stale.yaml",
                "workload.settings.leader_reads_alone=false",
                "workload.clients.final_reads=true");
    }

    @Test
    void theExampleDoesWhatItsPageShows() throws Exception {
        Workspace user = new Workspace(folder);

        assertShown(PAGE, "run etcd-raft", user.omerta(0, "run ~/etcd-raft.yaml"));
        assertSays(user.omerta(0, "replay ~/out/latest"), "identical: 30 replications, ");
        assertShown(
                PAGE,
                "hunt etcd-raft",
                user.omerta(
                        1,
                        "hunt ~/etcd-raft.yaml --runs 2000 --to ~/found.yaml",
                        "workload.settings.store_vote=false"));
        // The minimal run may end before any entry is committed.
        user.omerta(0, "run ~/found.yaml", "workload.settings.store_vote=true", "duration=10 s");
    }

    private static String tool(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(SOURCE.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
