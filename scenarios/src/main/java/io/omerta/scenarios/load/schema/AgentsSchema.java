package io.omerta.scenarios.load.schema;

import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.MindKinds;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.ConversationsSchema;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.node.Authority;
import io.omerta.sim.agents.node.Fallback;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Declares agents: who decides for which nodes, and what they may do. */
public final class AgentsSchema {
    private static final TextSchema NAMED =
            new TextSchema("a name of lower-case letters, digits and '-'", "[a-z][a-z0-9-]{0,30}", "buyer", null);

    private static final Key<String> NAME =
            Key.required("name", NAMED, "Name of the agents, unique; their metrics begin with agents.NAME.");
    private static final Key<NodeSelector> NODES = Key.required(
            "nodes",
            SelectorSchema.NODES,
            "The nodes that these agents control, one agent per node. If two entries select a node, the"
                    + " first applies.");
    private static final Key<Mind> DECIDES = Key.required("decides", MindKinds.UNION, "Their decision policy.");

    private static final Key<List<String>> ACTIONS = Key.withDefault(
            "actions",
            new ListSchema<>("actions", TextSchema.reference(Names.Kind.ACTION, "lock"), 0, 100),
            "[]",
            "Commands that they may give their nodes; empty means all but double_spend, seal, query, audit, and those that begin with order_ or move_.");
    private static final Key<List<String>> ANSWERS = Key.withDefault(
            "answers",
            new ListSchema<>("questions", TextSchema.reference(Names.Kind.QUESTION, "next_lock"), 0, 100),
            "[]",
            "Queries of their state machines that the agents answer, truthfully or not. The node answers the"
                    + " others. Properties exclude a node whose agent answers.");
    private static final Key<Long> SPEND_AT_MOST = Key.optional(
            "spend_at_most",
            QuantitySchema.moneyAtLeast(0),
            "any amount",
            "Limit on the total of one agent's locks and payments.");
    private static final Key<Long> LOCK_AT_MOST = Key.optional(
            "lock_at_most", QuantitySchema.moneyAtLeast(0), "any amount", "Limit on a single lock or payment.");
    private static final Key<Boolean> ENFORCED = Key.withDefault(
            "enforced",
            new BooleanSchema(),
            "true",
            "Whether the limits are enforced. False is a control: any action is allowed, and the"
                    + " property agent-authority reports the unauthorised ones.");
    private static final Key<Authority> MAY = Key.withDefault(
            "may",
            ObjectSchema.of(
                    "an authority",
                    List.of(ACTIONS, ANSWERS, SPEND_AT_MOST, LOCK_AT_MOST, ENFORCED),
                    fields -> new Authority(
                            fields.get(ACTIONS),
                            fields.get(ANSWERS),
                            orNoLimit(fields.find(SPEND_AT_MOST)),
                            orNoLimit(fields.find(LOCK_AT_MOST)),
                            fields.get(ENFORCED))),
            "{}",
            "Limits on their actions under any policy. The property agent-authority checks them.");

    private static final Key<Long> FIRST =
            Key.withDefault("first", QuantitySchema.durationAtLeast(0), "0 s", "Time of the first turn.");
    private static final Key<Long> EVERY =
            Key.withDefault("every", QuantitySchema.durationAtLeast(1), "1 min", "Time between two turns.");
    private static final Key<Long> COUNT =
            Key.withDefault("count", new IntegerSchema(0, 1_000_000), "10", "Number of turns.");
    private static final Key<AgentSpec.Turns> TURNS = Key.withDefault(
            "turns",
            ObjectSchema.of(
                    "turns",
                    List.of(FIRST, EVERY, COUNT),
                    fields -> new AgentSpec.Turns(
                            fields.get(FIRST),
                            fields.get(EVERY),
                            fields.get(COUNT).intValue())),
            "{}",
            "Extra decision times. Agents always decide when a state machine enters a state that accepts a"
                    + " command.");
    private static final Key<Long> THINKING_TIME = Key.withDefault(
            "thinking_time",
            QuantitySchema.durationAtLeast(0),
            "0 s",
            "Virtual time per decision, independent of a model's real latency.");
    private static final Key<Fallback> FALLBACK = Key.withDefault(
            "fallback",
            ChoiceSchema.of(Fallback.class),
            "fail",
            "What happens when a decision cannot be carried out: the run is inconclusive (fail), they do nothing this time"
                    + " (wait), or they do what an honest owner would (honest). The last two are counted.");

    /** Every move of an attacker's plan may be a departure of the same node. */
    private static final int DEPARTURES_MAX = 64;

    private static final Key<List<Departure>> DEPARTURES = Key.withDefault(
            "departures",
            new ListSchema<>("departures", DepartureSchema.UNION, 0, DEPARTURES_MAX),
            "[]",
            "Protocol deviations, applied in order to outgoing messages. Properties exclude such nodes.");
    private static final Key<String> COALITION = Key.optional(
            "coalition",
            NAMED,
            "no coalition",
            "Agents in one coalition share all their knowledge, outside the protocol.");

    private static final Key<List<AgentSpec>> MEMBERS = Key.withDefault(
            "members",
            new ListSchema<>(
                    "agents",
                    ObjectSchema.of(
                            "an agent",
                            List.of(NAME, NODES, DECIDES, MAY, TURNS, THINKING_TIME, FALLBACK, DEPARTURES, COALITION),
                            AgentsSchema::member),
                    0,
                    100),
            "[]",
            "The agents and the nodes that they control.");
    private static final Key<Conversations.Rules> CONVERSATIONS = Key.withDefault(
            "conversations",
            ConversationsSchema.RULES,
            "{}",
            "Where language model responses come from: live calls or a cassette.");

    private static final Key<SearchSpec> SEARCH = Key.optional(
            "search",
            SearchSchema.SEARCH,
            "no search",
            "The settings and objectives for \"omerta search\", in any scenario. \"omerta run\" ignores them.");

    public static final SchemaNode<AgentsSpec> ROOT = ObjectSchema.of(
                    "agents", List.of(MEMBERS, CONVERSATIONS, SEARCH), AgentsSchema::bind)
            .checking(AgentsSchema::check);

    private AgentsSchema() {}

    private static long orNoLimit(@Nullable Long micros) {
        return micros == null ? Long.MAX_VALUE : micros;
    }

    private static AgentSpec member(Fields fields) {
        String coalition = fields.find(COALITION);
        return new AgentSpec(
                fields.get(NAME),
                fields.get(NODES),
                fields.get(DECIDES),
                fields.get(MAY),
                fields.get(TURNS),
                fields.get(THINKING_TIME),
                fields.get(FALLBACK),
                fields.get(DEPARTURES),
                coalition == null ? "" : coalition);
    }

    private static void check(Fields fields) {
        List<AgentSpec> members = fields.find(MEMBERS);
        Conversations.Rules rules = fields.find(CONVERSATIONS);
        if (members == null || rules == null) {
            return;
        }
        List<String> names = new ArrayList<>();
        for (AgentSpec member : members) {
            if (names.contains(member.name())) {
                fields.problem(MEMBERS, "duplicate agent \"" + member.name() + "\"", "");
            }
            names.add(member.name());
        }
        SearchSpec search = fields.find(SEARCH);
        boolean asks = (search != null && search.adviser() != null)
                || members.stream().anyMatch(member -> member.mind() instanceof LlmMind);
        if (asks && lacksCassette(rules)) {
            fields.problem(
                    CONVERSATIONS,
                    "agents that use a language model have no cassette",
                    "add \"conversations: {cassette: FILE.jsonl}\", and record it with mode: record");
        }
    }

    /** Whether they replay or record, and name no file. */
    public static boolean lacksCassette(Conversations.Rules rules) {
        return (rules.mode() == Conversations.Mode.REPLAY || rules.mode() == Conversations.Mode.RECORD)
                && rules.cassette().isEmpty();
    }

    private static AgentsSpec bind(Fields fields) {
        Conversations.Rules rules = fields.get(CONVERSATIONS);
        return new AgentsSpec(
                fields.get(MEMBERS).stream()
                        .map(member -> member.mind() instanceof LlmMind llm
                                ? member.deciding(llm.worth(rules.evidence()))
                                : member)
                        .toList(),
                rules,
                fields.find(SEARCH));
    }
}
