package io.omerta.cli.hunt;

import io.omerta.scenarios.campaign.CampaignModel;
import io.omerta.scenarios.load.ModelLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.text.Resolved;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of an attacker that asks a language model. */
final class ModelOptions {
    @Option(names = "--model", paramLabel = "NAME", description = "The language model, as its server names it.")
    private @Nullable String model;

    @Option(
            names = "--base-url",
            paramLabel = "URL",
            description = "An OpenAI-compatible server, such as http://127.0.0.1:8080/v1 (default: Anthropic's API).")
    private @Nullable String baseUrl;

    @Option(
            names = "--model-set",
            paramLabel = "KEY=VALUE",
            description = "Any key of an llm agent, such as reasoning_effort=high or output_usd=15; may be repeated.")
    private List<String> keys = new ArrayList<>();

    @Option(
            names = "--tokens",
            paramLabel = "N",
            converter = RunCount.class,
            description = "Total token budget (default: 1000000).")
    private @Nullable Long tokens;

    @Option(
            names = "--usd",
            paramLabel = "AMOUNT",
            description = "Total budget in US dollars; needs the model's input_usd and output_usd (default: no limit).")
    private @Nullable String usd;

    @Option(
            names = "--cassette",
            paramLabel = "FILE",
            description = "File of the model's answers (default: in the campaign's folder).")
    private @Nullable Path cassette;

    @Nullable
    CampaignModel model(boolean isNeeded, boolean isVersionNamed) {
        if (!isNeeded) {
            if (!keys.isEmpty()
                    || Stream.of(model, baseUrl, tokens, usd, cassette).anyMatch(Objects::nonNull)) {
                throw new InvalidInputException(
                        "the options of a model have no effect on this attacker; add --attacker llm or llm-search");
            }
            return null;
        }
        if (model == null) {
            throw new InvalidInputException("this attacker needs --model NAME, and --base-url URL for a local server");
        }
        List<String> settings = new ArrayList<>(List.of(
                "model=" + Resolved.quote(model),
                "goal=Win the challenge.",
                "structured_output=true",
                "budget.tokens=" + Objects.requireNonNullElse(tokens, 1_000_000L)));
        if (baseUrl != null) {
            settings.addAll(List.of("api=openai", "base_url=" + Resolved.quote(baseUrl)));
        }
        if (usd != null) {
            settings.add("budget.usd=" + usd);
        }
        settings.addAll(keys);
        if (ModelLoader.mind(settings).settings().isHosted()) {
            settings.add(0, "prompt_caching=true");
        }
        return new CampaignModel(ModelLoader.mind(settings), cassette, isVersionNamed);
    }
}
