package io.omerta.cli.hunt;

import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The model's warnings in all runs of a search, each once. A logged error comes with the first run that shows it. */
final class HuntWarnings {
    private static final int WARNINGS_MAX = 10;

    private final Path folder;
    private final Map<String, String> sentences = new LinkedHashMap<>();

    /** @param folder for the runs that it saves */
    HuntWarnings(Path folder) {
        this.folder = folder;
    }

    void add(ScenarioDraft run, List<Notice> notices) {
        for (Notice notice : notices) {
            if (sentences.size() == WARNINGS_MAX || sentences.containsKey(notice.subject())) {
                continue;
            }
            if (notice.id() == WarningId.LOGGED_ERROR) {
                sentences.put(
                        notice.subject(), notice.sentence() + "; see it with: " + RunCommandLine.of("view", save(run)));
            } else if (notice.id() == WarningId.MODEL && !notice.unanimous()) {
                sentences.put(notice.subject(), notice.sentence());
            }
        }
    }

    /** Named by its content, so that it replaces no other run. */
    private Path save(ScenarioDraft run) {
        UUID digest = UUID.nameUUIDFromBytes(run.text().getBytes(StandardCharsets.UTF_8));
        Path file = folder.resolve("logged-error-" + digest.toString().substring(0, 8) + ".yaml");
        try {
            FoundScenario.save(run, file);
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot write " + file, e);
        }
        return file;
    }

    Collection<String> sentences() {
        return sentences.values();
    }
}
