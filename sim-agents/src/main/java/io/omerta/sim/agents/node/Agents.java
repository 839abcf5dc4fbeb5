package io.omerta.sim.agents.node;

import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.Usage;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.policy.HonestMind;
import io.omerta.sim.agents.policy.HonestPolicy;
import io.omerta.sim.agents.policy.ObedientMind;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.session.behaviour.Occasion;
import io.omerta.sim.network.session.owner.NodeOwner;
import io.omerta.sim.network.session.owner.OwnedNode;
import io.omerta.sim.network.session.owner.OwnerChoice;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The agents of one replication: puts each in charge of its node, and says at the end what they did. */
public final class Agents implements OwnerChoice {
    private final AgentsSpec spec;
    private final SessionsSpec sessions;
    private final RandomStreams streams;
    private final EventKernel kernel;
    private final AgentModels models;
    private final OwnerTriggers triggers;
    private final Map<Integer, AgentSpec> byNode = new LinkedHashMap<>();
    private final Map<Integer, String> names = new LinkedHashMap<>();
    private final Map<Integer, AgentOwner> owners = new LinkedHashMap<>();
    private final Map<String, Coalition> coalitions = new TreeMap<>();
    private final Consumer<RecordedDecision> log;
    private final int turn;
    /** Orders that wait for their time, by a number from 1. */
    private final Map<Long, Runnable> orders = new TreeMap<>();

    private long ordersGiven;

    /** @param log is told every decision that is carried out */
    public Agents(
            AgentsSpec spec,
            SessionsSpec sessions,
            Network network,
            RandomStreams streams,
            Conversations conversations,
            Consumer<RecordedDecision> log) {
        this.spec = spec;
        this.sessions = sessions;
        this.streams = streams;
        this.kernel = network.kernel();
        this.models = new AgentModels(conversations, streams.seed(), sessions);
        this.log = log;
        this.triggers = new OwnerTriggers(sessions.protocol());
        NodeSelection selection = new NodeSelection(network.population());
        for (AgentSpec member : spec.members()) {
            BitSet nodes = selection.select(member.nodes(), streams.stream("agents." + member.name()), new BitSet());
            int number = 0;
            for (int node = nodes.nextSetBit(0); node >= 0; node = nodes.nextSetBit(node + 1)) {
                if (byNode.putIfAbsent(node, member) == null) {
                    number++;
                    names.put(node, nodes.cardinality() == 1 ? member.name() : member.name() + "-" + number);
                }
            }
        }
        this.turn = kernel.eventType("agents: turn", (node, source, a, b, c, body) -> {
            if (a == 0) {
                turn(node);
            } else {
                Objects.requireNonNull(orders.remove(a)).run();
            }
        });
    }

    private AgentOwner.Calendar calendar(int node) {
        return new AgentOwner.Calendar() {
            @Override
            public void turnAt(long atNanos) {
                kernel.schedule(atNanos, 0, turn, node, 0, 0, 0, null);
            }

            @Override
            public void runAt(long atNanos, Runnable order) {
                orders.put(++ordersGiven, order);
                kernel.schedule(atNanos, 0, turn, node, ordersGiven, 0, 0, null);
            }
        };
    }

    /** What decides for each agent, by its name. */
    public Map<String, DecisionModel> models() {
        Map<String, DecisionModel> byName = new LinkedHashMap<>();
        owners.forEach((node, owner) -> byName.put(Objects.requireNonNull(names.get(node)), owner.model()));
        return byName;
    }

    private void turn(int node) {
        AgentOwner owner = owners.get(node);
        if (owner != null) {
            owner.turn();
        }
    }

    @Override
    public @Nullable NodeOwner ownerOf(OwnedNode node) {
        AgentSpec member = byNode.get(node.node());
        String name = names.get(node.node());
        if (member == null || name == null) {
            return null;
        }
        DecisionModel ordinary = new HonestPolicy(
                new HonestMind(0, sessions.arrivals().amountMicros(), sessions.sessionNanos()),
                streams.stream("agents.ordinary", node.node()));
        AgentOwner owner = new AgentOwner(
                name,
                member,
                node,
                models.of(member.mind(), name, streams.stream("agents.mind", node.node()), ordinary),
                ordinary,
                (request, decision) ->
                        log.accept(new RecordedDecision(streams.seed(), request.agent(), request.ordinal(), decision)),
                triggers,
                sessions.arrivals().hourlyRateMicros(),
                member.coalition().isEmpty()
                        ? new Coalition()
                        : coalitions.computeIfAbsent(member.coalition(), any -> new Coalition()),
                calendar(node.node()));
        owners.put(node.node(), owner);
        return owner;
    }

    /** What the agents did, all together and by name. */
    public List<Observation> observations() {
        List<Observation> observations = new ArrayList<>();
        add(observations, "agents", "agents", List.copyOf(owners.values()), spec.members());
        if (spec.members().size() > 1) {
            for (AgentSpec member : spec.members()) {
                add(observations, "agents." + member.name(), member.name(), ownersOf(member), List.of(member));
            }
        }
        return observations;
    }

    private List<AgentOwner> ownersOf(AgentSpec member) {
        return owners.entrySet().stream()
                .filter(entry -> member.equals(byNode.get(entry.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** @param specs of the owners: what is measured must not depend on what happens */
    private static void add(
            List<Observation> to, String name, String who, List<AgentOwner> owners, List<AgentSpec> specs) {
        to.add(sum(name + ".decisions", "decisions of " + who, owners, tally -> tally.decisions));
        to.add(sum(name + ".commands", "commands that " + who + " gave", owners, tally -> tally.commands));
        to.add(sum(
                name + ".lies", "answers of " + who + " that differ from what was seen", owners, tally -> tally.lies));
        to.add(sum(name + ".invalid", "decisions of " + who + " that were refused", owners, tally -> tally.invalid));
        to.add(sum(
                name + ".refused_orders",
                "orders of " + who + " that their nodes refused",
                owners,
                tally -> tally.refused));
        to.add(sum(
                name + ".unauthorised",
                "commands and answers of " + who + " beyond their authority",
                owners,
                tally -> tally.unauthorised));
        if (specs.stream().anyMatch(member -> !member.departures().isEmpty())) {
            to.add(sum(
                    name + ".departures",
                    "messages of " + who + " that were not sent as an honest node would",
                    owners,
                    tally -> tally.departures));
        }
        if (specs.stream().anyMatch(member -> member.mind() instanceof ObedientMind)) {
            long obeyed =
                    owners.stream().mapToLong(owner -> owner.model().obeyed()).sum();
            to.add(new Observation(name + ".obeyed", "orders of other peers that " + who + " obeyed", "", obeyed));
        }
        List<LlmMind> minds = specs.stream()
                .map(AgentSpec::mind)
                .filter(LlmMind.class::isInstance)
                .map(LlmMind.class::cast)
                .toList();
        if (minds.isEmpty()) {
            return;
        }
        boolean priced =
                minds.stream().anyMatch(mind -> !mind.settings().prices().isNone());
        Usage usage = owners.stream().map(owner -> owner.model().usage()).reduce(Usage.NONE, Usage::plus);
        to.add(new Observation(
                name + ".calls", "answers that " + who + " had from language models", "", usage.calls()));
        to.add(new Observation(name + ".input_tokens", "tokens read for " + who, "", usage.inputTokens()));
        to.add(new Observation(name + ".output_tokens", "tokens written for " + who, "", usage.outputTokens()));
        if (priced) {
            to.add(new Observation(name + ".cost", "cost of the answers for " + who, "USD", usage.costMicros() / 1e6));
        }
    }

    private static Observation sum(
            String name, String label, List<AgentOwner> owners, ToLongFunction<AgentTally> count) {
        long sum = owners.stream().map(AgentOwner::tally).mapToLong(count).sum();
        return new Observation(name, label, "", sum);
    }

    /** Warns of agents that never had anything to decide, of refused orders, and of each departure that no node of its agent ever made. */
    public List<Notice> notices() {
        List<Notice> notices = new ArrayList<>();
        for (int i = 0; i < spec.members().size(); i++) {
            AgentSpec member = spec.members().get(i);
            List<AgentTally> tallies =
                    ownersOf(member).stream().map(AgentOwner::tally).toList();
            String key = "agents.members[" + i + "]";
            // An agent that never decides looks honest, which misleads unless it is meant to be.
            if (!(member.mind() instanceof HonestMind)
                    && member.departures().isEmpty()
                    && !tallies.isEmpty()
                    && tallies.stream().allMatch(tally -> tally.choices == 0)) {
                notices.add(
                        Notice.neverActed(
                                key,
                                tallies.stream().allMatch(tally -> tally.decisions == 0)
                                        ? "agent " + member.name()
                                                + " was never asked; give it \"turns\" within the run"
                                        : "agent " + member.name()
                                                + " could only wait; check \"may.actions\", and the roles and offices of its nodes"));
            }
            tallies.stream()
                    .filter(tally -> tally.refused > 0)
                    .findFirst()
                    .ifPresent(tally -> notices.add(Notice.warning(
                            key, "a node of agent " + member.name() + " refused an order: " + tally.refusal)));
            for (int j = 0; j < member.departures().size() && !tallies.isEmpty(); j++) {
                Departure departure = member.departures().get(j);
                Occasion needed = occasion(departure);
                if (tallies.stream()
                        .noneMatch(tally -> tally.applied.contains(departure) || tally.occasions.has(needed))) {
                    notices.add(Notice.neverActed(
                            key + ".departures[" + j + "]",
                            needed == Occasion.REPORTED
                                    ? "its nodes sent no message that it applies to; check its \"messages\""
                                    : needed.missing()));
                }
            }
        }
        return notices;
    }

    private static Occasion occasion(Departure departure) {

        if (departure instanceof Departure.Fork || departure instanceof Departure.Multiply) {
            return Occasion.LOCK;
        }
        return departure instanceof Departure.Whitewash ? Occasion.NONE : Occasion.REPORTED;
    }

    /** What must hold of agents whatever decides for them. */
    public List<Check> checks() {
        long commands = owners.values().stream()
                .mapToLong(owner -> owner.tally().commands)
                .sum();
        long unauthorised = owners.values().stream()
                .mapToLong(owner -> owner.tally().unauthorised)
                .sum();
        return List.of(new Check(
                "agent-authority",
                "no agent does, or spends, more than the scenario grants it",
                unauthorised == 0,
                unauthorised
                        + (unauthorised == 1 ? " violation in " : " violations in ")
                        + commands
                        + (commands == 1 ? " command" : " commands")));
    }
}
