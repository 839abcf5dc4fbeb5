package io.omerta.scenarios.builtin;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.scenarios.load.NetworkSchema;
import io.omerta.scenarios.load.ScenarioSchema;
import io.omerta.scenarios.load.session.ProtocolParameters;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.shared.FullNodesSpec;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares the members of an economy that run in full. It is read after {@code economy}, and its value is that study with them. */
final class FullNodesSchema {
    private static final String NAME = "full_nodes";
    private static final Pattern PLACE = Pattern.compile("(.+)-([1-9][0-9]{0,8})");

    private record Terrain(NetworkModel model) implements FullNodesSpec.Terrain {
        @Override
        public Network build(EventKernel kernel, RandomStreams streams) {
            return MeshNetwork.build(model, kernel, streams);
        }
    }

    private static final Key<List<FullNodesSpec.Place>> MEMBERS = Key.required(
            "members",
            new MapSchema<>(null, "members", new IntegerSchema(0, FullNodesSpec.PLACES_MAX))
                    .refine(FullNodesSchema::places),
            "How many members of each group run in full. Their nodes are named GROUP-1, GROUP-2 and so on, and {group: GROUP} selects them."
                    + " The founders get them first, and the group's newest member gets one whose owner has left.");
    private static final Key<NetworkModel> NETWORK = Key.withDefault(
            "network",
            NetworkSchema.OF_SHARED_NODES,
            "{preset: omerta}",
            "How messages travel between the full nodes and the node \"shared\", which holds the ledger of all other members.");
    private static final Key<List<Fault>> FAULTS = Key.withDefault(
            "faults",
            new ListSchema<>("faults", FaultKinds.UNION, 0, 10_000),
            "[]",
            "Failures of the full nodes and their links. Each ends by the economy's last day. Only partitions and the other ends of links"
                    + " select \"shared\".");

    private static final Key<NodeSelector> NODES = Key.required("nodes", SelectorSchema.NODES, "Which full nodes.");
    private static final Key<Behaviour> BEHAVIOUR = Key.required(
            "behaviour", ChoiceSchema.among(ClubSpec.Faulty.BEHAVIOURS), "How they deviate from the protocol.");
    private static final Key<Long> AT =
            Key.withDefault("at", QuantitySchema.durationAtLeast(0), "0 s", "When they restart with that behaviour.");
    private static final Key<Long> DURATION = Key.optional(
            "duration",
            QuantitySchema.durationAtLeast(1),
            "until the last day",
            "After how long they restart without it.");
    private static final Key<NodeSelector> CONFIDANTS = Key.optional(
            "confidants",
            SelectorSchema.NODES,
            "the nodes of odd number, and rentals use the two chains in turn",
            "For a two-headed-consumer: the nodes that are shown its second chain, and are paid on it.");
    private static final Key<List<FullNodesSpec.Faulty>> FAULTY = Key.withDefault(
            "faulty",
            new ListSchema<>(
                    "groups of nodes",
                    ObjectSchema.of(
                            "faulty nodes",
                            List.of(NODES, BEHAVIOUR, AT, DURATION, CONFIDANTS),
                            FullNodesSchema::faulty),
                    0,
                    FullNodesSpec.PLACES_MAX),
            "[]",
            "Full nodes that attack the protocol. Their traders still decide what they rent, without regard to their balances.");

    private static final Key<List<Flaw>> WITHOUT = Key.withDefault(
            "without",
            new ListSchema<>(
                    "defences",
                    ChoiceSchema.among(
                            Stream.of(Flaw.values()).filter(Flaw::isOfLedger).toList()),
                    0,
                    Flaw.values().length),
            "[]",
            "Defences of the ledger that all members lack, for controls.");

    static final Key<EconomicStudy> KEY = Key.optional(
            NAME,
            ObjectSchema.of(
                    "full nodes",
                    List.of(MEMBERS, NETWORK, FAULTS, FAULTY, EconomyPlanSchema.KEY, WITHOUT),
                    FullNodesSchema::bind),
            "all members share one ledger, and exchange no messages",
            "Members of an economy of type nodes that run the real peer, ledger and exchange on a simulated network.");

    private FullNodesSchema() {}

    /** Null if the economy is of another type, or has a problem. */
    private static @Nullable TradingStudy study(Reading reading) {
        return reading.names().shared(TradingStudy.class).orElse(null);
    }

    static void checkEconomy(Fields scenario) {
        EconomicStudy study = scenario.find(ScenarioSchema.ECONOMY);
        if (scenario.isGiven(KEY) && study != null && !(study instanceof TradingStudy)) {
            scenario.problem(
                    KEY,
                    "the economy \"" + study.type() + "\" has no nodes",
                    "remove " + NAME + ", or use economy.type: nodes");
        }
    }

    private static @Nullable List<FullNodesSpec.Place> places(
            Map<String, Long> counts, YamlNode node, Reading reading) {
        TradingStudy study = study(reading);
        if (study == null) {
            return null;
        }
        Map<String, Integer> sizes = study.groupSizes();
        List<FullNodesSpec.Place> places = new ArrayList<>();
        counts.forEach((group, count) -> {
            Integer size = sizes.get(group);
            if (size == null) {
                reading.problem(
                        node.span(),
                        "unknown group \"" + group + "\" in " + reading.label(),
                        NearestMatch.hint(group, sizes.keySet()));
            } else if (count > size) {
                reading.problem(
                        node.span(),
                        reading.label() + "." + group + " is " + count + ", but the group has at most " + size
                                + " members",
                        "give 0 to " + Math.min(size, FullNodesSpec.PLACES_MAX));
            }
            LongStream.rangeClosed(1, count)
                    .forEach(number -> places.add(new FullNodesSpec.Place(group + "-" + number, group)));
        });
        if (places.isEmpty() || places.size() > FullNodesSpec.PLACES_MAX) {
            reading.problem(
                    node.span(),
                    reading.label() + " names " + places.size() + " members",
                    "give 1 to " + FullNodesSpec.PLACES_MAX + " in all; for none, remove " + NAME);
            return null;
        }
        define(places, sizes, node.span(), reading.names());
        return places;
    }

    private static void define(List<FullNodesSpec.Place> places, Map<String, Integer> sizes, Span span, Names names) {
        List<String> ids = Stream.concat(
                        places.stream().map(FullNodesSpec.Place::name), Stream.of(FullNodesSpec.SHARED))
                .toList();
        names.defineNodes(ids, span);
        names.share(NetworkModel.Nodes.class, new NetworkModel.Named(ids));
        groups(places).keySet().forEach(group -> names.define(Names.Kind.GROUP, group, span));
        names.explain(Names.Kind.GROUP, group -> whyShared(group, 1, sizes));
        names.explain(Names.Kind.NODE, id -> {
            Matcher place = PLACE.matcher(id);
            return place.matches()
                    ? whyShared(place.group(1), Integer.parseInt(place.group(2)), sizes)
                    : Optional.empty();
        });
    }

    private static Optional<String> whyShared(String group, int number, Map<String, Integer> sizes) {
        return number > sizes.getOrDefault(group, 0)
                ? Optional.empty()
                : Optional.of("it is on the shared ledger; to run it in full, set " + NAME + ".members." + group
                        + " to " + number + " or more");
    }

    private static Map<String, NodeSelector> groups(List<FullNodesSpec.Place> places) {
        return places.stream()
                .collect(Collectors.groupingBy(
                        FullNodesSpec.Place::group,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(
                                Collectors.mapping(FullNodesSpec.Place::name, Collectors.toList()),
                                NodeSelector.Ids::new)));
    }

    private static FullNodesSpec.@Nullable Faulty faulty(Fields fields) {
        TradingStudy study = study(fields.reading());
        if (study == null) {
            return null;
        }
        long at = fields.get(AT);
        long last = study.days() * VirtualTime.DAY;
        Long duration = fields.find(DURATION);
        if (at >= last || (duration != null && duration > last - at)) {
            fields.problem(
                    at >= last ? AT : DURATION,
                    fields.reading().label() + " is not over by the economy's last day",
                    byLastDay(study));
        }
        if (fields.isGiven(CONFIDANTS) && fields.get(BEHAVIOUR) != Behaviour.TWO_HEADED_CONSUMER) {
            fields.problem(CONFIDANTS, "only a two-headed-consumer has confidants", "remove them");
        }
        refuseShared(fields, NODES, fields.get(NODES), fields.reading().label());
        return new FullNodesSpec.Faulty(
                fields.get(NODES),
                fields.get(BEHAVIOUR),
                at,
                duration == null ? last : at + duration,
                fields.find(CONFIDANTS));
    }

    private static String byLastDay(TradingStudy study) {
        return "let it end by " + study.days() + " d, or raise economy.days";
    }

    private static void refuseShared(Fields fields, Key<?> key, NodeSelector nodes, String label) {
        if (nodes instanceof NodeSelector.Ids(List<String> ids) && ids.contains(FullNodesSpec.SHARED)) {
            fields.problem(
                    key,
                    label + " names \"" + FullNodesSpec.SHARED
                            + "\", which stands for all members on the shared ledger",
                    "run those that are to fail in full, with " + NAME + ".members; a shock can silence the steward");
        }
    }

    private static EconomicStudy bind(Fields fields) {
        TradingStudy study = Objects.requireNonNull(study(fields.reading()));
        List<Fault> faults = fields.get(FAULTS);
        for (int i = 0; i < faults.size(); i++) {
            String label = NAME + ".faults[" + i + "]";
            if (faults.get(i).quietAt() > study.days() * VirtualTime.DAY) {
                fields.problem(FAULTS, label + " is not over by the economy's last day", byLastDay(study));
            }
            refuseShared(fields, FAULTS, faults.get(i).nodes(), label);
        }
        Plan plan = fields.get(EconomyPlanSchema.KEY);
        if (!plan.moves().isEmpty() && plan.moves().getLast().atSeconds() >= (long) study.days() * MoneyTerms.DAY) {
            fields.problem(
                    EconomyPlanSchema.KEY, NAME + ".moves is not over by the economy's last day", byLastDay(study));
        }
        NetworkModel given = fields.get(NETWORK);
        Map<String, NodeSelector> groups = groups(fields.get(MEMBERS));
        groups.putAll(given.groups());
        NetworkModel network = new NetworkModel(
                given.preset(),
                given.nodes(),
                given.contention(),
                given.loss(),
                given.overlay(),
                given.paths(),
                groups,
                given.transport(),
                given.bufferNanos());
        return study.with(new FullNodesSpec(
                fields.get(MEMBERS),
                new Terrain(network),
                faults,
                fields.get(FAULTY),
                plan,
                fields.get(WITHOUT),
                ProtocolParameters.compile(
                        null, ProtocolParameters.given(fields), ShippedTransactions.values().length)));
    }
}
