package io.omerta.scenarios.campaign;

import io.omerta.scenarios.load.ModelLoader;
import io.omerta.sim.agents.llm.ChatRequest;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.LlmMind;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The language model of a campaign.
 *
 * @param cassette null for the one in the campaign's folder
 * @param isVersionNamed whether the user has asked for the present prompt version, so that a cassette of another version is refused
 */
public record CampaignModel(LlmMind mind, @Nullable Path cassette, boolean isVersionNamed) {

    /** What decides its answers. Budgets, timeouts and the server's address may change when a campaign resumes. */
    String identity() {
        return new ChatRequest(mind.settings(), mind.goal(), "", List.of()).canonical() + " " + cassette + " stepwise";
    }

    Conversations.Rules rules(Path folder, boolean replays) {
        return ModelLoader.rules(Objects.requireNonNullElse(cassette, folder.resolve("cassette.jsonl")), replays);
    }
}
