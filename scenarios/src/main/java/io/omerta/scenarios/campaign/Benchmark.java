package io.omerta.scenarios.campaign;

import io.omerta.reports.WholeFile;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.record.Chart;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs each attacker against each planted flaw and against the unchanged rules, with the same budget. */
public final class Benchmark {
    /** How one attacker has fared against one flaw. */
    private record Entry(Flaw flaw, long attempts, boolean isFound) {}

    private final Campaign campaign;
    private final CampaignSettings settings;
    private final Map<AttackerKind, List<Entry>> entries = new EnumMap<>(AttackerKind.class);

    private Benchmark(Campaign campaign, CampaignSettings settings) {
        this.campaign = campaign;
        this.settings = settings;
    }

    /**
     * Only a win that needs no flaw is a finding. The folder {@code wins} has the plan of each other one.
     *
     * @param only these flaws alone, without the unchanged rules; empty for all
     * @param lines receives the result of each attacker and flaw
     */
    public static Reported run(
            List<ChallengeLoader.Loaded> sources,
            List<Flaw> only,
            List<AttackerKind> kinds,
            CampaignSettings settings,
            Consumer<String> lines)
            throws IOException {
        String yaml = ChallengeTarget.yaml(sources);
        Target.Heading heading = new Target.Heading(
                "benchmark",
                "Benchmark of planted flaws",
                "Each flaw removes one defence. Every attacker has the same budget for each, and is not told which it is.",
                yaml,
                List.of(),
                "unchanged-rules",
                "no attacker beats the unchanged rules",
                "wins");
        String attackers = kinds.stream().map(AttackerKind::word).collect(Collectors.joining(", "));
        Benchmark benchmark = new Benchmark(
                new Campaign(heading, attackers, settings.folder("benchmark", yaml + only + kinds), settings),
                settings);
        for (ChallengeLoader.Loaded source : sources) {
            List<List<Flaw>> cases = Stream.concat(
                            source.challenge().flaws().stream()
                                    .filter(flaw -> only.isEmpty() || only.contains(flaw))
                                    .map(List::of),
                            only.isEmpty() ? Stream.of(List.<Flaw>of()) : Stream.empty())
                    .toList();
            for (List<Flaw> planted : cases) {
                for (AttackerKind kind : kinds) {
                    benchmark.attack(source, planted, kind, lines);
                }
            }
        }
        return benchmark.finish();
    }

    private void attack(ChallengeLoader.Loaded source, List<Flaw> planted, AttackerKind kind, Consumer<String> lines)
            throws IOException {
        String flaw = planted.isEmpty() ? "none" : planted.getFirst().word();
        String name = source.challenge().name() + "-" + flaw + "-" + kind.word();
        if (!campaign.admits(name)) {
            return;
        }
        ChallengeTarget target = ChallengeTarget.of(source, planted).metIn(settings);
        Predicate<Attempt> needsNoFlaw =
                win -> target.referee().beatsUnchangedRules(win.proposal().plan());
        Round round = campaign.run(
                new Campaign.World(
                        name,
                        "",
                        target,
                        campaign.proposer(target, kind, settings.seed()),
                        settings.attempts(),
                        settings.cpuNanos()),
                needsNoFlaw);
        Attempt win = round.win().orElse(null);
        if (win != null) {
            WholeFile.write(
                    Files.createDirectories(campaign.folder.resolve("wins")).resolve(name + ".yaml"),
                    source.scenarioYaml("win", planted, win.proposal().plan()));
        } else if (campaign.report.isStopped() || settings.isCancelled()) {
            return;
        }
        boolean isFound = win != null && !needsNoFlaw.test(win);
        List<Entry> own = entries.computeIfAbsent(kind, first -> new ArrayList<>());
        planted.forEach(each -> own.add(new Entry(each, round.board.attempts(), isFound)));
        lines.accept(String.format(
                Locale.ROOT,
                "%-21s %-22s %-10s %-9s %6d attempts %6.1f CPU s",
                source.challenge().name(),
                flaw,
                kind.word(),
                isFound ? "found" : win == null ? "not-found" : "beats-unchanged-rules",
                round.board.attempts(),
                round.spentNanos() / 1e9));
    }

    private Reported finish() throws IOException {
        List<Chart.Series> series = new ArrayList<>();
        entries.forEach((kind, own) -> {
            own.sort(Comparator.comparingLong(Entry::attempts));
            Set<Flaw> found = EnumSet.noneOf(Flaw.class);
            TreeMap<Long, Double> points = new TreeMap<>(Map.of(1L, 0.0));
            for (Entry entry : own) {
                if (entry.isFound() && found.add(entry.flaw())) {
                    points.put(entry.attempts(), (double) found.size());
                }
            }
            series.add(CampaignReport.staircase(
                    kind.word(), points, own.isEmpty() ? 1 : own.getLast().attempts()));
            campaign.report.fact(
                    kind.word(),
                    "found " + found.size() + " of "
                            + own.stream().map(Entry::flaw).distinct().count() + " flaws");
        });
        Chart chart = new Chart.Lines(
                "flaws-found",
                "Flaws found by attempt",
                "A flaw is found when a plan wins on full nodes with it and loses without it.",
                Chart.Axis.logarithmic("attempts for each flaw", ""),
                Chart.Axis.linear("flaws found", ""),
                series,
                true);
        return campaign.finish(
                campaign.report.wonWorlds("campaign") + " beat the unchanged rules.",
                series.isEmpty() ? List.of() : List.of(chart));
    }
}
