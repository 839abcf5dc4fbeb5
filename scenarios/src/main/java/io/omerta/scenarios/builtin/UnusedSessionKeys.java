package io.omerta.scenarios.builtin;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.scenarios.load.session.MeteredSchema;
import io.omerta.scenarios.load.session.SessionsSchema;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.wire.Tampering;
import io.omerta.sim.network.workload.BadProviders;
import io.omerta.sim.network.workload.JobSharing;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.NodeGossip;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Knowledge;
import io.omerta.sim.network.workload.SessionsSpec.Metered;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@link UnusedSettings} of sessions: mostly what is of the other version of the protocol. */
final class UnusedSessionKeys {
    private record Part(String key, Function<Metered, Object> value) {}

    /** The keys of {@code metered} that mean nothing in version 1. */
    private static final List<Part> OF_VERSION_2 = List.of(
            new Part("dealt", Metered::dealtMicros),
            new Part("strangers", Metered::strangers),
            new Part("lock_duration", Metered::lockNanos),
            new Part("laptops", Metered::laptops),
            new Part("companions", Metered::companions),
            new Part("away", metered -> metered.absence() != null),
            new Part("from", Metered::fromNanos),
            new Part("grace", Metered::graceDays),
            new Part("gossip", Metered::gossip),
            new Part("founders", metered -> metered.members().founders() != null),
            new Part("listed", metered -> metered.members().listed() != null),
            new Part("joins", metered -> metered.members().joins()),
            new Part("office_hours", metered -> metered.members().officeHours()),
            new Part("with_witnesses", metered -> metered.members().withWitnesses()),
            new Part("required_properties", Metered::requiredProperties),
            new Part("without", Metered::without));

    private UnusedSessionKeys() {}

    /** Adds a warning for each. */
    static void add(Scenario scenario, SessionsSpec spec, List<Warning> idle) {
        for (String name : spec.protocol().unusedParameters()) {
            idle.add(unused("parameters." + name, "only " + otherVersion(spec) + " has it"));
        }
        addChanges("changes", spec.protocol(), spec, idle);
        for (int i = 0; i < spec.faulty().size(); i++) {
            addFaulty("faulty[" + i + "]", spec.faulty().get(i), spec, idle);
            UnusedSettings.addIfNobody(
                    "workload.faulty[" + i + "]", spec.faulty().get(i).nodes(), scenario, idle);
        }
        addKnowledge(spec, idle);
        if (spec.isMetered()) {
            idle.addAll(FixedParameters.warnings(spec.protocol()));
            addMeters(scenario, spec, idle);
            int companions = spec.metered().companions();
            if (companions > 1 && companions != Metered.USUAL.companions()) {
                idle.add(
                        new Warning(
                                WarningId.CONFLICTING_SETTINGS,
                                "with workload.metered.companions " + companions
                                        + " a node needs that many known neighbours to be online; with the default of 3 it needs one"));
            }
        }
        LedgerSpec ledger = spec.ledger();
        if (ledger == null) {
            addLostDisks(scenario.mesh().faults(), idle);
            spec.metered().requiredProperties().stream()
                    .filter(MeteredSchema.PROPERTIES_OF_VERSION_3::contains)
                    .forEach(id -> idle.add(noEffect(
                            WarningId.NOT_CHECKED, "metered.required_properties " + id, "only protocol v3 has it")));
        } else {
            addLedger(scenario, spec, ledger, idle);
        }
        Long duration = scenario.durationNanos();
        for (int i = 0; i < spec.locks().size(); i++) {
            if (duration != null && spec.locks().get(i).atNanos() > duration) {
                idle.add(neverRan("locks[" + i + "]", "the run ends before it"));
            }
        }
        if (spec.isMetered() && spec.reach() == SessionsSpec.Reach.ATTESTATION) {
            idle.add(unused(
                    "until attestation", "in protocol v" + spec.version() + ", consumers pay for what they use"));
        }
        if (!spec.isMetered() && spec.metered().job() != null) {
            idle.add(new Warning(
                    WarningId.NEVER_RAN, "no task of workload.metered.job gets done: it needs " + otherVersion(spec)));
        }
        if (spec.isMetered() && spec.metered().job() != null) {
            addSharing(spec.metered().job(), duration, idle);
        }
        for (Part part : OF_VERSION_2) {
            if (Objects.equals(part.value.apply(spec.metered()), part.value.apply(Metered.USUAL))) {
                continue;
            }
            if (!spec.isMetered()) {
                idle.add(unused("metered." + part.key, "only " + otherVersion(spec) + " has it"));
            } else if (spec.metered().members().founders() != null && part.key.equals("dealt")) {
                idle.add(unused("metered." + part.key, "with founders, nodes start without earlier trades"));
            }
        }
    }

    private static void addSharing(SessionsSpec.Job job, @Nullable Long durationNanos, List<Warning> idle) {
        JobSharing sharing = job.rules().sharing();
        List<JobSharing.Other> others = sharing.others();
        if (sharing.turnNanos() > 0
                && others.stream().allMatch(other -> other.consumer().equals(job.consumer()))) {
            idle.add(unused(
                    "metered.job.turns", "nobody waits for a turn unless \"others\" has another consumer's job"));
        }
        if (sharing.noticeNanos() != JobSharing.NONE.noticeNanos()
                && sharing.lentNanos() == 0
                && !job.badProviders().kinds().contains(BadProviders.Kind.ABUSES_NOTICES)) {
            idle.add(unused(
                    "metered.job.notice", "it applies only to \"taken_back\" and to providers that abuse notices"));
        }
        for (int i = 0; i < others.size(); i++) {
            if (durationNanos != null && others.get(i).atNanos() > durationNanos) {
                idle.add(neverRan("metered.job.others[" + i + "]", "the run ends before it"));
            }
        }
    }

    private static void addLedger(Scenario scenario, SessionsSpec spec, LedgerSpec ledger, List<Warning> idle) {
        if (!ledger.backups().isEmpty() && scenario.mesh().faults().stream().noneMatch(Fault::loseDurableState)) {
            idle.add(unused("ledger.backups", "no crash has \"lose_durable_state: true\""));
        }
        Long duration = scenario.durationNanos();
        for (int i = 0; i < ledger.backups().size(); i++) {
            if (duration != null && ledger.backups().get(i).atNanos() > duration) {
                idle.add(neverRan("ledger.backups[" + i + "]", "the run ends before it"));
            }
        }
        if (spec.signing() == SessionsSpec.Signing.UNVERIFIED
                && spec.wire().ways().contains(Tampering.ALTER)) {
            idle.add(new Warning(
                    WarningId.CONFLICTING_SETTINGS,
                    "with workload.signer unverified, each statement that workload.wire alters is a new one, which protocol v3"
                            + " keeps and spreads, so the run may never end; lower workload.wire.share"));
        }
        addKeysOfCabals(spec, idle);
    }

    /** Protocol v1 draws its cabals and trust scores from chains. In v3 no decision reads a chain. */
    private static void addKeysOfCabals(SessionsSpec spec, List<Warning> idle) {
        String witnesses = "in protocol v3 the member list names the witnesses; set workload.ledger.witnesses";
        String trust = "in protocol v3 trust comes from admission and firm income, not from chains";
        if (!(spec.roles().witnesses() instanceof NodeSelector.All)) {
            idle.add(unused("roles.witnesses", witnesses));
        }
        if (spec.roles().acquaintances() != SessionsSchema.USUAL_ACQUAINTANCES) {
            idle.add(unused("roles.acquaintances", witnesses));
        }
        if (spec.accounts().ageNanos() != SessionsSchema.USUAL_AGE_DAYS * VirtualTime.DAY) {
            idle.add(unused("age", trust));
        }
        for (int i = 0; i < spec.faulty().size(); i++) {
            if (spec.faulty().get(i).inventedSessions() > 0) {
                idle.add(unused("faulty[" + i + "].invented_sessions", trust));
            }
        }
    }

    /** Nobody takes a lock with another number of them, and a run without locks violates nothing. */
    private static void addMeters(Scenario scenario, SessionsSpec spec, List<Warning> idle) {
        SessionsSpec.Absence absence = spec.metered().absence();
        int meters = absence == null ? MoneyLock.CABAL : UnusedSettings.count(absence.meters(), scenario);
        if (meters != MoneyLock.CABAL) {
            idle.add(new Warning(
                    meters == 0 ? WarningId.CONFLICTING_SETTINGS : WarningId.NEVER_RAN,
                    (meters == 0 ? "nobody signs for a consumer that is away" : "no lock can be made")
                            + ": workload.metered.away.meters has " + meters + " nodes, and needs " + MoneyLock.CABAL));
        }
    }

    private static void addChanges(String key, SessionProtocol protocol, SessionsSpec spec, List<Warning> idle) {
        if (spec.version() < 3) {
            protocol.changes()
                    .filesOfVersion(3)
                    .forEach(file -> idle.add(
                            neverRan(key + " of " + file, "only protocol v3 (\"version: 3\") runs that file")));
        }
        if (spec.version() == 3) {
            for (ShippedTransactions old : ShippedTransactions.ofVersion(2)) {
                String file = old.source().name();
                if (!ShippedTransactions.ofVersion(3).contains(old)
                        && protocol.changes().filesOfVersion(2).contains(file)) {
                    String successor = old.id().replace("@2", "@3");
                    idle.add(neverRan(key + " of " + file, "protocol v3 runs " + successor + " in its place"));
                }
            }
        }
        int other = spec.isMetered() ? 1 : 2;
        if (!spec.runsVersion(other)) {
            for (String file : protocol.changes().filesOfVersion(other)) {
                idle.add(neverRan(key + " of " + file, "only " + otherVersion(spec) + " runs that file"));
            }
        }
    }

    private static void addFaulty(String key, SessionsSpec.Faulty faulty, SessionsSpec spec, List<Warning> idle) {
        Behaviour behaviour = faulty.behaviour();
        String lack =
                switch (behaviour.needs()) {
                    case NOTHING -> "";
                    case VERSION_1 -> spec.runsVersion(1) ? "" : otherVersion(spec);
                    case VERSION_2 -> spec.isMetered() ? "" : otherVersion(spec);
                    case WHOLE_PEERS -> spec.isOfWholePeers() ? "" : "full nodes (\"knowledge: gossip\")";
                };
        if (!lack.isEmpty()) {
            idle.add(noEffect(
                    WarningId.NEVER_ACTED, key + ".behaviour " + ChoiceSchema.word(behaviour), "it needs " + lack));
        }
        if (faulty.protocol() != null) {
            addChanges(key + ".changes", faulty.protocol(), spec, idle);
        }
    }

    private static void addKnowledge(SessionsSpec spec, List<Warning> idle) {
        if (spec.isMetered() && spec.knowledge() == Knowledge.OWN) {
            idle.add(unused("knowledge own", "protocol v" + spec.version() + " nodes always gossip"));
        }
        if (spec.version() == 3 && spec.knowledge() == Knowledge.CURRENT) {
            idle.add(unused("knowledge current", "protocol v3 nodes always gossip"));
        }
        if (spec.isMetered() && spec.runsVersion(1) && spec.metered().gossip() == NodeGossip.LIVE) {
            idle.add(unused("metered.gossip live", "a network that starts with protocol v1 uses legacy gossip"));
        }
        if (spec.eclipse() != null && !spec.isMetered() && spec.knowledge() != Knowledge.GOSSIP) {
            idle.add(noEffect(
                    WarningId.NEVER_ACTED, "eclipse", "nodes have neighbours only with \"knowledge: gossip\""));
        }
    }

    private static void addLostDisks(List<Fault> faults, List<Warning> idle) {
        for (int i = 0; i < faults.size(); i++) {
            if (faults.get(i).loseDurableState()) {
                idle.add(new Warning(
                        WarningId.NOT_GUARANTEED,
                        "no property is checked for the nodes of faults[" + i
                                + "] once they have lost their disks: such a node may contradict its earlier signatures, so it"
                                + " does not count as honest"));
            }
        }
    }

    private static String otherVersion(SessionsSpec spec) {
        int other = spec.isMetered() ? 1 : 2;
        return "protocol v" + other + " (\"version: " + other + "\")";
    }

    private static Warning unused(String key, String reason) {
        return Warning.unused("workload." + key, reason);
    }

    /** Of what the scenario is there to test. */
    private static Warning neverRan(String key, String reason) {
        return noEffect(WarningId.NEVER_RAN, key, reason);
    }

    private static Warning noEffect(WarningId id, String key, String reason) {
        return new Warning(id, unused(key, reason).message());
    }
}
