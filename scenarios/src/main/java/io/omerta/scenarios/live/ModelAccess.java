package io.omerta.scenarios.live;

import io.omerta.scenarios.load.yaml.Confinement;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.llm.Budget;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.Conversations.Mode;
import io.omerta.sim.agents.llm.HttpPort;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Access to language models for the agents of one scenario. */
public final class ModelAccess implements Conversations.Outside {
    /** How often a pause checks for cancellation. */
    private static final long POLL_MILLIS = 100;

    private final HttpPort http;
    private final CancellationToken cancellation;
    private final Map<String, String> secrets;
    private final Path cassette;

    private ModelAccess(Map<String, String> secrets, Path cassette, HttpPort http, CancellationToken cancellation) {
        this.http = http;
        this.cancellation = cancellation;
        this.secrets = secrets;
        this.cassette = cassette;
    }

    /**
     * Conversations of the agents of a scenario, with access to models if they may be asked.
     *
     * @param environment gives the value of a variable, or null
     * @throws InvalidInputException if a key that will be needed is not there, or this process is confined
     */
    public static Conversations open(AgentsSpec agents, Function<String, @Nullable String> environment) {
        return open(agents, environment, new CancellationToken());
    }

    /** The same for a run that can be cancelled: a wait for a model then ends with a {@link CancellationException}. */
    public static Conversations open(
            AgentsSpec agents, Function<String, @Nullable String> environment, CancellationToken cancellation) {
        List<Map.Entry<String, LlmMind>> minds = new ArrayList<>();
        for (AgentSpec agent : agents.members()) {
            if (agent.mind() instanceof LlmMind llm) {
                minds.add(Map.entry(agent.name(), llm));
            }
        }
        return access(agents.conversations(), minds, environment, Options.SCENARIO, cancellation);
    }

    /** The same for the adviser of the scenario's search, if it has one. */
    public static Conversations openForSearch(
            AgentsSpec agents, Function<String, @Nullable String> environment, CancellationToken cancellation) {
        LlmMind adviser = agents.search() == null ? null : agents.search().adviser();
        return adviser == null
                ? new Conversations(Conversations.Rules.NONE, null)
                : access(
                        agents.conversations(),
                        List.of(Map.entry("adviser", adviser)),
                        environment,
                        Options.SCENARIO,
                        cancellation);
    }

    /** The same for the attacker of a campaign. */
    public static Conversations openForCampaign(
            Conversations.Rules rules,
            LlmMind attacker,
            Function<String, @Nullable String> environment,
            CancellationToken cancellation) {
        return access(
                rules,
                List.of(Map.entry("attacker", attacker)),
                environment,
                new Options(
                        "the same command without --replay",
                        "the same command without --replay, and with a new --out and --cassette",
                        "--replay"),
                cancellation);
    }

    /** How the user switches between recording and replaying, for messages. */
    private record Options(String recording, String recordingAgain, String replaying) {
        static final Options SCENARIO = new Options(
                "--set agents.conversations.mode=record",
                "--set agents.conversations.mode=record --set agents.conversations.cassette=NEW.jsonl",
                "--set agents.conversations.mode=replay");
    }

    private static Conversations access(
            Conversations.Rules rules,
            List<Map.Entry<String, LlmMind>> minds,
            Function<String, @Nullable String> environment,
            Options options,
            CancellationToken cancellation) {
        if (rules.mode() != Mode.LIVE && rules.mode() != Mode.RECORD) {
            return new Conversations(rules, null, options.recording(), options.recordingAgain());
        }
        if (Confinement.isInForce()) {
            throw new InvalidInputException(
                    "an agent's scenario asks no language model, which would take its owner's keys and network;"
                            + " replay a recording, with agents.conversations.mode=replay, or let the owner run it");
        }
        Map<String, String> secrets = new TreeMap<>();
        for (Map.Entry<String, LlmMind> member : minds) {
            LlmMind llm = member.getValue();
            refuseUnpriced(member.getKey(), llm, rules.budget());
            String variable = llm.settings().keyVariable();
            if (variable != null) {
                String key = environment.apply(variable);
                if (key == null || key.isBlank()) {
                    throw new InvalidInputException("agent \"" + member.getKey() + "\" needs the key of "
                            + llm.settings().baseUrl() + " in the environment variable " + variable
                            + ", which is " + (key == null ? "not set" : "empty")
                            + "; set it, or replay a recording with " + options.replaying());
                }
                secrets.put(variable, key.strip());
            }
        }
        return new Conversations(
                rules,
                new ModelAccess(
                        secrets, Path.of(rules.cassette()), new WebClient(environment, cancellation), cancellation),
                options.recording(),
                options.recordingAgain());
    }

    /** A budget of dollars cannot stop a bill while some tokens count as free. */
    private static void refuseUnpriced(String agent, LlmMind mind, Budget.Limits ofRun) {
        long costMicros = Math.min(ofRun.costMicros(), mind.budget().costMicros());
        if (costMicros > 0
                && costMicros < Long.MAX_VALUE
                && !mind.settings().prices().areStated()) {
            throw new InvalidInputException("agent \"" + agent
                    + "\" has a budget in US dollars, which needs both prices of its model; set input_usd and output_usd"
                    + " (0 for what is free), or bound calls or tokens instead of usd");
        }
    }

    @Override
    public HttpPort http() {
        return http;
    }

    @Override
    public void warn(String warning) {
        System.err.println(RunResult.WARNING + warning);
    }

    @Override
    public String secret(String variable) {
        return Objects.requireNonNull(secrets.get(variable), variable);
    }

    @Override
    public LongConsumer pause() {
        return millis -> {
            try {
                for (long left = millis; left > 0 && !cancellation.isCancelled(); left -= POLL_MILLIS) {
                    Thread.sleep(Math.min(left, POLL_MILLIS));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (cancellation.isCancelled() || Thread.currentThread().isInterrupted()) {
                throw new CancellationException("interrupted while it waited for a language model");
            }
        };
    }

    /** Each line is on disk before the answer is used: what was paid for is not lost with the run. */
    @Override
    public Consumer<Recording> sink() {
        return recording -> {
            try {
                append(recording.toLine());
            } catch (IOException e) {
                throw new InvalidInputException(
                        "cannot record to " + cassette + ": " + e.getMessage()
                                + "; what was recorded before is kept, and not asked again",
                        e);
            }
        };
    }

    /** Adds a line of its own, or nothing: half a one, or two in one, would make all that is recorded unreadable. */
    private synchronized void append(String line) throws IOException {
        Files.createDirectories(cassette.toAbsolutePath().resolveSibling(""));
        try (FileOutputStream file = new FileOutputStream(cassette.toFile(), true)) {
            long before = Files.size(cassette); // unlike a channel, also on an interrupted thread
            String whole = (before == 0 || endsLine(before - 1) ? "" : "\n") + line + "\n";
            try {
                file.write(whole.getBytes(StandardCharsets.UTF_8));
            } catch (IOException cutOff) {
                file.getChannel().truncate(before);
                throw cutOff;
            }
        }
    }

    /** An editor may have saved the last line without its end. */
    private boolean endsLine(long place) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(cassette.toFile(), "r")) {
            file.seek(place);
            return file.read() == '\n';
        }
    }
}
