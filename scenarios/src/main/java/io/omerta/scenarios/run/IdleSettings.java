package io.omerta.scenarios.run;

import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Knowledge;
import io.omerta.sim.network.workload.SessionsSpec.Metered;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * What a scenario sets and its run cannot use, mostly because it is of the other version of the protocol. Variants that compare
 * versions share such keys, so they are not refused; but what holds in the run says nothing of them.
 */
public final class IdleSettings {
    /** More variants are counted, not named. */
    private static final int NAMES_MAX = 3;

    private record Part(String key, Function<Metered, Object> value) {}

    /** The keys of {@code metered} that mean nothing in version 1. */
    private static final List<Part> OF_VERSION_2 = List.of(
            new Part("dealt", Metered::dealtMicros),
            new Part("strangers", Metered::strangers),
            new Part("laptops", Metered::laptops),
            new Part("companions", Metered::companions),
            new Part("away", metered -> metered.absence() != null),
            new Part("from", Metered::fromNanos),
            new Part("without", Metered::without));

    private IdleSettings() {}

    /** A warning for each. */
    public static List<String> of(Scenario scenario) {
        return of(scenario.variants().isEmpty() ? List.of(new Variant("", Map.of(), scenario)) : scenario.variants());
    }

    /** A warning for each, once for all variants that have it. */
    public static List<String> of(List<Variant> variants) {
        Map<String, List<String>> where = new LinkedHashMap<>();
        for (Variant variant : variants) {
            for (String setting : in(variant.scenario())) {
                where.computeIfAbsent(setting, any -> new ArrayList<>()).add(variant.name());
            }
        }
        List<String> warnings = new ArrayList<>();
        where.forEach((setting, names) ->
                warnings.add(IdleFaults.WARNING + (names.size() == variants.size() ? "" : among(names)) + setting));
        return warnings;
    }

    private static String among(List<String> variants) {
        return "in " + (variants.size() > NAMES_MAX ? variants.size() + " variants" : String.join(", ", variants))
                + ", ";
    }

    private static List<String> in(Scenario scenario) {
        List<String> idle = new ArrayList<>();
        if (scenario.warmUpNanos() > 0) {
            addWarmUp(UnmeasuredMetric.model(scenario).model(), idle);
        }
        if (scenario.subject() instanceof Subject.Mesh mesh
                && mesh.workload() instanceof PaymentsSpec
                && !mesh.faults().isEmpty()) {
            idle.add(
                    "faults have no effect: payments do not go over the network, but by workload.news and workload.dozing");
        }
        if (scenario.subject() instanceof Subject.Mesh mesh && mesh.workload() instanceof SessionsSpec spec) {
            for (String name : spec.protocol().unusedParameters()) {
                idle.add(sentence("parameters." + name, "only " + otherVersion(spec) + " has it"));
            }
            addChanges("changes", spec.protocol(), spec, idle);
            for (int i = 0; i < spec.faulty().size(); i++) {
                addFaulty("faulty[" + i + "]", spec.faulty().get(i), spec, idle);
            }
            addKnowledge(spec, idle);
            if (spec.isMetered() && spec.reach() == SessionsSpec.Reach.ATTESTATION) {
                idle.add(sentence("until attestation", "peers of version 2 pay for what they have used"));
            }
            if (!spec.isMetered() && spec.metered().job() != null) {
                idle.add("no task of workload.metered.job gets done: it needs " + otherVersion(spec));
            }
            for (Part part : OF_VERSION_2) {
                if (!spec.isMetered()
                        && !Objects.equals(part.value.apply(spec.metered()), part.value.apply(Metered.USUAL))) {
                    idle.add(sentence("metered." + part.key, "only " + otherVersion(spec) + " has it"));
                }
            }
        }
        return idle;
    }

    private static void addWarmUp(ReplicationModel model, List<String> idle) {
        if (model instanceof MeshModel mesh && !heedsWarmUp(mesh.workload())) {
            idle.add("warm_up holds only for the metrics of the network: this workload counts from the beginning");
        } else if (!heedsWarmUp(model)) {
            idle.add("warm_up has no effect: this study counts from the beginning");
        }
    }

    /** By its class, so that it is true of the models of plug-ins too. */
    private static boolean heedsWarmUp(ReplicationModel model) {
        try {
            return model.getClass().getMethod("warmUpEnded").getDeclaringClass() != ReplicationModel.class;
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void addChanges(String key, SessionProtocol protocol, SessionsSpec spec, List<String> idle) {
        List<ShippedTransactions> run = new ArrayList<>(ShippedTransactions.ofVersion(protocol.version()));
        if (hasVersion1(spec)) {
            run.addAll(ShippedTransactions.ofVersion(1));
        }
        for (String file : protocol.changes().filesOutside(run)) {
            idle.add(sentence(key + " of " + file, "only " + otherVersion(spec) + " runs that file"));
        }
    }

    private static void addFaulty(String key, SessionsSpec.Faulty faulty, SessionsSpec spec, List<String> idle) {
        Behaviour behaviour = faulty.behaviour();
        String lack =
                switch (behaviour.needs()) {
                    case NOTHING -> "";
                    case VERSION_1 -> hasVersion1(spec) ? "" : otherVersion(spec);
                    case VERSION_2 -> spec.isMetered() ? "" : otherVersion(spec);
                    case WHOLE_PEERS -> spec.isOfWholePeers() ? "" : "whole peers (\"knowledge: gossip\")";
                };
        if (!lack.isEmpty()) {
            idle.add(sentence(
                    key + ".behaviour "
                            + behaviour.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    "it needs " + lack));
        }
        if (faulty.protocol() != null) {
            addChanges(key + ".changes", faulty.protocol(), spec, idle);
        }
    }

    private static void addKnowledge(SessionsSpec spec, List<String> idle) {
        if (spec.isMetered() && spec.knowledge() == Knowledge.OWN) {
            idle.add(sentence("knowledge own", "peers of version 2 always gossip"));
        }
        if (spec.eclipse() != null && !spec.isMetered() && spec.knowledge() != Knowledge.GOSSIP) {
            idle.add(sentence("eclipse", "nodes have neighbours only with \"knowledge: gossip\""));
        }
    }

    private static boolean hasVersion1(SessionsSpec spec) {
        return !spec.isMetered() || spec.metered().fromNanos() > 0;
    }

    private static String otherVersion(SessionsSpec spec) {
        int other = spec.isMetered() ? 1 : 2;
        return "version " + other + " of the protocol (\"version: " + other + "\")";
    }

    private static String sentence(String key, String reason) {
        return "workload." + key + " has no effect: " + reason;
    }
}
