package io.omerta.cli.hunt;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.campaign.Benchmark;
import io.omerta.scenarios.campaign.Campaign;
import io.omerta.scenarios.campaign.CampaignModel;
import io.omerta.scenarios.campaign.CampaignSettings;
import io.omerta.scenarios.campaign.ChallengeTarget;
import io.omerta.scenarios.campaign.EconomyTarget;
import io.omerta.scenarios.campaign.PlanTarget;
import io.omerta.scenarios.campaign.Reported;
import io.omerta.scenarios.campaign.ScenarioTarget;
import io.omerta.scenarios.campaign.WorldSeries;
import io.omerta.scenarios.hunt.DeclaredWorlds;
import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.hunt.SavedAttack;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs an attack campaign, or the benchmark of planted flaws. */
@Command(
        name = "redteam",
        description =
                "Let an attacker try plans against simulated nodes. The attacker is a search or a language model, the target a network scenario, an economy or a challenge. A win is minimised and saved as a scenario.",
        sortOptions = false,
        footer = {
            "omerta redteam",
            "omerta redteam scenarios/commit/hasty.yaml",
            "omerta redteam v3-partition --flaw testimony",
            "omerta redteam --benchmark --attempts 500"
        })
public final class RedteamCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "TARGET",
            description =
                    "A scenario file, a challenge file or a built-in challenge; without one, the built-in ones are listed.")
    private @Nullable String challenge;

    @Option(
            names = "--attacker",
            paramLabel = "KIND",
            split = ",",
            description = "random, search, llm or llm-search (default: search; random and search for a benchmark).")
    private List<String> attackers = new ArrayList<>();

    @Option(
            names = "--flaw",
            paramLabel = "NAME",
            split = ",",
            description = "Remove this defence from the honest nodes (default: unchanged rules).")
    private List<String> flaws = new ArrayList<>();

    @Option(
            names = "--attempts",
            paramLabel = "N",
            converter = RunCount.class,
            description = "Plans to try in a campaign (default: 2000, or no limit with --budget).")
    private @Nullable Long attempts;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "CPU time for the attempts of a campaign, such as 60s (default: no limit).")
    private @Nullable Duration time;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the attacker (default: 1).")
    private long seed = 1;

    @Option(
            names = "--worlds",
            paramLabel = "N",
            converter = RunCount.class,
            description =
                    "Attack up to N worlds drawn from the seed; a scenario's come from adversary.vary and swarm. --attempts is per world.")
    private @Nullable Long worlds;

    @Option(
            names = "--protocol-version",
            paramLabel = "N",
            description = "The protocol of the built-in challenges; 3 is the only one.")
    private @Nullable Integer protocolVersion;

    @Mixin
    private TargetOptions targetOptions = new TargetOptions();

    @Mixin
    private ModelOptions modelOptions = new ModelOptions();

    @Option(
            names = "--replay",
            description = "Use only the cassette, and run stored attempts again. Exits with status 4 if they differ.")
    private boolean replays;

    @Option(
            names = "--benchmark",
            description = "Run a campaign for each attacker and planted flaw, and for the unchanged rules.")
    private boolean benchmark;

    @Option(names = "--describe", description = "Print the rules and moves, as an attacker reads them.")
    private boolean describes;

    @Option(names = "--plan", paramLabel = "FILE", description = "Try your own plan, a JSON list of moves.")
    private @Nullable Path plan;

    @Option(names = "--plan-schema", description = "Print the JSON Schema of a plan.")
    private boolean printsSchema;

    @Option(names = "--repair", description = "Make that plan legal instead of refusing it, and list the changes.")
    private boolean repairs;

    @Option(
            names = "--prompt-version",
            paramLabel = "N",
            description =
                    "Refuse a cassette of another version than the present one, " + CommonDialect.PROMPT_VERSION + ".")
    private @Nullable Integer promptVersion;

    @Option(names = "--notes", paramLabel = "TEXT", description = "Notes on that plan, for the report.")
    private String notes = "";

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Also write the regression to this new file, with paths relative to it.")
    private @Nullable Path saved;

    @Option(names = "--out", paramLabel = "DIR", description = "Folder for results (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("out");

    public RedteamCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        refuseConflicts();
        Optional<Scenario> scenario = targetOptions.scenario(challenge, terminal.err()::println);
        if (scenario.isPresent() && (benchmark || !flaws.isEmpty())) {
            throw new InvalidInputException("--flaw and --benchmark need a challenge; change a scenario with --set");
        }
        if (scenario.isPresent() && (describes || printsSchema)) {
            terminal.out()
                    .println(described(
                            target(scenario.get(), new CancellationToken()).language()));
            return CliExit.HELD.code();
        }
        if (describes || printsSchema) {
            sources().forEach(source -> terminal.out().println(described(new ChallengeLanguage(source.challenge()))));
            return CliExit.HELD.code();
        }
        if (challenge == null && !benchmark && worlds == null) {
            sources().stream()
                    .map(source -> source.challenge())
                    .forEach(each -> terminal.out().println(listed(each)));
            return CliExit.HELD.code();
        }
        List<String> usual = benchmark ? List.of("random", "search") : List.of("search");
        List<AttackerKind> kinds = chosen("attacker", attackers.isEmpty() ? usual : attackers, AttackerKind.class);
        try (Interruption interruption = new Interruption(terminal)) {
            Reported reported;
            try (ProgressLine progress = new ProgressLine(terminal)) {
                CampaignSettings settings = settings(kinds, interruption.token(), progress);
                reported = scenario.isPresent()
                        ? run(scenario.get(), kinds.get(0), settings, progress)
                        : run(sources(), kinds, settings, progress);
            }
            terminal.out().println(reported.text());
            if (!interruption.token().isCancelled()) {
                save(reported, scenario.isPresent() && !EconomyTarget.suits(scenario.get()));
            }
            return (interruption.token().isCancelled()
                            ? CliExit.INTERRUPTED
                            : CliExit.of(reported.result().outcome()))
                    .code();
        } catch (CancellationException beforeAnyAttempt) {
            return CliExit.INTERRUPTED.code();
        } catch (Campaign.Diverged difference) {
            terminal.err().println(String.valueOf(difference.getMessage()));
            return CliExit.INTERNAL_ERROR.code();
        } catch (TextFile.Unreadable e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot write into " + out + ": " + FileTrouble.reason(e)
                            + "; choose another folder with --out DIR",
                    e);
        }
    }

    private String described(PlanLanguage language) {
        return printsSchema ? language.planSchema().toString() : language.briefing();
    }

    private List<ChallengeLoader.Loaded> sources() {
        return (challenge == null ? ChallengeLoader.shippedNames() : List.of(challenge))
                .stream().map(ChallengeLoader::load).toList();
    }

    private void save(Reported reported, boolean needsControl) {
        if (saved != null && reported.result().outcome() == Outcome.VIOLATED) {
            try {
                Path regression = reported.folder().resolve(Campaign.REGRESSION);
                if (needsControl) {
                    terminal.out().println("control     " + SavedAttack.write(regression, saved));
                } else {
                    FoundScenario.copy(regression, saved);
                }
            } catch (IOException e) {
                throw InvalidInputException.ofFile("cannot write " + saved, e);
            }
            terminal.out().println("saved       " + saved);
        }
    }

    private void refuseConflicts() {
        if (saved != null && Files.exists(saved)) {
            throw new InvalidInputException("--save: " + saved + " exists; name a new file");
        }
        if (protocolVersion != null && protocolVersion != 3) {
            throw new InvalidInputException("--protocol-version must be 3, the only protocol; this is "
                    + protocolVersion + ". Leave it out; \"omerta redteam\" lists the challenges");
        }
        if (promptVersion != null && promptVersion != CommonDialect.PROMPT_VERSION) {
            throw new InvalidInputException("--prompt-version must be " + CommonDialect.PROMPT_VERSION + "; this is "
                    + promptVersion + ". Leave it out, and record again into a new --cassette if yours is refused");
        }
        if (worlds != null && (benchmark || describes || printsSchema || plan != null)) {
            throw new InvalidInputException(
                    "--worlds runs an attacker in many worlds; leave out --plan, --describe and --benchmark");
        }
        if (benchmark && (saved != null || !targetOptions.protocols().isEmpty())) {
            throw new InvalidInputException("--save and --protocol need one campaign; leave out --benchmark");
        }
        if (challenge == null
                && !benchmark
                && worlds == null
                && spec.commandLine().getParseResult().matchedOptions().size() > (protocolVersion == null ? 0 : 1)) {
            throw new InvalidInputException(
                    "name a challenge file, a scenario or one of " + String.join(", ", ChallengeLoader.shippedNames()));
        }
        if (plan != null && (benchmark || !attackers.isEmpty())) {
            throw new InvalidInputException("--plan replaces the attacker; leave out --attacker and --benchmark");
        }
        if (repairs && plan == null) {
            throw new InvalidInputException("--repair changes your own plan; add --plan FILE");
        }
        if (attackers.size() > 1 && !benchmark) {
            throw new InvalidInputException("a campaign has one attacker; add --benchmark to compare several");
        }
    }

    private Reported run(
            List<ChallengeLoader.Loaded> sources,
            List<AttackerKind> kinds,
            CampaignSettings settings,
            ProgressLine progress)
            throws IOException, TextFile.Unreadable {
        List<Flaw> planted = chosen("flaw", flaws, Flaw.class);
        if (benchmark) {
            if (!sources.stream()
                    .flatMap(source -> source.challenge().flaws().stream())
                    .toList()
                    .containsAll(planted)) {
                throw new InvalidInputException(
                        "a benchmark runs only the flaws that its challenges list; leave out --benchmark to plant another");
            }
            return Benchmark.run(sources, planted, kinds, settings, progress::println);
        }
        if (worlds != null) {
            if (!targetOptions.protocols().isEmpty()) {
                throw new InvalidInputException("with a challenge, --protocol needs one campaign; leave out --worlds");
            }
            return WorldSeries.ofChallenges(sources, planted, kinds.get(0), worlds, settings, progress::println);
        }
        ChallengeTarget target = ChallengeTarget.of(sources.get(0), planted).withProtocols(targetOptions.protocols());
        return plan == null
                ? Campaign.run(target.metIn(settings), kinds.get(0), settings)
                : submit(target.timed(), plan, settings);
    }

    private static PlanTarget target(Scenario scenario, CancellationToken token) {
        return EconomyTarget.suits(scenario) ? EconomyTarget.of(scenario, token) : ScenarioTarget.of(scenario, token);
    }

    private Reported run(Scenario scenario, AttackerKind kind, CampaignSettings settings, ProgressLine progress)
            throws IOException, TextFile.Unreadable {
        boolean isEconomy = EconomyTarget.suits(scenario);
        if (isEconomy && worlds != null) {
            throw new InvalidInputException(
                    "a campaign attacks one economy; leave out --worlds, and change it with --set");
        }
        boolean declaresWorlds = !isEconomy && DeclaredWorlds.exist(scenario);
        // A plan names the nodes of one world, and each world costs a model's budget.
        if (worlds != null || (declaresWorlds && plan == null && !kind.needsModel())) {
            return WorldSeries.ofScenario(scenario, kind, worlds, settings, progress::println);
        }
        if (declaresWorlds && plan == null) {
            progress.println(
                    "the model attacks the scenario as written; add --worlds N for the settings that it declares");
        }
        PlanTarget target = target(scenario, settings.context().cancellation());
        return plan == null ? Campaign.run(target, kind, settings) : submit(target, plan, settings);
    }

    private Reported submit(PlanTarget target, Path file, CampaignSettings settings)
            throws IOException, TextFile.Unreadable {
        PlanLanguage language = target.language();
        String text = TextFile.read(file, "plan", TextFile.LONGEST_YAML).text();
        Proposal proposal = repairs ? language.repair(text, notes) : language.parse(text, notes);
        return Campaign.submit(
                target, proposal, settings, attempt -> terminal.out().println(language.feedback(attempt) + "\n"));
    }

    private CampaignSettings settings(List<AttackerKind> kinds, CancellationToken token, ProgressLine progress) {
        return settings(
                spec,
                seed,
                Objects.requireNonNullElse(
                        attempts, worlds != null ? WorldSeries.ATTEMPTS : time == null ? 2000 : Long.MAX_VALUE),
                time == null ? Long.MAX_VALUE : time.toNanos(),
                modelOptions.model(kinds.stream().anyMatch(AttackerKind::needsModel), promptVersion != null),
                replays,
                out,
                token,
                progress::update);
    }

    /** Of a command in this process. */
    static CampaignSettings settings(
            CommandSpec spec,
            long seed,
            long attempts,
            long cpuNanos,
            @Nullable CampaignModel model,
            boolean replays,
            Path out,
            CancellationToken token,
            Consumer<Supplier<String>> progress) {
        BuildInfo build = BuildInfo.ofProcess();
        RunCommandLine command =
                new RunCommandLine(spec.root().commandLine().getParseResult().originalArgs(), "", "", List.of());
        RunContext context = CampaignSettings.context(command, build.commit(), build.dirty(), token);
        return new CampaignSettings(
                seed,
                attempts,
                cpuNanos,
                model,
                replays,
                out,
                ProgramIdentity.of(build),
                context,
                ProcessorTime::nanos,
                progress);
    }

    private static String listed(Challenge challenge) {
        return challenge.name() + ": " + challenge.title()
                + (challenge.flaws().isEmpty() ? "" : "\n  flaws: ")
                + challenge.flaws().stream().map(Flaw::word).collect(Collectors.joining(", "));
    }

    private static <E extends Enum<E>> List<E> chosen(String noun, List<String> words, Class<E> type) {
        Map<String, E> options = ChoiceSchema.of(type).options();
        return words.stream()
                .map(word -> Optional.ofNullable(options.get(word))
                        .orElseThrow(() -> new InvalidInputException("unknown " + noun + " \"" + word + "\"; "
                                + RemovedNames.value(noun + "s", word)
                                        .map(RemovedNames.Row::hint)
                                        .orElseGet(() -> NearestMatch.hint(word, options.keySet())))))
                .distinct()
                .sorted()
                .toList();
    }
}
