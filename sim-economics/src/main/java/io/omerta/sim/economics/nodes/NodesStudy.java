package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.sim.economics.nodes.api.PolicyMaker;
import io.omerta.sim.economics.nodes.api.PolicyMakerSpec;
import io.omerta.sim.economics.nodes.api.SupplySpec;
import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.Episode;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.shared.FullNodesSpec;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The parameters of {@code economy.type: nodes}; {@link NodesSchema} documents them, and {@link NodeEconomy} runs them. */
record NodesStudy(
        int days,
        Plugged<SupplySpec> supply,
        List<GroupSpec> groups,
        Cloud.Spec cloud,
        CreditExchange.@Nullable Spec exchange,
        List<Shock> shocks,
        List<ListedJob> jobs,
        Costs costs,
        Rules rules,
        int neighbours,
        double sharedOutages,
        @Nullable Long sessionNanos,
        Admissions.Spec admission,
        PolicySchema.@Nullable Spec policy,
        @Nullable FullNodesSpec fullNodes)
        implements EconomicStudy, TradingStudy, Ruled {
    /** A lock lasts at most a day, including {@link Ledger#SLACK_SECONDS}. */
    static final long SESSION_HOURS_MAX = 21;

    /** The default of a node's {@code machines.hours}. */
    private static final long NODE_SESSION_HOURS = 12;

    /** What a served hour costs a member. */
    record Costs(double energyDollars, double capitalDollars) {}

    record Rules(RuleSet protocol, boolean isPrepaid, List<Detail> details) {
        int graceDays() {
            return (int) (protocol.seconds(ProtocolRule.GRACE) / MoneyTerms.DAY);
        }
    }

    /** A job at a given time, between founders by their numbers. */
    record ListedJob(long atNanos, int consumer, @Nullable Long provider, double hours) {}

    boolean hasNodes() {
        return groups.stream().anyMatch(GroupSpec::isNode);
    }

    long sessionSeconds() {
        return sessionNanos != null
                ? sessionNanos / VirtualTime.SECOND
                : (hasNodes() ? NODE_SESSION_HOURS : SESSION_HOURS_MAX) * MoneyTerms.HOUR;
    }

    @Override
    public String type() {
        return "nodes";
    }

    @Override
    public Scope scope() {
        return Scope.ECONOMY;
    }

    /** Full nodes read what they read in a club. */
    @Override
    public boolean reads(ProtocolRule rule) {
        return Ruled.super.reads(rule) || (fullNodes != null && rule.scopes().contains(Scope.CLUB));
    }

    @Override
    public Map<String, Integer> groupSizes() {
        Map<String, Integer> sizes = new LinkedHashMap<>();
        groups.forEach(group -> sizes.put(group.name(), group.finalSize()));
        return sizes;
    }

    @Override
    public EconomicStudy with(FullNodesSpec spec) {
        if (rules.isPrepaid()) {
            throw new IllegalArgumentException("no node pays for a whole session in advance; remove economy.prepaid");
        }
        return new NodesStudy(
                days,
                supply,
                groups,
                cloud,
                exchange,
                shocks,
                jobs,
                costs,
                rules,
                neighbours,
                sharedOutages,
                sessionNanos,
                admission,
                policy,
                spec);
    }

    @Override
    public RuleSet ruleSet() {
        return rules.protocol();
    }

    @Override
    public List<Episode> episodes() {
        List<Episode> episodes = new ArrayList<>();
        shocks.stream()
                .filter(shock -> !shock.label().isEmpty())
                .forEach(shock -> episodes.add(new Episode(shock.label(), shock.day(), shock.until())));
        groups.stream()
                .filter(GroupSpec::isAttacker)
                .mapToInt(group -> group.trader().spec().attackDay())
                .min()
                .ifPresent(day -> episodes.add(Episode.attackFrom(day)));
        if (fullNodes != null) {
            fullNodes.faults().forEach(fault -> episodes.add(episode("fault", fault.at(), fault.healedAt())));
            fullNodes
                    .faulty()
                    .forEach(faulty -> episodes.add(episode("faulty nodes", faulty.atNanos(), faulty.untilNanos())));
        }
        return episodes;
    }

    private static Episode episode(String label, long fromNanos, long untilNanos) {
        int from = (int) (fromNanos / VirtualTime.DAY);
        return new Episode(label, from, Math.max(from + 1, (int) Math.ceilDiv(untilNanos, VirtualTime.DAY)));
    }

    @Override
    public List<String> idleSettings() {
        List<String> idle = new ArrayList<>();
        if (groups.stream().allMatch(group -> group.sells() == null)) {
            idle.add("no group sells, so every job goes to the cloud");
        }
        if (jobs.isEmpty() && groups.stream().allMatch(group -> group.buys() == null)) {
            idle.add("no group buys, so there is no demand to serve");
        }
        for (Shock shock : shocks) {
            if (shock.demand() != 1
                    && groups.stream().filter(shock::concerns).allMatch(group -> group.buys() == null)) {
                idle.add("the demand shock of day " + shock.day() + " has no effect: its group does not buy");
            }
        }
        for (GroupSpec group : groups) {
            group.trader()
                    .spec()
                    .warnings()
                    .forEach(warning -> idle.add("in the group " + group.name() + ", " + warning));
        }
        if (exchange == null && groups.stream().anyMatch(group -> group.dataCentre() != null)) {
            idle.add("without economy.exchange, a data centre gets no dollars for its credits");
        }
        if (policy != null
                && policy.bounds().grantMaxMicros() <= supply.spec().grantMicros()
                && policy.bounds().raisePercent() > 0) {
            idle.add(
                    "the policy cannot raise the grant, which is policy.grant_max or more; raise that, or set policy.raise to 0");
        }
        double admitted = groups.stream()
                .mapToDouble(group -> group.finalSize() * group.admitted())
                .sum();
        idle.addAll(supply.spec().warnings((int) Math.min(admission.most(), Math.round(admitted))));
        return idle;
    }

    @Override
    public Optional<Heap> heap() {
        return Optional.of(ExpectedHeap.of(this));
    }

    @Override
    public ReplicationModel model(EventKernel kernel, RandomStreams streams) {
        return model(kernel, streams, (group, trader) -> trader.team(), (maker, bounds) -> maker.create());
    }

    @Override
    public ReplicationModel model(
            EventKernel kernel,
            RandomStreams streams,
            BiFunction<String, TraderSpec, Team> teams,
            BiFunction<PolicyMakerSpec, MonetaryPolicy, PolicyMaker> makers) {
        return new NodeEconomy(
                this,
                kernel,
                streams,
                teams,
                policy == null ? PolicyMaker.RULE : makers.apply(policy.maker(), policy.bounds()));
    }

    @Override
    public @Nullable PolicyMakerSpec policyMaker() {
        return policy == null ? null : policy.maker();
    }

    @Override
    public Map<String, TraderSpec> traders() {
        Map<String, TraderSpec> traders = new LinkedHashMap<>();
        groups.forEach(group -> traders.put(group.name(), group.trader().spec()));
        return traders;
    }
}
