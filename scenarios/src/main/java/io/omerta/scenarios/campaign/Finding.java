package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.reports.WholeFile;
import io.omerta.scenarios.run.RunContext;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.record.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is kept of a win: a minimised scenario, the folder of its run, and a playback.
 *
 * @param key identifies the attempt and the build
 */
public record Finding(String key, String summary, String regression, List<Table> details, FoundRun run) {
    static final String FILE = "finding.json";
    private static final JsonMapper JSON = new JsonMapper();

    /** An attempt that is only recalled is not minimised again. */
    static Finding of(Round round, Attempt win, Path folder, Path playback, CampaignSettings settings)
            throws IOException {
        String key = Json.sha256(settings.program() + folder + win.toJson());
        Finding earlier = round.isRecalled(win) ? read(folder) : null;
        if (earlier != null && key.equals(earlier.key) && Files.exists(Path.of(earlier.regression))) {
            return earlier;
        }
        round.progress(() -> "minimising the win of attempt " + win.number());
        RunContext context = settings.context();
        Target.Win saved = round.world.target().save(win, folder, context.cancellation());
        FoundRun run = FoundRun.of(saved.regression(), folder, any -> playback, context.commit(), context.dirty());
        Finding finding = new Finding(key, saved.summary(), saved.regression().toString(), saved.details(), run);
        WholeFile.write(folder.resolve(FILE), JSON.writeValueAsString(finding) + "\n");
        return finding;
    }

    private static @Nullable Finding read(Path folder) {
        try {
            return JSON.readValue(folder.resolve(FILE).toFile(), Finding.class);
        } catch (IOException missingOrDamaged) {
            return null;
        }
    }
}
