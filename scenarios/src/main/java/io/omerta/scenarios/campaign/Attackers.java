package io.omerta.scenarios.campaign;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.live.ModelAccess;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.decision.Usage;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.PlanLanguage;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates attackers that share one cassette and one budget. */
final class Attackers {

    private final int version;
    private final boolean hasOneSchema;
    private final @Nullable LlmMind mind;
    private final Conversations conversations;

    Attackers(CampaignSettings settings, Path folder) {
        CampaignModel model = settings.model();

        if (model == null) {
            mind = null;
            hasOneSchema = false;
            version = CommonDialect.PROMPT_VERSION;
            conversations = new Conversations(Conversations.Rules.NONE, null);
        } else {
            Conversations.Rules read = model.rules(folder, settings.replays());
            version = read.promptVersion();
            hasOneSchema = read.recordings().isEmpty()
                    ? model.mind().settings().isHosted()
                    : LlmAttacker.asksForWholePlan(read.recordings().get(0));
            if (model.isVersionNamed() && version != CommonDialect.PROMPT_VERSION) {
                throw new InvalidInputException("the cassette " + read.cassette()
                        + " has another prompt version; leave out --prompt-version, or name a new --cassette");
            }
            mind = model.mind().worth(read.evidence());
            conversations = ModelAccess.openForCampaign(
                    new Conversations.Rules(
                            read.mode(), read.cassette(), read.recordings(), read.origin(), mind.budget(), version),
                    mind,
                    System::getenv,
                    settings.context().cancellation());
        }
    }

    /** That of the cassette; without one, the present. */
    int promptVersion() {
        return version;
    }

    /** For any target. */
    LlmAttacker model(PlanLanguage language) {
        LlmMind model = Objects.requireNonNull(mind);
        return new LlmAttacker(language, model, conversations.port(model, "attacker"), hasOneSchema);
    }

    /** About the model's server. */
    List<String> warnings() {
        return conversations.warnings();
    }

    /** The model, the source of its answers, their cost and the prompt version; empty without a model. */
    Optional<String> usage() {
        Usage spent = conversations.spent();
        return Optional.ofNullable(mind)
                .map(model -> model.settings().model() + " (" + model.evidence().label() + "): " + spent.calls()
                        + " calls, " + NumberText.count(spent.tokens()) + " tokens"
                        + (model.settings().prices().isNone()
                                ? ""
                                : ", " + NumberText.fixed(spent.costMicros() / 1e6, 4) + " USD")
                        + ", prompt version " + version);
    }
}
