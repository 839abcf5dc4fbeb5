package io.omerta.scenarios.builtin;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.session.wire.Tampering;
import io.omerta.sim.network.workload.BadProviders;
import io.omerta.sim.network.workload.JobSharing;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Metered;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link UnusedSettings} of sessions. */
final class UnusedSessionKeys {

    private UnusedSessionKeys() {}

    /** Adds a warning for each. */
    static void add(Scenario scenario, SessionsSpec spec, List<Warning> idle) {
        for (int i = 0; i < spec.faulty().size(); i++) {
            UnusedSettings.addIfNobody(
                    "workload.faulty[" + i + "]", spec.faulty().get(i).nodes(), scenario, idle);
        }
        idle.addAll(FixedParameters.warnings(spec.protocol()));
        addMeters(scenario, spec, idle);
        addLedger(scenario, spec, spec.ledger(), idle);
        Long duration = scenario.durationNanos();
        for (int i = 0; i < spec.locks().size(); i++) {
            if (duration != null && spec.locks().get(i).atNanos() > duration) {
                idle.add(neverRan("locks[" + i + "]", "the run ends before it"));
            }
        }
        if (spec.reach() == SessionsSpec.Reach.ATTESTATION) {
            idle.add(unused("until attestation", "consumers pay for what they use"));
        }
        Metered metered = spec.metered();
        if (metered.job() != null) {
            addSharing(metered.job(), duration, idle);
        }
        if (metered.members().founders() != null && metered.dealtMicros() != Metered.USUAL.dealtMicros()) {
            idle.add(unused("metered.dealt", "with founders, nodes start without earlier trades"));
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
                    "with workload.signer unverified, each statement that workload.wire alters is a new one, which the ledger"
                            + " keeps and spreads, so the run may never end; lower workload.wire.share"));
        }
    }

    /** Nobody takes a lock with another number of them, and a run without locks violates nothing. */
    private static void addMeters(Scenario scenario, SessionsSpec spec, List<Warning> idle) {
        SessionsSpec.Absence absence = spec.metered().absence();
        int meters = absence == null ? MoneyLock.CABAL : UnusedSettings.count(absence.meters(), scenario);
        if (meters != MoneyLock.CABAL && meters != 0) {
            idle.add(new Warning(
                    WarningId.NEVER_RAN,
                    "no lock can be made: workload.metered.away.meters has " + meters + " nodes, and needs "
                            + MoneyLock.CABAL));
        }
    }

    private static Warning unused(String key, String reason) {
        return Warning.unused("workload." + key, reason);
    }

    /** Of what the scenario is there to test. */
    private static Warning neverRan(String key, String reason) {
        return new Warning(WarningId.NEVER_RAN, unused(key, reason).message());
    }
}
