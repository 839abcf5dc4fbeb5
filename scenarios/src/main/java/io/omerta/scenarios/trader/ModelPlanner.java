package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.asking.Planner;
import io.omerta.scenarios.asking.Unusable;
import io.omerta.sim.agents.llm.ChatPort;
import io.omerta.sim.agents.llm.ChatReply;
import io.omerta.sim.agents.llm.ChatRequest;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.LlmMind;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Asks a language model for each strategy. Cassettes hash these texts. */
final class ModelPlanner implements Planner {
    static final int NOTES_MAX = 300;
    private static final String RULES = """
            You steer a group of members in a simulated peer-to-peer market. Members rent VMs from each other for credits (cr), \
            and use a cloud for dollars when no member serves them. Consumers prefer cheap providers, but avoid those that broke \
            a session off or that others complain about.
            %sEvery %d days you get the group's figures and set its strategy until the next time. Prices are for an hour. \
            Jobs, hours, paid_cr, earned_cr and saved_usd count since your last decision. other_* are the offers of other members.
            Call the tool strategy, or answer {"choice": {"action": "strategy", KEY: VALUE, ...}} with all these keys:
            %s
            notes: your only memory, up to %d characters; you see them next time.
            Your goal: %s""";

    private final LlmMind mind;
    private final String group;
    private final @Nullable ChatPort model;
    private final String system;
    private final ChatTool tool;
    private long asked;
    private boolean wasLate;

    /** @param conversations null if they are off */
    ModelPlanner(LlmMind mind, String group, String system, ChatTool tool, @Nullable Conversations conversations) {
        this.mind = mind;
        this.group = group;
        this.model = conversations == null ? null : CommonDialect.before(conversations.portWithDeadline(mind, group));
        this.system = system;
        this.tool = tool;
    }

    /** What a trader is told. */
    static String rules(SteeredTrader.ByModel trader, String protocol) {
        return String.format(
                Locale.ROOT,
                RULES,
                protocol,
                trader.everyDays(),
                StrategyJson.explanation(),
                NOTES_MAX,
                trader.mind().goal());
    }

    static ChatTool tool() {
        ObjectNode schema = StrategyJson.objectSchema();
        StrategyJson.requireSettings(schema);
        StrategyJson.require(schema, Answers.NOTES, "string").put("maxLength", NOTES_MAX);
        return new ChatTool("strategy", "Set the group's strategy until the next decision", schema);
    }

    @Override
    public JsonNode answer(ObjectNode situation) throws Unusable {
        if (model == null) {
            throw new Unusable(
                    "no model is asked; add \"agents: {conversations: {mode: record, cassette: FILE.jsonl}}\"");
        }
        ChatReply reply = model.ask(
                new ChatPort.Caller(group, asked++, 0),
                new ChatRequest(mind.settings(), system, situation.toString(), List.of(tool)));
        wasLate = reply.ending() == ChatReply.Ending.LATE;
        if (reply.ending() != ChatReply.Ending.CHOSE) {
            throw new Unusable("the model " + reply.ending().words());
        }
        return reply.arguments();
    }

    @Override
    public boolean wasLate() {
        return wasLate;
    }

    @Override
    public int notesMax() {
        return NOTES_MAX;
    }
}
