package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** The checks of one stage that have run on one version of the code. */
record MutantLog(Path folder, MutantStage stage) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * @param finding empty if the check has passed
     * @param reached the mutants whose instructions it has run; only for the unchanged code
     */
    record Line(String check, long cpuMillis, String finding, List<Integer> reached) {}

    private Path file() {
        return folder.resolve(stage.word() + ".jsonl");
    }

    /** A last line that is not complete is left out. */
    List<Line> lines() throws IOException {
        String text = Files.exists(file()) ? Files.readString(file()) : "";
        return JSON.readerFor(Line.class)
                .<Line>readValues(text.substring(0, text.lastIndexOf('\n') + 1))
                .readAll();
    }

    void append(Line line) throws IOException {
        new JsonLog(file()).close(); // drops such a line
        Files.writeString(file(), JSON.writeValueAsString(line) + "\n", StandardOpenOption.APPEND);
    }

    Optional<Line> find() throws IOException {
        return lines().stream().filter(line -> !line.finding().isEmpty()).findFirst();
    }

    /** Of the unchanged code: the checks that pass and reach a mutant. No other can notice it. */
    List<Line> reaching(int mutant) throws IOException {
        return lines().stream()
                .filter(line -> line.finding().isEmpty() && line.reached().contains(mutant))
                .toList();
    }

    long cpuMillis() throws IOException {
        return lines().stream().mapToLong(Line::cpuMillis).sum();
    }
}
