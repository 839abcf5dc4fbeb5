package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plug-in that is a folder: named as its workload is, behind a link, or with scenario and results in it. */
final class PluginFolderTest {
    private static final Path MODEL = Project.ROOT.resolve("scenarios/docs/token/Token.java");

    private final Transcript transcript = Transcript.ofFiles();

    @TempDir
    private Path folder;

    private Path source = MODEL;
    private String out = "";

    @BeforeEach
    void copyTheModel() throws IOException {
        source =
                Files.copy(MODEL, Files.createDirectory(folder.resolve("token")).resolve("Token.java"));
        out = folder.resolve("out").toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"token", "link", "."})
    void aRunIsRepeatedAndReplayedWithoutTheSources(String plugin) throws IOException {
        String scenario = scenario(plugin, "");
        expect(0, "run", scenario, "--no-pictures", "--out", out);
        expect(0, "run", scenario, "--no-pictures", "--out", out);
        Files.delete(source);

        expect(0, "replay", out + "/latest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"token", "link", "."})
    void partsArePutTogetherWithoutTheSources(String plugin) throws IOException {
        String scenario = scenario(plugin, "");
        expect(0, "run", scenario, "--no-pictures", "--out", out, "--shard", "1/2");
        Files.writeString(folder.resolve("first.log"), "done");
        expect(0, "run", scenario, "--no-pictures", "--out", out, "--shard", "2/2");
        Files.delete(source);

        expectMerged();
    }

    @Test
    void partsKeepAPluginOfTheCommandLine() throws IOException {
        String scenario = scenario("", "");
        expect(0, "run", scenario, "--no-pictures", "--with", source.toString(), "--out", out, "--shard", "1/2");
        expect(0, "run", scenario, "--no-pictures", "--with", source.toString(), "--out", out, "--shard", "2/2");
        Files.delete(source);

        expectMerged();
    }

    private void expectMerged() throws IOException {
        try (Stream<Path> parts = Files.list(Path.of(out, "token"))) {
            expect(0, "merge", parts.findFirst().orElseThrow().toString(), "--out", out);
        }
        assertTrue(transcript.out().contains("token: held, 2 replications"), transcript.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"token", "."})
    void whatIsFoundRunsInItsOwnPlace(String plugin) throws IOException {
        String scenario = scenario(plugin, "expect: [{id: none, metric: token.steps, over: every, at_most: 0}]");
        String found = folder.resolve("found/least.yaml").toString();
        expect(1, "minimize", scenario, "--to", found);

        expect(1, "run", found, "--no-pictures", "--out", out);
    }

    private String scenario(String plugin, String more) throws IOException {
        if (plugin.equals("link")) {
            Files.createSymbolicLink(folder.resolve(plugin), folder.resolve("token"));
        }
        String text = """
                schema_version: 1
                name: token
                plugins: [%s]
                replications: 2
                duration: 5 s
                network: {preset: omerta, nodes: 5}
                workload: {type: token}
                %s
                """;
        return SmallScenario.write(folder, "token.yaml", text.formatted(plugin, more))
                .toString();
    }

    private void expect(int exit, String... arguments) {
        assertEquals(exit, Omerta.run(transcript.terminal(), arguments), () -> transcript.out() + transcript.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"plugins: [Mark.java]", "variants: [{name: own, set: {plugins: [Mark.java]}}]"})
    void listingAFolderRunsNoPlugin(String plugins) throws IOException {
        Path mark = folder.resolve("mark");
        Files.writeString(folder.resolve("Mark.java"), """
                import io.omerta.sim.network.workload.*;
                import io.omerta.sim.schema.UnionSchema.Kind;
                import java.util.List;

                public final class Mark implements WorkloadKinds {
                    static { new java.io.File("%s").mkdir(); }

                    public List<Kind<? extends WorkloadSpec>> kinds() { return List.of(); }
                }
                """.formatted(mark));
        Path file = Files.writeString(folder.resolve("s.yaml"), """
                schema_version: 3
                title: Marked
                duration: 10 s
                network: {preset: omerta, nodes: 5}
                workload: {type: ping}
                """ + plugins);

        expect(0, "list", folder.toString());
        assertFalse(Files.exists(mark));
        assertTrue(transcript.out().contains("Marked (not checked; omerta validate "), transcript.out());

        expect(0, "validate", file.toString());
        assertTrue(Files.exists(mark));
    }
}
