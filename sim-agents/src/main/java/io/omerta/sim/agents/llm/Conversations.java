package io.omerta.sim.agents.llm;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.Mind.Evidence;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.decision.Usage;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * All that agents and language models say to each other in one run: one cassette and one budget for all replications. Before
 * a model stand, from the agent on, its own budget, the budget of the run, the cassette, and patience.
 */
@API(status = API.Status.STABLE)
public final class Conversations {
    /** Where answers come from. */
    public enum Mode {
        /** From the cassette only. */
        REPLAY,
        /** From the cassette; what it lacks from the model, and then it is recorded. */
        RECORD,
        /** From the model only. */
        LIVE,
        /** From nowhere: the fallback of each agent decides. */
        OFF
    }

    /**
     * How conversations are held, as a scenario says it.
     *
     * @param cassette path of the file as the scenario names it, for messages
     * @param recordings that it has
     * @param origin of what is recorded from now on
     * @param budget of the whole run
     * @param promptVersion of agents and advisers; recordings keep their own
     */
    public record Rules(
            Mode mode,
            String cassette,
            List<Recording> recordings,
            Recording.Origin origin,
            Budget.Limits budget,
            int promptVersion) {
        /** Nobody talks. */
        public static final Rules NONE = new Rules(Mode.OFF, "", List.of(), Recording.Origin.MODEL, Budget.Limits.NONE);

        public Rules {
            recordings = List.copyOf(recordings);
            IntSummaryStatistics recorded =
                    recordings.stream().mapToInt(Recording::promptVersion).summaryStatistics();
            if (!recordings.isEmpty()) {
                promptVersion =
                        recorded.getMin() < CommonDialect.FIRST_BOUNDED_VERSION ? recorded.getMin() : recorded.getMax();
            }
        }

        /** With the present prompt version. */
        public Rules(
                Mode mode, String cassette, List<Recording> recordings, Recording.Origin origin, Budget.Limits budget) {
            this(mode, cassette, recordings, origin, budget, CommonDialect.PROMPT_VERSION);
        }

        /** What decisions under these rules are worth. */
        public Evidence evidence() {
            boolean synthetic = origin == Recording.Origin.SYNTHETIC
                    || recordings.stream().anyMatch(recording -> recording.origin() == Recording.Origin.SYNTHETIC);
            return switch (mode) {
                case REPLAY -> synthetic ? Evidence.SYNTHETIC : Evidence.REPLAYED;
                case RECORD -> synthetic ? Evidence.SYNTHETIC : Evidence.LIVE;
                case LIVE -> Evidence.LIVE;
                case OFF -> Evidence.SCRIPTED;
            };
        }
    }

    /** What it takes to talk to a model. */
    public interface Outside {
        /** Carries requests. */
        HttpPort http();

        /** The value of an environment variable, which was there when the run began. */
        String secret(String variable);

        /** Lets milliseconds pass. */
        LongConsumer pause();

        /** Keeps what is recorded. */
        Consumer<Recording> sink();

        /** Shows a warning to the user. */
        default void warn(String warning) {}
    }

    private final Rules rules;
    private final @Nullable Outside outside;
    private final Cassette cassette;
    private final Budget budget;
    private final Set<String> warnings = Collections.synchronizedSet(new TreeSet<>());
    private final String recordAgain;

    /** By model, once its server has shown which it takes. */
    private final Map<String, WireFormat> formats = Collections.synchronizedMap(new TreeMap<>());

    /** @param outside null if no model can be reached, which is enough for a replay */
    public Conversations(Rules rules, @Nullable Outside outside) {
        this(rules, outside, "--set agents.conversations.mode=record");
    }

    /** @param recordOption how the user turns recording on, for messages */
    public Conversations(Rules rules, @Nullable Outside outside, String recordOption) {
        this(rules, outside, recordOption, recordOption + " --set agents.conversations.cassette=NEW.jsonl");
    }

    /** @param recordAgain how the user records a new cassette, for messages */
    public Conversations(Rules rules, @Nullable Outside outside, String recordOption, String recordAgain) {
        this.recordAgain = recordAgain;
        this.rules = rules;
        this.outside = outside;
        this.cassette = new Cassette(
                rules.cassette(),
                recordOption,
                rules.promptVersion(),
                rules.recordings(),
                outside == null ? null : outside.sink());
        this.budget = new Budget("the run", rules.budget());
    }

    private Conversations(Conversations whole, Budget budget) {
        this.recordAgain = whole.recordAgain;
        this.rules = whole.rules;
        this.outside = whole.outside;
        this.cassette = whole.cassette;
        this.budget = budget;
    }

    /** The same for a shard that runs some of a run's replications, and may spend their share. A replay spends nothing. */
    @API(status = API.Status.INTERNAL)
    public Conversations ofShard(int replications, int all) {
        return outside == null || replications >= all
                ? this
                : new Conversations(
                        this,
                        new Budget(
                                "the run (this shard's share, for " + replications + " of " + all + " replications)",
                                rules.budget().share(replications, all)));
    }

    /**
     * A model that decides for one agent in one replication.
     *
     * @param lockMinutes the usual length of a lock
     */
    public DecisionModel model(LlmMind mind, String agent, long lockMinutes) {
        return model(mind, agent, RuleSet.STANDARD, lockMinutes);
    }

    /** The same among nodes with other rules. */
    @API(status = API.Status.INTERNAL)
    public DecisionModel model(LlmMind mind, String agent, RuleSet protocol, long lockMinutes) {
        if (rules.mode() == Mode.OFF) {
            return request -> {
                throw new NoDecisionException("conversations are off");
            };
        }
        Budget own = new Budget("agent " + agent, mind.budget());
        return new LlmPolicy(
                mind, own, CommonDialect.before(port(mind, own)), new ExplainedPrompt(protocol, lockMinutes));
    }

    /** A model that advises one search; null if conversations are off. */
    public @Nullable Adviser adviser(LlmMind mind) {
        return rules.mode() == Mode.OFF
                ? null
                : new Adviser(mind, CommonDialect.before(port(mind, new Budget("the adviser", mind.budget()))));
    }

    /** A model behind the cassette, budgets and retries, for a caller with prompts of its own. */
    public ChatPort port(LlmMind mind, String agent) {
        return port(mind, new Budget("agent " + agent, mind.budget()));
    }

    /** The same for a caller that goes on without an answer: one that misses the timeout is {@link ChatReply.Ending#LATE}. */
    public ChatPort portWithDeadline(LlmMind mind, String agent) {
        return port(mind, new Budget("agent " + agent, mind.budget()), LateAnswers::before);
    }

    private ChatPort port(LlmMind mind, Budget own) {
        return port(mind, own, UnaryOperator.identity());
    }

    /** @param eachRequest stands between the retries and the server */
    private ChatPort port(LlmMind mind, Budget own, UnaryOperator<ChatPort> eachRequest) {
        Requests requests = new Requests(own, budget);
        ChatPort answers = switch (rules.mode()) {
            case LIVE -> live(mind.settings(), requests, eachRequest);
            case RECORD -> cassette.before(live(mind.settings(), requests, eachRequest), rules.origin(), requests);
            default -> cassette.before(null, rules.origin(), requests);
        };
        return ProtocolRules.onlyInThisVersion(own.before(budget.before(answers)), rules, recordAgain);
    }

    private ChatPort live(ModelSettings settings, Requests requests, UnaryOperator<ChatPort> eachRequest) {
        if (outside == null) {
            return (caller, request) -> {
                throw new UndecidedException("agent " + caller + " cannot reach a model here; replay a recording");
            };
        }
        String variable = settings.keyVariable();
        String key = variable == null ? "" : outside.secret(variable);
        return Retry.before(
                eachRequest.apply(new LiveChat(outside.http(), key, requests, formats, this::warn)),
                outside.pause(),
                requests);
    }

    private void warn(String warning) {
        if (warnings.add(warning) && outside != null) {
            outside.warn(warning);
        }
    }

    /** What may have made live answers worse, such as a schema that the server refused. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** What the run has spent so far, in all replications. */
    public Usage spent() {
        return budget.spent();
    }
}
