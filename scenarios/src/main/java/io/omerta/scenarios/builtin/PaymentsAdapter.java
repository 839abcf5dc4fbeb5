package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.AgentWorkload;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.HeapEstimator;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.scenarios.workload.SettingsCheck;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.search.WorstChoices;
import io.omerta.sim.network.payment.AttackSpec;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.record.Highlights.Stretch;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The workload {@code payments}. */
record PaymentsAdapter(PaymentsSpec spec)
        implements AgentWorkload, Attackable, SettingsCheck, HeapEstimator, Reportable {
    @Override
    public ReplicationModel model(WorkloadContext context, AgentsSpec agents, AgentServices services) {
        return spec.model(context, WorstChoices::of);
    }

    @Override
    public Attacker attacker(Scenario scenario) {
        return new PaymentAttacker(spec);
    }

    @Override
    public Optional<Need> heap(Scenario scenario) {
        return Optional.of(LedgerHeap.of(spec, scenario));
    }

    @Override
    public List<Stretch> stretches() {
        LongSummaryStatistics seconds = spec.attack().moves().stream()
                .mapToLong(AttackSpec.Move::atSeconds)
                .summaryStatistics();
        return seconds.getCount() == 0
                ? List.of()
                : List.of(new Stretch("attack", (double) seconds.getMin(), (double) seconds.getMax()));
    }

    @Override
    public List<Warning> warnings(Scenario scenario) {
        List<Warning> idle = new ArrayList<>();
        if (!scenario.mesh().faults().isEmpty()) {
            idle.add(new Warning(
                    WarningId.FAULT_NOT_INJECTED,
                    "faults have no effect: the payments workload does not use the network; see workload.news"
                            + " and workload.dozing"));
        }
        if (scenario.schemaVersion() == 3) {
            idle.add(
                    new Warning(
                            WarningId.NOT_CHECKED,
                            "protocol v3 was not checked: payments runs protocol v2; use sessions or club, or schema_version 2"));
        }
        addLateMoves(idle);
        addLocksWithoutStamp(idle);
        return idle;
    }

    private void addLateMoves(List<Warning> idle) {
        long late = spec.attack().moves().stream()
                .filter(move -> move.atSeconds() >= spec.auditSeconds())
                .count();
        if (late > 0) {
            idle.add(new Warning(
                    WarningId.NEVER_RAN,
                    late + " of workload.attack.moves " + (late == 1 ? "comes" : "come")
                            + " too late: the ledgers are audited after " + TimeUnit.SECONDS.toDays(spec.auditSeconds())
                            + " d; raise workload.days"));
        }
    }

    /** Who means a lock to be uncovered makes it so by more than a stamp. */
    private void addLocksWithoutStamp(List<Warning> idle) {
        Map<String, Long> most = new LinkedHashMap<>();
        spec.attack().accounts().forEach(account -> most.put(account.name(), account.moneyMicros()));
        List<AttackSpec.Lock> locks = spec.attack().moves().stream()
                .filter(AttackSpec.Lock.class::isInstance)
                .map(AttackSpec.Lock.class::cast)
                .toList();
        locks.forEach(lock -> lock.to().forEach(provider -> most.merge(provider, lock.amountMicros(), Long::sum)));
        List<String> labels = locks.stream()
                .filter(lock -> {
                    long left = most.getOrDefault(lock.by(), 0L) - lock.amountMicros();
                    return left >= 0 && left < spec.stampMicros();
                })
                .map(AttackSpec.Lock::label)
                .toList();
        if (!labels.isEmpty()) {
            idle.add(new Warning(
                    WarningId.CONFLICTING_SETTINGS,
                    "the lock " + labels.get(0) + (labels.size() == 1 ? "" : " and " + (labels.size() - 1) + " more")
                            + " of workload.attack.moves cannot be confirmed in full: nothing is left for the deposit;"
                            + " lock less than the account has, or set workload.stamp to 0 cr"));
        }
    }
}
