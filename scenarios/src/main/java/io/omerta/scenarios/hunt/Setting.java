package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.history.HistoryTable;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.workload.Recovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One scenario that a search attacks, without variants or a swarm. It is loaded once; a run only puts in its seed and its faults.
 *
 * @param scenario what the draft loads as
 */
record Setting(ScenarioDraft draft, Scenario scenario) {

    private static final String TIMEOUT = ScheduleMinimiser.CLIENTS + ".timeout";
    private static final String INTERVAL = ScheduleMinimiser.CLIENTS + ".interval";

    static Optional<Setting> of(ScenarioDraft draft) {
        return Optional.ofNullable(draft.load()).map(scenario -> new Setting(draft, scenario));
    }

    /** The keys in which the settings and clients of a scenario's runs may differ. */
    static List<String> variedKeys(Scenario scenario) {
        List<String> keys = new ArrayList<>();
        if (ClientsSpec.of(scenario.mesh().workload()) != null) {
            keys.addAll(List.of(TIMEOUT, INTERVAL));
        }
        ScenarioDraft draft = ScenarioDraft.of(scenario);
        IntStream.range(0, draft.length("swarm.omit"))
                .forEach(i -> keys.add(String.valueOf(draft.value("swarm.omit[" + i + "]"))));
        for (String list : List.of("swarm.vary", Adversary.KEY + ".vary")) {
            for (int i = 0; i < draft.length(list); i++) {
                keys.add(String.valueOf(draft.value(list + "[" + i + "].key")));
                if (draft.data(list + "[" + i + "].with") instanceof Map<?, ?> companions) {
                    companions.keySet().forEach(key -> keys.add(String.valueOf(key)));
                }
            }
        }
        return keys;
    }

    /**
     * The same with ready-made clients that give up sooner, and with those that also call more often; empty if it has none to change.
     * Clients that wait long for a lost request do nothing during the faults.
     *
     * @param undisturbed tells how long an operation takes
     */
    List<Setting> withEagerClients(Trial undisturbed) {
        ClientsSpec clients = ClientsSpec.of(scenario.mesh().workload());
        // More work could keep correct replicas from agreeing by the final reads.
        if (clients == null
                || clients.operations() != null
                || clients.service().isEventuallyConsistent()
                || !draft.has(TIMEOUT)) {
            return List.of();
        }
        long[] taken = HistoryTable.rows(undisturbed.tables()).stream()
                .filter(row -> row.outcome().equals("ok"))
                .mapToLong(row -> row.endedNanos() - row.calledNanos())
                .sorted()
                .toArray();
        long usual = taken.length == 0 ? clients.timeoutNanos() : taken[taken.length * 3 / 4];
        long timeout = Math.min(
                clients.timeoutNanos(), FaultDraws.rounded(Math.max(clients.untilNanos() / 20.0, 3.0 * usual)));
        ScenarioDraft impatient = draft.with(TIMEOUT, FaultDraws.text(timeout));
        ScenarioDraft busy = draft.has(INTERVAL)
                ? impatient.with(INTERVAL, FaultDraws.text(FaultDraws.rounded(clients.intervalNanos() / 3.0)))
                : impatient;
        return Stream.of(impatient, busy).flatMap(eager -> of(eager).stream()).toList();
    }

    /** With a seed and further faults, as {@link #written} would load. Its text does not know. */
    Scenario with(long seed, List<Fault> added) {
        Subject.Mesh mesh = scenario.mesh();
        List<Fault> faults =
                Stream.concat(mesh.faults().stream(), added.stream()).toList();
        Recovery own = mesh.recovery();
        Recovery recovery = own == null
                ? null
                : new Recovery(
                        own.healedNanos() - Arena.healedAt(mesh.faults()) + Arena.healedAt(faults),
                        own.sessions(),
                        own.intervalNanos());
        return scenario.with(new Subject.Mesh(mesh.network(), mesh.workload(), faults, recovery, mesh.agents()))
                .withSeed(seed);
    }

    ScenarioDraft written(long seed, List<Fault> added) {
        ScenarioDraft seeded = draft.with("seed", Long.toString(seed));
        Stream<String> own = IntStream.range(0, draft.length("faults"))
                .mapToObj(i -> String.valueOf(draft.yaml("faults[" + i + "]")));
        return added.isEmpty()
                ? seeded
                : seeded.with(
                        "faults",
                        Stream.concat(own, added.stream().map(FaultText::of))
                                .toList()
                                .toString());
    }
}
