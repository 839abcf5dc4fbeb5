package io.omerta.cli.hunt;

import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.verdict.Validity;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The model's warnings in all runs of a search, each once. A logged error comes with the first run that shows it. Single runs may miss
 * their aim, as under faults that excuse a check, but not all for one reason.
 */
final class HuntWarnings {
    private static final int WARNINGS_MAX = 10;

    private final Path folder;
    private final Map<String, String> sentences = new LinkedHashMap<>();

    /** Why the first run missed its aim, as far as every later one did too; null before the first. */
    private @Nullable List<Notice> missed;

    /** @param folder for the runs that it saves */
    HuntWarnings(Path folder) {
        this.folder = folder;
    }

    void add(ScenarioDraft run, List<Notice> notices) {
        missed = Objects.requireNonNullElse(missed, notices).stream()
                .filter(first -> Validity.isVerdict(warning(first)))
                .filter(first -> notices.stream().anyMatch(other -> isAlike(first, other)))
                .toList();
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

    /** The subject of a unanimous notice is a key; that of another may be a reason, which differs between runs. */
    private static boolean isAlike(Notice one, Notice other) {
        return one.id() == other.id() && (!one.unanimous() || one.subject().equals(other.subject()));
    }

    private static Warning warning(Notice notice) {
        return new Warning(notice.id(), notice.sentence());
    }

    /** Why no run was the experiment that the scenario describes; empty if one was. */
    List<String> missedAims(Scenario scenario) {
        return Stream.concat(
                        UnusedSettings.warnings(scenario).stream().filter(Validity::isVerdict),
                        Stream.ofNullable(missed).flatMap(List::stream).map(HuntWarnings::warning))
                .map(Warning::message)
                .distinct()
                .toList();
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
