package io.omerta.sim.network.session;

import io.omerta.protocol.host.MachineFactory;
import io.omerta.protocol.language.tree.TransactionId;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.session.check.FairPay;
import io.omerta.sim.network.session.check.MeteredEnds;
import io.omerta.sim.network.session.check.NoHonestCondemned;
import io.omerta.sim.network.session.check.OfferedPrices;
import io.omerta.sim.network.session.check.Progress;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.check.StepsHold;
import io.omerta.sim.network.session.ledger.LedgerAudit;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** The properties, metrics and charts of protocol v2. */
final class SessionsV2 implements SessionVersion {
    /** A provider that waits until it can rely on a lock begins so late, and is paid soon after the end. */
    private static final long LATEST_NANOS = TimeUnit.HOURS.toNanos(3);

    private final SessionsSpec spec;
    private final SessionPopulation population;
    private final FullNodeFacts facts;
    private final MachineReach reach;
    private final EventKernel kernel;
    private final LedgerAudit audit;
    private final OfferedPrices prices = new OfferedPrices();
    private final MeteringMarks metering;
    private final SessionEndings endings;

    SessionsV2(
            SessionsSpec spec,
            SessionPopulation population,
            FullNodeFacts facts,
            Overlay overlay,
            MachineReach reach,
            EventKernel kernel,
            IntPredicate honest) {
        this.spec = spec;
        this.population = population;
        this.facts = facts;
        this.reach = reach;
        this.kernel = kernel;
        this.audit = facts.audit(overlay);
        this.metering = new MeteringMarks(honest, node -> population.serves(population.peer(node)), prices);
        this.endings = new SessionEndings(honest);
    }

    @Override
    public Progress progress(Recovery recovery) {
        return new Progress(recovery, spec.reach(), spec.metered().lockNanos() + LATEST_NANOS);
    }

    /** Nodes run all v2 transactions, however far sessions go, and those of v1 until v2 begins. */
    @Override
    public List<TransactionSpec> checkedTransactions() {
        return spec.protocol().known().stream()
                .filter(transaction -> spec.runsVersion(
                        TransactionId.version(transaction.model().id())))
                .toList();
    }

    @Override
    public List<SessionCheck> checks(SessionProperties.Common common) {
        List<SessionCheck> all = new ArrayList<>(List.of(
                audit.boundedLosses(),
                new FairPay(facts, prices),
                new NoHonestCondemned(),
                common.accusations(),
                new StepsHold(),
                new MeteredEnds(SessionPopulation.EPOCH_MILLIS),
                common.declared()));
        common.progress().ifPresent(all::add);
        common.takenOnce().ifPresent(all::add);
        all.add(audit.booksConverge());
        return all;
    }

    @Override
    public MachineFactory attach(SessionWatch watch, MachineFactory nodes) {
        watch.listen(metering);
        watch.listen(endings);
        watch.listen(reach);
        return new ScheduledNodes(nodes, population.members(), kernel::now, (node, isOn) -> {
            reach.lid(node, isOn);
            watch.lid(node, isOn);
        });
    }

    @Override
    public void start() {
        audit.schedule();
    }

    @Override
    public void end() {
        audit.readLedgers();
    }

    @Override
    public List<Observation> observations(SessionStarts starts) {
        List<Observation> observations = new ArrayList<>(metering.observations());
        observations.addAll(audit.observations());
        observations.addAll(endings.observations());
        observations.add(starts.skipped());
        return observations;
    }

    @Override
    public List<Panel> panels() {
        return audit.panels();
    }

    @Override
    public List<Highlights.Stretch> marks() {
        return audit.marks();
    }

    @Override
    public List<String> losses() {
        return audit.losses();
    }

    @Override
    public List<Notice> notices() {
        return audit.notices();
    }
}
