package io.omerta.scenarios.trader;

import io.omerta.scenarios.model.Subject;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.node.Authority;
import io.omerta.sim.agents.node.Fallback;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.Team;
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
import java.util.function.Function;
import java.util.stream.Stream;

/** Connects the groups of one replication to their models and programs, and says afterwards what those decided. */
public final class SteeredGroups implements AutoCloseable {
    private final List<Steering> steered = new ArrayList<>();
    private boolean showsErrors;

    /** The agents of an economy: each group that asks a language model is one, without nodes, and shares the cassette and budget. */
    public static AgentsSpec agents(Subject.Economy economy) {
        Conversations.Rules rules = economy.agents().conversations();
        List<AgentSpec> asking = new ArrayList<>();
        if (economy.study() instanceof TradingStudy study) {
            study.traders().forEach((group, trader) -> {
                if (trader instanceof SteeredTrader.ByModel model) {
                    asking.add(new AgentSpec(
                            group,
                            new NodeSelector.Ids(List.of()),
                            model.mind().worth(rules.evidence()),
                            new Authority(List.of(), List.of(), Long.MAX_VALUE, Long.MAX_VALUE, true),
                            new AgentSpec.Turns(0, model.everyDays() * VirtualTime.DAY, Integer.MAX_VALUE),
                            0,
                            Fallback.WAIT,
                            List.of(),
                            ""));
                }
            });
        }
        return asking.isEmpty() ? AgentsSpec.NONE : new AgentsSpec(asking, rules, null);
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
        return study.model(kernel, streams, (group, trader) -> {
            if (trader instanceof SteeredTrader.ByModel model) {
                return team(
                        group, model, study, new ModelPlanner(model, group, tellsRules, isOff ? null : conversations));
            }
            if (trader instanceof SteeredTrader.ByProgram own) {
                long seed = streams.stream("economy.program." + group).nextInt(Integer.MAX_VALUE);
                return team(group, own, study, new ProgramPlanner(own.program(), group, seed, () -> showsErrors));
            }
            return trader.team();
        });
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

    private static List<Steering.Decision> unusable(Steering steering) {
        return steering.decisions.stream()
                .filter(decision -> !decision.problem().isEmpty())
                .toList();
    }

    /** A group that seldom got a strategy has mostly kept another, at first that of honest nodes. That says little about its model or program. */
    public List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        for (Steering steering : steered) {
            List<Steering.Decision> unusable = unusable(steering);
            int usable = steering.decisions.size() - unusable.size();
            Check check = new Check(
                    "trader-decides-" + steering.group,
                    "the trader of the group " + steering.group + " sets a strategy",
                    true,
                    usable + " of " + steering.decisions.size() + " answers were used");
            if (steering.planner.isOutOfStep()) {
                check = check.undecided(
                        "the program wrote more answers than it had questions, so they were used on the wrong days;"
                                + " write one line for each, and print everything else to standard error");
            }
            checks.add(
                    usable > 0 && usable >= unusable.size()
                            ? check
                            : check.undecided((usable == 0 ? "it never decided" : "most of its answers were unusable")
                                    + (unusable.isEmpty()
                                            ? ""
                                            : ": " + unusable.get(0).problem())));
        }
        return checks;
    }

    public List<Notice> notices() {
        return steered.stream()
                .flatMap(steering -> unusable(steering).stream()
                        .limit(1)
                        .map(first -> Notice.warning(
                                WarningId.AGENT_FALLBACK,
                                "trader." + steering.group,
                                "the group " + steering.group
                                        + " kept its strategy after unusable answers, which trader."
                                        + SteeredTrader.UNUSABLE.name() + "." + steering.group + " counts; on day "
                                        + first.day() + ": " + first.problem())))
                .toList();
    }

    /** The table {@code strategies}: a row for each decision. */
    public List<Records> records() {
        if (steered.isEmpty()) {
            return List.of();
        }
        List<Strategy.Setting> numbers = Stream.of(Strategy.Setting.values())
                .filter(setting -> setting.words().isEmpty())
                .toList();
        double[][] rows = each(decision -> Stream.concat(
                                Stream.of(decision.day()), numbers.stream().map(decision.strategy()::get))
                        .mapToDouble(Integer::doubleValue)
                        .toArray())
                .toArray(double[][]::new);
        List<String> columns = Stream.concat(Stream.of("day"), numbers.stream().map(Strategy.Setting::key))
                .toList();
        Strategy.Setting basis = Strategy.Setting.PRICE_BASIS;
        return List.of(new Records("strategies", columns, rows)
                .withText(basis.key(), each(decision -> basis.words()
                        .get(decision.strategy().get(basis))))
                .withText(
                        "group",
                        steered.stream()
                                .flatMap(steering -> steering.decisions.stream().map(any -> steering.group))
                                .toList())
                .withText("problem", each(Steering.Decision::problem))
                .withText(Steering.NOTES, each(Steering.Decision::notes)));
    }

    private <T> List<T> each(Function<Steering.Decision, T> cell) {
        return steered.stream()
                .flatMap(steering -> steering.decisions.stream())
                .map(cell)
                .toList();
    }

    /** Ends the programs. */
    @Override
    public void close() {
        steered.forEach(steering -> steering.planner.close());
    }
}
