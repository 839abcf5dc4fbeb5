package io.omerta.scenarios.load;

import io.omerta.scenarios.load.schema.AgentsSchema;
import io.omerta.scenarios.load.schema.AttackSchema;
import io.omerta.scenarios.load.schema.ComparisonSchema;
import io.omerta.scenarios.load.schema.ExpectationSchema;
import io.omerta.scenarios.load.schema.FigureSchema;
import io.omerta.scenarios.load.schema.RecoverySchema;
import io.omerta.scenarios.load.schema.ReplicationsSchema;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Comparison;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.PublishedFigure;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.Scenario.ReportOptions;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.trader.SteeredGroups;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.network.fault.RecordedChurn;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.AnySchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ObjectSchema.Alternative;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import io.omerta.sim.study.ChartKinds;
import io.omerta.sim.study.ChartRecipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares scenario files. */
public final class ScenarioSchema {
    static final String NAME_KEY = "name";
    public static final String NAME_PATTERN = "[a-z0-9-]{1,100}";

    /** A variant as declared, to be applied to the scenario that declares it. */
    record VariantDraft(String name, Span span, YamlNode.Mapping changes) {}

    private static final Key<QueueKind> QUEUE = Key.withDefault(
            "queue",
            ChoiceSchema.of(QueueKind.class),
            "wheel",
            "Event list: a four-way heap or a bucket wheel. It changes speed, never results.");
    private static final TextSchema VARIANT_NAME_TEXT =
            new TextSchema("a name of lower-case letters, digits and '-'", NAME_PATTERN, "fanout-4", null);
    private static final Key<String> VARIANT_NAME =
            Key.required("name", VARIANT_NAME_TEXT, "Name, unique among the variants.");
    private static final Key<YamlNode.Mapping> SET = Key.withDefault(
            "set",
            new AnySchema(),
            "{}",
            "Dotted keys with their new values, such as workload.fanout: 4 or faults[0].at: 5 s. A new"
                    + " type or law replaces its whole enclosing object.");
    private static final Key<List<String>> NOTES = Key.withDefault(
            "notes",
            new ListSchema<>("texts", TextSchema.free("text", "Delays are one-way."), 0, 100),
            "[]",
            "Remarks for the reader of the report.");
    private static final Key<List<String>> LEAD = Key.withDefault(
            "lead",
            new ListSchema<>("names", TextSchema.free("name of a metric or chart", "gossip.coverage"), 0, 10),
            "[]",
            "The metrics and charts that lead the report, most important first. By default: those with"
                    + " expectations, and those that differ most.");

    private static final Key<List<ChartRecipe>> CHARTS = Key.withDefault(
            "charts",
            new ListSchema<>("charts", ChartKinds.UNION, 0, 20),
            "[]",
            "Additional charts of metrics. In a sweep they appear in each point's report.");
    private static final Key<String> NAME = Key.optional(
            NAME_KEY,
            new TextSchema("a name of lower-case letters, digits and '-'", NAME_PATTERN, "gossip-fanout", null),
            "the file's name",
            "Identifier of the scenario, and name of its results folder.");
    private static final Key<String> TITLE =
            Key.optional("title", TextSchema.free("text", "Gossip by fanout"), "the name", "A one-line title.");
    private static final Key<String> DESCRIPTION =
            Key.withDefault("description", TextSchema.free("text", "What it shows."), "\"\"", "A longer description.");
    /** Jars and folders with classes whose kinds the scenario can name; see {@link Plugins}. */
    static final Key<List<String>> PLUGINS = Key.optional(
            "plugins",
            new ListSchema<>("paths of jars", TextSchema.free("a path", "my-model.jar"), 0, 100),
            "built-in types only",
            "Jars or Java sources, relative to the scenario, that add workloads, delay distributions, overlays,"
                    + " faults, economic studies or agent policies.");

    private static final Key<Long> SEED = Key.withDefault(
            "seed",
            new IntegerSchema(Long.MIN_VALUE, Long.MAX_VALUE),
            "1",
            "Seed of the experiment; every replication derives its own from it.");
    private static final Key<ReplicationsSchema.Count> REPLICATIONS = Key.withDefault(
            "replications",
            ReplicationsSchema.EITHER,
            "10",
            "Number of independent replications, or the precision at which they end.");
    private static final Key<Double> CONFIDENCE = Key.withDefault(
            "confidence",
            new ProbabilitySchema("a level", new Range(0, false, 1, false)),
            "0.95",
            "Confidence level of intervals over replications.");
    private static final Key<Long> DURATION = Key.optional(
            "duration",
            QuantitySchema.durationAtLeast(1),
            "until no events remain",
            "Virtual time after which a replication stops.");
    private static final Key<Long> WARM_UP = Key.withDefault(
            "warm_up",
            QuantitySchema.durationAtLeast(0),
            "0 s",
            "Virtual time before which observations are excluded from network statistics, and from workloads and studies that support a warm-up. Others give a warning.");
    private static final Key<QueueKind> KERNEL = Key.withDefault(
            "kernel",
            ObjectSchema.of("kernel options", List.of(QUEUE), fields -> fields.get(QUEUE)),
            "{}",
            "Options of the simulation kernel.");
    private static final Key<NetworkModel> NETWORK = Key.optional(
            "network", NetworkSchema.ROOT, "required without an economy", "The nodes and how messages travel.");
    public static final Key<WorkloadSpec> WORKLOAD =
            Key.optional("workload", WorkloadKinds.UNION, "required without an economy", "What the nodes do.");
    public static final Key<EconomicStudy> ECONOMY = Key.optional(
            "economy",
            StudyKinds.UNION,
            "a network scenario",
            "An economic study, in place of a network and workload.");
    private static final List<Key<EconomicStudy>> ECONOMY_KEYS = ScenarioRules.ALL.stream()
            .flatMap(rules -> rules.economyKeys().stream())
            .toList();
    private static final Key<List<Fault>> FAULTS = Key.withDefault(
            "faults", new ListSchema<>("faults", FaultKinds.UNION, 0, 10_000), "[]", "Failures to inject.");
    private static final Key<RecoverySchema.Draft> RECOVERY = Key.optional(
            "then",
            RecoverySchema.SCHEMA,
            "no liveness phase",
            "The liveness phase, for workloads that have one: after the last fault, all work between honest nodes must"
                    + " finish. Other properties apply throughout.");
    public static final Key<AgentsSpec> AGENTS = Key.optional(
            "agents",
            AgentsSchema.ROOT,
            "no agents",
            "Node owners that decide by rules, scripts, utility or a language model.");
    private static final Key<List<Expectation>> EXPECT = Key.withDefault(
            "expect", ExpectationSchema.LIST, "[]", "Expectations that the results are checked against.");
    private static final Key<Attack> ATTACK = Key.optional(
            "attack",
            AttackSchema.ROOT,
            "no attack",
            "The attack that the scenario carries out: whether it took place, and whether it was resisted.");
    private static final Key<List<PublishedFigure>> FIGURES =
            Key.withDefault("figures", FigureSchema.LIST, "[]", "Published figures to compare the results with.");
    private static final Key<ComparisonSchema.Draft> COMPARE = Key.optional(
            "compare",
            ComparisonSchema.DRAFT,
            "no comparison",
            "Paired comparison of variants, replication by replication with the same seeds.");
    private static final Key<List<VariantDraft>> VARIANTS = Key.withDefault(
            "variants",
            new ListSchema<>(
                            "variants",
                            ObjectSchema.of("a variant", List.of(VARIANT_NAME, SET), ScenarioSchema::variant),
                            0,
                            1000)
                    .refine((variants, node, reading) -> {
                        variants.forEach(
                                draft -> reading.names().define(Names.Kind.VARIANT, draft.name(), draft.span()));
                        reading.names().complete(Names.Kind.VARIANT);
                        return variants;
                    }),
            "[]",
            "The scenario with some values changed. If there are any, they are run instead of the scenario itself, with"
                    + " the same seeds.");
    /** Lists that grow with the variants, and depend on nothing that a variant can change. Each variant would read those of all. */
    static final List<String> ABOUT_VARIANTS = List.of(VARIANTS.name(), EXPECT.name(), FIGURES.name());

    private static final Key<String> AS_VARIANT = Key.optional(
            Variant.ALONE_KEY,
            VARIANT_NAME_TEXT,
            "a whole scenario",
            "Marks this scenario as one resolved variant of another, so expectations, figures and"
                    + " controls of other variants are skipped. A run with --variant writes it to scenario.resolved.yaml.");
    static final String SWEEP_KEY = "sweep";

    private static final Key<SweepSchema.Draft> SWEEP = Key.optional(
            SWEEP_KEY,
            SweepSchema.DRAFT,
            "no sweep",
            "The settings at which \"omerta sweep\" runs the scenario, all with the same seeds.");
    static final String SWARM_KEY = "swarm";

    private static final Key<SwarmSchema.Draft> SWARM = Key.optional(
            SWARM_KEY,
            SwarmSchema.SCHEMA,
            "no swarm testing",
            "Swarm testing: the faults, Byzantine nodes and values that each replication draws at random.");
    private static final Key<ReportOptions> REPORT = Key.withDefault(
            "report",
            ObjectSchema.of(
                    "report options",
                    List.of(NOTES, LEAD, CHARTS),
                    fields -> new ReportOptions(fields.get(NOTES), fields.get(LEAD), fields.get(CHARTS))),
            "{}",
            "What goes into the report.");

    public static final ObjectSchema<Fields> ROOT = ObjectSchema.of(
                    "a scenario",
                    withBuiltInKeys(
                            SchemaVersion.KEY,
                            NAME,
                            TITLE,
                            DESCRIPTION,
                            PLUGINS,
                            SEED,
                            REPLICATIONS,
                            CONFIDENCE,
                            DURATION,
                            WARM_UP,
                            KERNEL,
                            NETWORK,
                            WORKLOAD,
                            FAULTS,
                            RECOVERY,
                            AGENTS,
                            ECONOMY,
                            EXPECT,
                            ATTACK,
                            FIGURES,
                            COMPARE,
                            VARIANTS,
                            SWEEP,
                            SWARM,
                            AdversarySchema.KEY,
                            REPORT,
                            AS_VARIANT),
                    fields -> fields)
            .withAlternatives(List.of(
                    new Alternative(List.of(NETWORK, WORKLOAD), List.of(FAULTS, RECOVERY)),
                    new Alternative(List.of(ECONOMY), List.copyOf(ECONOMY_KEYS))))
            .checking(ScenarioSchema::checkTimes)
            .checking(ScenarioSchema::checkRecovery)
            .checking(ScenarioSchema::checkAgents)
            .checking(fields -> ScenarioRules.ALL.forEach(rules -> rules.check(fields)))
            .checking(ScenarioSchema::checkComparison)
            .checking(ScenarioSchema::checkAttack)
            .checking(ScenarioSchema::checkVariants);

    private ScenarioSchema() {}

    private static List<Key<?>> withBuiltInKeys(Key<?>... general) {
        List<Key<?>> keys = new ArrayList<>(List.of(general));
        ScenarioRules.ALL.forEach(rules -> keys.addAll(keys.indexOf(NETWORK), rules.keys()));
        keys.addAll(keys.indexOf(ECONOMY) + 1, ECONOMY_KEYS);
        return keys;
    }

    private static VariantDraft variant(Fields fields) {
        return new VariantDraft(fields.get(VARIANT_NAME), fields.span(VARIANT_NAME), fields.get(SET));
    }

    private static void checkVariants(Fields fields) {
        List<VariantDraft> variants = fields.find(VARIANTS);
        if (fields.find(AS_VARIANT) != null && variants != null && !variants.isEmpty()) {
            fields.problem(AS_VARIANT, "one variant cannot have variants", "remove one of the two");
        }
    }

    private static void checkComparison(Fields fields) {
        List<VariantDraft> variants = fields.find(VARIANTS);
        if (fields.find(COMPARE) != null && variants != null && variants.size() < 2) {
            fields.problem(COMPARE, "\"compare\" needs at least two variants", "add variants, or remove it");
        }
    }

    private static void checkAttack(Fields fields) {
        Attack attack = fields.find(ATTACK);
        List<VariantDraft> variants = fields.find(VARIANTS);
        if (attack == null || variants == null || variants.isEmpty()) {
            return;
        }
        if (variants.stream().allMatch(variant -> attack.control(variant.name()) != null)) {
            fields.problem(
                    ATTACK,
                    "every variant is a control of the attack, and none has all defences on",
                    "add \"{name: defended}\" to the variants");
        }
    }

    private static void checkTimes(Fields fields) {
        WorkloadSpec workload = fields.find(WORKLOAD);
        if (workload != null && workload.isEndless() && !fields.isGiven(DURATION)) {
            fields.problem(
                    WORKLOAD,
                    "this workload never ends by itself, and the scenario has no duration",
                    "add \"duration: 10 min\" to the scenario, for example");
        } else if (workload != null && workload.endsInSilence() && !fields.isGiven(DURATION)) {
            List<Fault> faults = Objects.requireNonNullElse(fields.find(FAULTS), List.of());
            for (int i = 0; i < faults.size(); i++) {
                if (faults.get(i).neverRests()) {
                    fields.problem(
                            FAULTS,
                            "faults[" + i + "] never ends, and this workload runs until no events remain",
                            "give the fault or the scenario a duration");
                }
            }
        }
        Long duration = fields.find(DURATION);
        for (Fault fault : Objects.requireNonNullElse(fields.find(FAULTS), List.<Fault>of())) {
            if (fault instanceof RecordedChurn churn) {
                churn.checkWithin(duration == null ? Long.MAX_VALUE : duration, fields.span(FAULTS), fields.reading());
            }
        }
        Long warmUp = fields.find(WARM_UP);
        if (duration != null && warmUp != null && warmUp >= duration) {
            fields.problem(WARM_UP, "warm_up must be shorter than duration", "");
        }
    }

    private static void checkRecovery(Fields fields) {
        RecoverySchema.Draft recovery = fields.isGiven(RECOVERY) ? fields.find(RECOVERY) : null;
        WorkloadSpec workload = fields.find(WORKLOAD);
        List<Fault> faults = fields.find(FAULTS);
        if (recovery == null || workload == null || faults == null) {
            return;
        }
        if (!workload.hasRecoveryPhase()) {
            fields.problem(
                    RECOVERY,
                    "the workload \"" + workload.type() + "\" has no liveness phase",
                    "remove it; to test recovery, end all faults early with adversary.heal_by");
            return;
        }
        if (faults.stream().anyMatch(fault -> fault.healedAt() == Fault.FOREVER)) {
            fields.problem(RECOVERY, "a fault never ends, so the liveness phase cannot start", "give it a duration");
            return;
        }
        Long duration = fields.find(DURATION);
        if (duration != null && recovery.after(faults).healedNanos() >= duration) {
            fields.problem(RECOVERY, "the run ends before the liveness phase", "increase the duration");
        }
    }

    private static void checkAgents(Fields fields) {
        AgentsSpec agents = fields.find(AGENTS);
        if (fields.isGiven(ECONOMY) && agents != null && !agents.isEmpty()) {
            fields.problem(
                    AGENTS,
                    "agents own nodes that run sessions, and an economy has none",
                    "remove agents.members; an economy can have agents.search");
        }
        EconomicStudy study = fields.find(ECONOMY);
        if (study != null && agents != null) {
            AgentsSpec asking = SteeredGroups.agents(new Subject.Economy(study, agents));
            if (!asking.isEmpty() && AgentsSchema.lacksCassette(asking.conversations())) {
                fields.problem(
                        AGENTS,
                        "traders that use a language model have no cassette",
                        "add \"conversations: {cassette: FILE.jsonl}\", and record it with mode: record");
            }
        }
    }

    static List<VariantDraft> variants(Fields fields) {
        return fields.get(VARIANTS);
    }

    static SweepSchema.@Nullable Draft sweep(Fields fields) {
        return fields.find(SWEEP);
    }

    static SwarmSchema.@Nullable Draft swarm(Fields fields) {
        return fields.find(SWARM);
    }

    /** Whether something pairs the replications of variants. */
    static boolean compares(Fields fields) {
        return fields.find(COMPARE) != null || fields.get(FIGURES).stream().anyMatch(figure -> figure.less() != null);
    }

    static long seed(Fields fields) {
        return fields.get(SEED);
    }

    /**
     * Makes the scenario.
     *
     * @param name of the variant that it is, which leaves out what is said of others; null for the whole scenario
     * @param variants its own variants
     * @param folder in which its files are found
     */
    static Scenario assemble(
            Fields fields,
            @Nullable String name,
            List<Variant> variants,
            @Nullable Sweep sweep,
            String resolvedYaml,
            ScenarioFolder folder,
            List<InputFile> inputs) {
        String variant = fields.isGiven(AS_VARIANT) ? fields.find(AS_VARIANT) : name;
        String title = fields.find(TITLE);
        SwarmSchema.Draft swarm = fields.find(SWARM);
        // A point of a sweep has a name too, but no other is spoken of in its text.
        String loadable = name == null || variants(fields).isEmpty() ? resolvedYaml : Variant.named(resolvedYaml, name);
        return new Scenario(
                fields.get(NAME),
                title == null ? fields.get(NAME) : title,
                fields.get(DESCRIPTION),
                fields.get(SEED),
                fields.get(REPLICATIONS).most(),
                fields.get(REPLICATIONS).precision(),
                fields.get(CONFIDENCE),
                fields.find(DURATION),
                fields.get(WARM_UP),
                fields.get(KERNEL),
                subject(fields),
                fields.get(EXPECT).stream()
                        .filter(expectation -> concerns(expectation.variant(), variant))
                        .toList(),
                attack(fields, variant),
                fields.get(FIGURES).stream()
                        .filter(figure -> figure.concerns(variant))
                        .toList(),
                variants.isEmpty() ? null : comparison(fields, variants),
                variants,
                sweep,
                swarm == null ? null : swarm.of(loadable, folder),
                fields.get(REPORT),
                resolvedYaml,
                inputs,
                folder,
                fields.reading().notes());
    }

    private static @Nullable Attack attack(Fields fields, @Nullable String variant) {
        Attack attack = fields.find(ATTACK);
        return attack == null || variant == null ? attack : attack.in(variant);
    }

    private static boolean concerns(@Nullable String subject, @Nullable String variant) {
        return subject == null || variant == null || subject.equals(variant);
    }

    private static @Nullable Comparison comparison(Fields fields, List<Variant> variants) {
        ComparisonSchema.Draft draft = fields.find(COMPARE);
        if (draft == null) {
            return null;
        }
        String baseline = draft.baseline();
        return new Comparison(baseline == null ? variants.get(0).name() : baseline, draft.metrics());
    }

    /** With what other keys add to it; null if there is none, or it has a problem. */
    public static @Nullable EconomicStudy study(Fields fields) {
        return fields.find(ECONOMY_KEYS.reversed().stream()
                .filter(fields::isGiven)
                .findFirst()
                .orElse(ECONOMY));
    }

    private static Subject subject(Fields fields) {
        EconomicStudy study = study(fields);
        AgentsSpec agents = fields.find(AGENTS);
        RecoverySchema.Draft recovery = fields.find(RECOVERY);
        return study == null
                ? new Subject.Mesh(
                        fields.get(NETWORK),
                        fields.get(WORKLOAD),
                        fields.get(FAULTS),
                        recovery == null ? null : recovery.after(fields.get(FAULTS)),
                        agents == null ? AgentsSpec.NONE : agents)
                : new Subject.Economy(study, agents == null ? AgentsSpec.NONE : agents);
    }
}
