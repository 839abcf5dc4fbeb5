package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import io.omerta.reports.chart.Fonts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The program as a process that finds no font, as in a small container. */
@EnabledOnOs(OS.LINUX)
class NoFontsTest {
    private static List<String> suffixes(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.toString().replaceAll(".*\\.", ""))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    @Test
    void aRunEndsWithItsVerdictAndItsPicturesCanBeMadeLater(@TempDir Path folder) throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.add(1, "-Duser.home=" + folder); // where Java remembers fonts
        words.addAll(List.of(
                "run",
                "" + SmallScenario.write(folder, "small.yaml", SmallScenario.GOSSIP),
                "--out",
                folder.toString()));
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment()
                .put("FONTCONFIG_FILE", "" + Files.writeString(folder.resolve("fonts.conf"), "<fontconfig/>"));

        Process process = builder.start();

        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        assertTrue(said.contains(Fonts.REMEDY), said);
        Path run = folder.resolve("latest");
        assertTrue(Files.readString(run.resolve("index.html")).contains("\"kind\":\"lines\""));
        assertEquals(List.of("txt"), suffixes(run.resolve("charts")));

        assertEquals(0, Omerta.run(Transcript.ofFiles().terminal(), "report", run.toString()));
        assertEquals(List.of("png", "svg"), suffixes(run.resolve("charts")));
    }
}
