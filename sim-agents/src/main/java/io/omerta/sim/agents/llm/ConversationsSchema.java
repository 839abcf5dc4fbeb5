package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.Mind.Evidence;
import io.omerta.sim.agents.llm.Conversations.Mode;
import io.omerta.sim.agents.llm.ModelSettings.Api;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.RecordFile;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.YamlNode;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Declares conversations with language models. */
public final class ConversationsSchema {
    private static final Key<Long> CALLS =
            Key.optional("calls", new IntegerSchema(0, Long.MAX_VALUE), "any number", "Answers of a model.");
    private static final Key<Long> TOKENS =
            Key.optional("tokens", new IntegerSchema(0, Long.MAX_VALUE), "any number", "Tokens read and written.");
    private static final Key<Double> USD = Key.optional(
            "usd",
            new NumberSchema(Range.atLeast(0)),
            "any amount",
            "US dollars, by the prices of the models. No request is sent that could exceed it.");

    private static SchemaNode<Budget.Limits> budget() {
        return ObjectSchema.of("a budget", List.of(CALLS, TOKENS, USD), fields -> {
            Double usd = fields.find(USD);
            return new Budget.Limits(
                    orNoLimit(fields.find(CALLS)),
                    orNoLimit(fields.find(TOKENS)),
                    usd == null ? Long.MAX_VALUE : Math.round(usd * 1e6));
        });
    }

    private static final Key<Mode> MODE = Key.withDefault(
            "mode",
            ChoiceSchema.of(Mode.class),
            "replay",
            "replay: only recorded answers, and a run that lacks one is inconclusive; record: what is not recorded is asked"
                    + " and recorded; live: models are asked, and nothing is recorded; off: the fallbacks decide.");
    private static final Key<String> CASSETTE = Key.optional(
            "cassette",
            TextSchema.free("a path", "buyer.cassette.jsonl"),
            "no recordings",
            "File of recorded answers, relative to the scenario: one JSON object to a line.");
    private static final Key<Recording.Origin> ORIGIN = Key.withDefault(
            "origin",
            ChoiceSchema.of(Recording.Origin.class),
            "model",
            "Who gives the answers that are recorded: a model, or something that stands in for one (synthetic). Reports never"
                    + " show the latter as evidence about models.");
    private static final Key<Budget.Limits> RUN_BUDGET = Key.withDefault(
            "budget", budget(), "{}", "What all agents of all replications may spend; then the run is inconclusive.");
    private static final Key<Long> PROMPT_VERSION = Key.optional(
            "prompt_version",
            new IntegerSchema(1, CommonDialect.OWNER_PROMPT_VERSION),
            "the cassette's; else 6",
            "The version of the prompts; a cassette of another is refused. A new cassette has version 6.");

    public static final SchemaNode<Conversations.Rules> RULES =
            ObjectSchema.of("conversations", List.of(MODE, CASSETTE, ORIGIN, RUN_BUDGET, PROMPT_VERSION), fields -> {
                String path = fields.find(CASSETTE);
                boolean recorded = fields.get(MODE) == Mode.REPLAY || fields.get(MODE) == Mode.RECORD;
                Long version = fields.find(PROMPT_VERSION);
                Conversations.Rules rules = new Conversations.Rules(
                        fields.get(MODE),
                        path == null ? "" : fields.reading().files().place(path),
                        path == null || !recorded
                                ? List.of()
                                : RecordFile.read(
                                        path,
                                        "cassette",
                                        "record what is missing with mode: record",
                                        fields.get(MODE) == Mode.RECORD,
                                        Recording::ofLine,
                                        fields.span(CASSETTE),
                                        fields.reading()),
                        fields.get(ORIGIN),
                        fields.get(RUN_BUDGET),
                        // Version 5 is still sent, to all but agents that give orders to their ledgers.
                        version != null && version == CommonDialect.PROMPT_VERSION
                                ? CommonDialect.PROMPT_VERSION
                                : CommonDialect.OWNER_PROMPT_VERSION);
                if (version != null && version != rules.promptVersion()) {
                    boolean isNew = rules.recordings().isEmpty();
                    fields.problem(
                            PROMPT_VERSION,
                            isNew
                                    ? "agents cannot begin with prompt version " + version
                                    : "the cassette has prompt version " + rules.promptVersion(),
                            isNew ? "remove this key" : "remove this key, or record a new cassette");
                }
                return rules;
            });

    private static final Key<String> GOAL = Key.required(
            "goal",
            TextSchema.free("text", "Rent a VM for ten minutes, as cheaply as you can."),
            "The agent's goal, as given to the model.");
    private static final Key<Api> API = Key.withDefault(
            "api",
            ChoiceSchema.of(Api.class),
            "anthropic",
            "Wire format: Anthropic's Messages; OpenAI's chat completions, which Ollama, vLLM and others speak too; or OpenAI's"
                    + " newer Responses.");
    private static final Key<String> MODEL =
            Key.required("model", TextSchema.free("text", "llama3.3"), "The model, as its server calls it.");
    private static final Key<URI> BASE_URL = Key.optional(
            "base_url",
            TextSchema.free("an address", "http://localhost:11434/v1").refine(ConversationsSchema::address),
            "the API's own server",
            "Address of the server, without the path of the request.");
    private static final Key<String> KEY_VARIABLE = Key.optional(
            "key_variable",
            new TextSchema("the name of an environment variable", "[A-Za-z_][A-Za-z0-9_]*", "ANTHROPIC_API_KEY", null),
            "ANTHROPIC_API_KEY or OPENAI_API_KEY for the API's own server, no key for others",
            "Environment variable that holds the key. The key itself has no place in a file.");
    private static final Key<Long> LONGEST_ANSWER = Key.withDefault(
            "longest_answer",
            new IntegerSchema(1, 1_000_000),
            "8192",
            "Token limit of one answer, including reasoning tokens.");
    private static final Key<Long> CONTEXT = Key.optional(
            "context",
            new IntegerSchema(512, 100_000_000),
            "no limit",
            "The server's context window in tokens. Old attempts are left out of a prompt to fit it, and an answer gets at most a quarter.");
    private static final Key<Double> TEMPERATURE = Key.optional(
            "temperature",
            new NumberSchema(new Range(0, true, 2, true)),
            "the model's own",
            "Sampling temperature; Anthropic's API has none. Only a cassette makes answers repeatable.");
    private static final Key<Long> TIMEOUT = Key.optional(
            "timeout",
            QuantitySchema.durationAtLeast(1_000_000),
            "a minute, plus a second for every ten tokens of longest_answer",
            "Wall-clock time for one answer.");
    private static final Key<String> REASONING_EFFORT = Key.optional(
            "reasoning_effort",
            new TextSchema("a level such as low, medium or high", "[a-z]{1,16}", "low", null),
            "the model's own",
            "How much a reasoning model thinks before it answers. The server defines the levels.");
    private static final Key<Boolean> PROMPT_CACHING = Key.withDefault(
            "prompt_caching",
            new BooleanSchema(),
            "false",
            "Asks the server to cache the system prompt. Some servers do so anyway.");
    private static final Key<Boolean> STRUCTURED_OUTPUT = Key.withDefault(
            "structured_output",
            new BooleanSchema(),
            "false",
            "With api: openai, constrains answers by a JSON Schema without trying a tool call first. For models without tools.");
    private static final Key<Double> CACHED_USD = Key.optional(
            "cached_input_usd",
            new NumberSchema(Range.atLeast(0)),
            "input_usd",
            "US dollars for a million tokens read from the prompt cache.");
    private static final Key<Long> ATTEMPTS = Key.withDefault(
            "attempts",
            new IntegerSchema(1, 100),
            "5",
            "How often a request is made if the server is overloaded, slow or breaks off.");
    private static final Key<Double> INPUT_USD = Key.optional(
            "input_usd",
            new NumberSchema(Range.atLeast(0)),
            "no price",
            "US dollars for a million tokens that it reads. A budget in dollars needs it.");
    private static final Key<Double> OUTPUT_USD = Key.optional(
            "output_usd",
            new NumberSchema(Range.atLeast(0)),
            "no price",
            "US dollars for a million tokens that it writes. A budget in dollars needs it.");
    private static final Key<Budget.Limits> AGENT_BUDGET = Key.withDefault(
            "budget",
            budget(),
            "{}",
            "What each of the agents may spend in one replication; then the run is inconclusive.");

    public static final UnionSchema.Kind<Mind> MIND = new UnionSchema.Kind<>(
            "llm",
            "A language model chooses among the actions that are legal at the moment.",
            ObjectSchema.<Mind>of(
                            "a language model",
                            List.of(
                                    GOAL,
                                    API,
                                    MODEL,
                                    BASE_URL,
                                    KEY_VARIABLE,
                                    LONGEST_ANSWER,
                                    CONTEXT,
                                    TEMPERATURE,
                                    REASONING_EFFORT,
                                    PROMPT_CACHING,
                                    STRUCTURED_OUTPUT,
                                    TIMEOUT,
                                    ATTEMPTS,
                                    INPUT_USD,
                                    CACHED_USD,
                                    OUTPUT_USD,
                                    AGENT_BUDGET),
                            ConversationsSchema::mind)
                    .checking(ConversationsSchema::checkTemperature));

    private ConversationsSchema() {}

    /** Binds the keys of {@link #MIND} in an object that has others too. */
    public static LlmMind mind(Fields fields) {
        return new LlmMind(fields.get(GOAL), settings(fields), fields.get(AGENT_BUDGET), Evidence.LIVE);
    }

    /** The check across those keys. */
    public static void checkTemperature(Fields fields) {
        if (fields.find(API) == Api.ANTHROPIC && fields.isGiven(TEMPERATURE)) {
            fields.problem(TEMPERATURE, "Anthropic's API takes no temperature", "remove it");
        }
    }

    private static long orNoLimit(@Nullable Long limit) {
        return limit == null ? Long.MAX_VALUE : limit;
    }

    private static @Nullable URI address(String text, YamlNode node, Reading reading) {
        try {
            URI address = URI.create(text);
            boolean web = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
            if (web && address.getHost() != null && address.getUserInfo() == null) {
                return address;
            }
        } catch (IllegalArgumentException noAddress) {
            // told below
        }
        reading.problem(
                node.span(),
                reading.label() + " is not the address of a web server",
                "write \"https://HOST\" or \"http://HOST:PORT/v1\"");
        return null;
    }

    private static ModelSettings.Prices prices(Fields fields) {
        Double input = fields.find(INPUT_USD);
        Double output = fields.find(OUTPUT_USD);
        Double cached = fields.find(CACHED_USD);
        return new ModelSettings.Prices(
                micros(input),
                micros(output),
                micros(cached == null ? input : cached),
                input != null && output != null);
    }

    /** For a thousand tokens; rounded up, so that no price becomes 0. */
    private static long micros(@Nullable Double usd) {
        return usd == null ? 0 : (long) Math.ceil(usd * 1000 - 1e-6);
    }

    private static ModelSettings settings(Fields fields) {
        Api api = fields.get(API);
        URI address = fields.find(BASE_URL);
        String variable = fields.find(KEY_VARIABLE);
        if (address == null && variable == null) {
            variable = api == Api.ANTHROPIC ? "ANTHROPIC_API_KEY" : "OPENAI_API_KEY";
        }
        if (address == null) {
            address = URI.create(api == Api.ANTHROPIC ? "https://api.anthropic.com" : "https://api.openai.com/v1");
        }
        Long context = fields.find(CONTEXT);
        Long timeoutNanos = fields.find(TIMEOUT);
        return new ModelSettings(
                api,
                address,
                fields.get(MODEL),
                variable,
                (int) Math.min(fields.get(LONGEST_ANSWER), orNoLimit(context) / 4),
                fields.find(TEMPERATURE),
                timeoutNanos == null
                        ? 60_000 + 100 * fields.get(LONGEST_ANSWER)
                        : TimeUnit.NANOSECONDS.toMillis(timeoutNanos),
                fields.get(ATTEMPTS).intValue(),
                prices(fields),
                fields.find(REASONING_EFFORT),
                fields.get(PROMPT_CACHING),
                fields.get(STRUCTURED_OUTPUT),
                context == null ? 0 : context.intValue());
    }
}
