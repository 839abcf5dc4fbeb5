package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.reports.RunReport;
import io.omerta.sim.record.RunResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shards that earlier releases wrote, each folder with the trace hash that its release reported for them. */
class OlderShardsIT {
    @TempDir
    private Path out;

    @ParameterizedTest
    @CsvSource({
        "f1a86541, rumour",
        "f1a86541, rental",
        "f1a86541, fanouts",
        "656e286f, rumour",
        "656e286f, rental",
        "d89fd0c5a, rumour",
        "d89fd0c5a, rental",
        "9a313360e, rumour",
        "9a313360e, rental"
    })
    void theyMergeToTheResultOfTheCommitThatRanThem(String release, String study) throws Exception {
        Path shards = Path.of(Objects.requireNonNull(getClass().getResource(release + "/" + study))
                .toURI());
        Transcript transcript = Transcript.ofFiles();

        // The duration of the stored rumours cuts off their messages.
        assertEquals(
                study.equals("rumour") ? 2 : 0,
                Omerta.run(transcript.terminal(), "merge", shards.toString(), "--out", out.toString()),
                () -> transcript.err() + transcript.out());

        RunResult.Manifest manifest = RunReport.read(out.resolve("latest")).manifest();
        assertEquals(Files.readString(shards.resolve("trace.sha256")).strip(), manifest.traceSha256());
        assertTrue(manifest.commit().startsWith(release), manifest.commit());
    }
}
