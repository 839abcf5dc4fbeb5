package io.omerta.scenarios.trader;

import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.scenarios.asking.Planner;
import io.omerta.scenarios.asking.ProgramPlanner;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.ProtocolRules;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.node.Authority;
import io.omerta.sim.agents.node.Fallback;
import io.omerta.sim.economics.nodes.api.PolicyMaker;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the groups and the monetary policy of one replication to their models and programs, and says afterwards what those decided. */
public final class SteeredGroups implements AutoCloseable {
    private final List<Steering> steered = new ArrayList<>();
    private @Nullable PolicySteering policy;
    private boolean showsErrors;

    /** The agents of an economy: each group or policy that asks a language model is one, without nodes, and shares the cassette and budget. */
    public static AgentsSpec agents(Subject.Economy economy) {
        Conversations.Rules rules = economy.agents().conversations();
        List<AgentSpec> asking = new ArrayList<>();
        if (economy.study() instanceof TradingStudy study) {
            study.traders().forEach((group, trader) -> {
                if (trader instanceof SteeredTrader.ByModel model) {
                    asking.add(agent(group, model.mind(), model.everyDays(), rules));
                }
            });
            if (study.policyMaker() instanceof SteeredPolicy.ByModel model) {
                asking.add(agent(SteeredPolicy.NAME, model.mind(), model.everyDays(), rules));
            }
        }
        return asking.isEmpty() ? AgentsSpec.NONE : new AgentsSpec(asking, rules, null);
    }

    private static AgentSpec agent(String name, LlmMind mind, int everyDays, Conversations.Rules rules) {
        return new AgentSpec(
                name,
                new NodeSelector.Ids(List.of()),
                mind.worth(rules.evidence()),
                new Authority(List.of(), List.of(), Long.MAX_VALUE, Long.MAX_VALUE, true),
                new AgentSpec.Turns(0, everyDays * VirtualTime.DAY, Integer.MAX_VALUE),
                0,
                Fallback.WAIT,
                List.of(),
                "");
    }

    /** Starts no program and asks no model yet. */
    public ReplicationModel model(
            Subject.Economy economy, EventKernel kernel, RandomStreams streams, Conversations conversations) {
        if (!(economy.study() instanceof TradingStudy study)) {
            return economy.study().model(kernel, streams);
        }
        boolean isOff = economy.agents().conversations().mode() == Conversations.Mode.OFF;
        // A cassette of prompt version 4 replays without them.
        boolean tellsRules = economy.agents().conversations().promptVersion() >= CommonDialect.PROMPT_VERSION;
        Conversations asked = isOff ? null : conversations;
        BiFunction<String, TraderSpec, Team> teams = (group, trader) -> switch (trader) {
            case SteeredTrader.ByModel model ->
                team(
                        group,
                        model,
                        study,
                        new ModelPlanner(
                                model.mind(),
                                group,
                                ModelPlanner.rules(model, tellsRules ? ProtocolRules.under(Ruled.rulesOf(study)) : ""),
                                ModelPlanner.tool(),
                                asked));
            case SteeredTrader.ByProgram own -> team(group, own, study, planner(own.program(), group, streams));
            default -> trader.team();
        };
        return study.model(kernel, streams, teams, (maker, bounds) -> switch (maker) {
            case SteeredPolicy.ByModel model ->
                policy(
                        model,
                        bounds,
                        new ModelPlanner(
                                model.mind(),
                                SteeredPolicy.NAME,
                                PolicySteering.rules(model, bounds),
                                PolicySteering.tool(bounds),
                                asked));
            case SteeredPolicy.ByProgram own ->
                policy(own, bounds, planner(own.program(), SteeredPolicy.NAME, streams));
            default -> maker.create();
        });
    }

    private Planner planner(ProgramCommand program, String name, RandomStreams streams) {
        long seed = streams.stream("economy.program." + name).nextInt(Integer.MAX_VALUE);
        return new ProgramPlanner(program, "decide", Json.object().put("group", name), seed, () -> showsErrors);
    }

    private PolicyMaker policy(SteeredPolicy maker, MonetaryPolicy bounds, Planner planner) {
        policy = new PolicySteering(planner, bounds, maker.everyDays());
        return policy;
    }

    private Team team(String group, SteeredTrader trader, TradingStudy study, Planner planner) {
        Steering steering = new Steering(group, planner, trader.everyDays(), study.days());
        steered.add(steering);
        return trader.team(steering);
    }

    /** Whether the programs' standard error is passed on to ours. */
    public void showErrors(boolean shows) {
        showsErrors = shows;
    }

    /** A group that seldom got a strategy has mostly kept another, at first that of honest nodes. That says little about its model or program. */
    public List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        steered.forEach(steering -> checks.add(check(
                "trader-decides-" + steering.group,
                "the trader of the group " + steering.group + " sets a strategy",
                steering.answers)));
        if (policy != null) {
            checks.add(check("policy-decides", "the model or program sets the monetary policy", policy.answers));
        }
        return checks;
    }

    private static Check check(String id, String claim, Answers<?> answers) {
        List<String> problems =
                answers.unusable().stream().map(Answers.Decision::problem).toList();
        int usable = answers.decisions.size() - problems.size();
        Check check = new Check(id, claim, true, usable + " of " + answers.decisions.size() + " answers were used");
        if (answers.planner.isOutOfStep()) {
            check = check.undecided(
                    "the program wrote more answers than it had questions, so they were used on the wrong days;"
                            + " write one line for each, and print everything else to standard error");
        }
        return usable > 0 && usable >= problems.size()
                ? check
                : check.undecided((usable == 0 ? "it never decided" : "most of its answers were unusable")
                        + (problems.isEmpty() ? "" : ": " + problems.get(0)));
    }

    public List<Notice> notices() {
        return Stream.concat(
                        steered.stream()
                                .flatMap(steering -> fallback(
                                        steering.answers,
                                        "trader." + steering.group,
                                        "the group " + steering.group
                                                + " kept its strategy after unusable answers, which trader."
                                                + SteeredTrader.UNUSABLE.name() + "." + steering.group + " counts")),
                        Stream.ofNullable(policy)
                                .flatMap(
                                        own -> fallback(
                                                own.answers,
                                                "economy.policy.decides",
                                                "the monetary policy kept its strategy after unusable answers, which the table stances lists")))
                .toList();
    }

    private static Stream<Notice> fallback(Answers<?> answers, String subject, String text) {
        return answers.unusable().stream()
                .limit(1)
                .map(first -> Notice.warning(
                        WarningId.AGENT_FALLBACK, subject, text + "; on day " + first.day() + ": " + first.problem()));
    }

    /** The tables {@code strategies} and {@code stances}: a row for each decision. */
    public List<Records> records() {
        return Stream.concat(strategies().stream(), Stream.ofNullable(policy).map(PolicySteering::records))
                .toList();
    }

    private List<Records> strategies() {
        if (steered.isEmpty()) {
            return List.of();
        }
        List<Strategy.Setting> numbers = Stream.of(Strategy.Setting.values())
                .filter(setting -> setting.words().isEmpty())
                .toList();
        double[][] rows = each(decision -> Stream.concat(
                                Stream.of(decision.day()), numbers.stream().map(decision.settings()::get))
                        .mapToDouble(Integer::doubleValue)
                        .toArray())
                .toArray(double[][]::new);
        List<String> columns = Stream.concat(Stream.of("day"), numbers.stream().map(Strategy.Setting::key))
                .toList();
        Strategy.Setting basis = Strategy.Setting.PRICE_BASIS;
        return List.of(new Records("strategies", columns, rows)
                .withText(
                        basis.key(),
                        each(decision -> basis.words().get(decision.settings().get(basis))))
                .withText(
                        "group",
                        steered.stream()
                                .flatMap(steering ->
                                        steering.answers.decisions.stream().map(any -> steering.group))
                                .toList())
                .withText("problem", each(Answers.Decision::problem))
                .withText(Answers.NOTES, each(Answers.Decision::notes)));
    }

    private <T> List<T> each(Function<Answers.Decision<Strategy>, T> cell) {
        return steered.stream()
                .flatMap(steering -> steering.answers.decisions.stream())
                .map(cell)
                .toList();
    }

    /** Ends the programs. */
    @Override
    public void close() {
        steered.forEach(steering -> steering.answers.planner.close());
        if (policy != null) {
            policy.answers.planner.close();
        }
    }
}
