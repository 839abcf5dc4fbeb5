package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.sim.economics.nodes.api.PolicyMaker;
import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.economics.study.StepLoop;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.shared.FullNodesSpec;
import io.omerta.sim.network.shared.SharedReport;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import io.omerta.sim.study.Reporting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One replication. Each day begins with shocks, arrivals, the money supply, the exchange and traders' decisions; jobs follow as events. */
final class NodeEconomy implements ReplicationModel {
    /** After the last day, sessions end and their payments are confirmed. */
    private static final int CLOSING_DAYS = 4;

    private static final int SPREE_MACHINES = 16;
    private static final double SPREE_HOURS = 4;

    final Ledger ledger;
    final Cloud cloud;
    final Issuance issuance;
    final Population population;
    final Rentals rentals;
    final HonestPrices prices;
    final Admissions admissions;
    final Statements statements = new Statements();
    final Neighbourhood neighbourhood;

    final ComplaintGossip complaints;

    private final NodesStudy study;
    private final EventKernel kernel;
    private final List<Group> groups;
    private final @Nullable CreditExchange exchange;
    private final @Nullable PolicyRun policy;
    private final @Nullable FullMembers full;
    private final boolean hasNodes;
    private final History history;
    private final EconomyReporting reporting;
    private final RandomStream outages;
    private final RandomStream departures;
    private final StepLoop loop;
    private final int jobType;
    private final int listedType;
    private List<Records> records = List.of();
    private boolean isDailyTurn;
    private int sizeMax = 1;
    private boolean finished;

    NodeEconomy(
            NodesStudy study,
            EventKernel kernel,
            RandomStreams streams,
            BiFunction<String, TraderSpec, Team> teams,
            PolicyMaker maker) {
        this.study = study;
        this.kernel = kernel;
        this.groups =
                study.groups().stream().map(group -> new Group(group, teams)).toList();
        FullNodesSpec fullNodes = study.fullNodes();
        this.full = fullNodes == null ? null : new FullMembers(this, fullNodes, study.ruleSet(), kernel, streams);
        this.ledger = new Ledger(
                kernel,
                study.rules(),
                study.supply().spec().grantMicros(),
                streams.stream("economy.witnesses"),
                full == null ? null : full.world);
        this.cloud = new Cloud(study.cloud());
        this.neighbourhood = new Neighbourhood(study.neighbours(), study.rules(), ledger);
        this.issuance = new Issuance(study, ledger, neighbourhood, streams.stream("economy.supply"));
        this.admissions = new Admissions(study.admission(), issuance, ledger, study.policy() != null);
        this.policy = study.policy() == null
                ? null
                : new PolicyRun(study.policy().bounds(), maker, ledger, admissions, issuance);
        this.complaints = new ComplaintGossip(kernel, ledger, neighbourhood, admissions);
        this.prices = new HonestPrices(neighbourhood.members());
        this.hasNodes = study.hasNodes();
        this.population = new Population(study.days(), ledger, neighbourhood, admissions, streams);
        this.rentals =
                new Rentals(study, kernel, ledger, neighbourhood, cloud, issuance, self -> new MemberView(self, this));
        this.exchange = study.exchange() == null
                ? null
                : new CreditExchange(study.exchange(), ledger, rentals, streams.stream("economy.exchange"));
        this.history = new History(groups, study.days());
        this.reporting = new EconomyReporting(study, groups, history, complaints);
        rentals.reportTo(reporting);
        this.outages = streams.stream("economy.outages");
        this.departures = streams.stream("economy.departures");
        this.loop = StepLoop.days(kernel, study.days(), this::day);
        this.jobType = kernel.eventType(
                "economy: job arrives",
                (consumer, source, machines, hours, extraSize, body) ->
                        arrives(consumer, machines, Double.longBitsToDouble(hours), 1 + (int) extraSize));
        this.listedType = kernel.eventType(
                "economy: listed job arrives",
                (target, source, index, b, c, body) -> arrives(study.jobs().get((int) index)));
    }

    @Override
    public void start() {
        loop.start();
        rentals.start();
        if (full != null) {
            full.world.start();
            kernel.scheduleControl(study.days() * VirtualTime.DAY + 2, "all witnesses are back", full::wakeAll);
        }
        for (int i = 0; i < study.jobs().size(); i++) {
            kernel.schedule(study.jobs().get(i).atNanos(), 1, listedType, 0, i, 0, 0, null);
        }
        kernel.scheduleControl(
                (study.days() + study.rules().graceDays() + CLOSING_DAYS) * VirtualTime.DAY, "end", this::end);
    }

    private long day(int day) {
        if (day == 0) {
            issuance.start();
        }
        history.day(day);
        ledger.endDay();
        population.dismissTraders();
        List<Shock> shocks =
                study.shocks().stream().filter(shock -> shock.lastsOn(day)).toList();
        cloud.day(day, shocks.stream().mapToDouble(Shock::cloudPrice).reduce(1, (one, other) -> one * other));
        int stewardsSilent =
                shocks.stream().mapToInt(Shock::stewardsSilent).max().orElse(0);
        issuance.silence(stewardsSilent);
        ledger.silence(
                stewardsSilent > 0,
                shocks.stream().mapToInt(Shock::witnessesSilent).max().orElse(0));
        double commonOutage = outages.nextDouble();
        for (Group group : groups) {
            group.beginDay();
            population.day(group, day);
            strike(group, shocks, day);
            prepare(group, commonOutage);
        }
        neighbourhood.day();
        admissions.day(day);
        if (policy != null) {
            policy.day(day);
        }
        complaints.day();
        if (full != null) {
            full.day(groups);
        }
        issuance.day();
        if (day == 0) {
            reporting.founded();
        }
        prices.changed();
        groups.forEach(this::reckonEnough);
        if (exchange != null) {
            exchange.clear(neighbourhood.members(), cloud.dollars());
        }
        isDailyTurn = true;
        for (Group group : groups) {
            group.spec.trader().run(day, () -> decide(group));
            if (!group.isAttacker) {
                prices.changed();
            }
        }
        isDailyTurn = false;
        rentals.applyOutages();
        ledger.endTurns(day);
        return ledger.digest();
    }

    private void strike(Group group, List<Shock> shocks, int day) {
        DataCentre centre = group.spec.dataCentre();
        double energyDollars = centre == null ? study.costs().energyDollars() : centre.runningDollars();
        group.demandFactor = 1;
        group.spendsAll = false;
        for (Shock shock : shocks) {
            if (shock.concerns(group.spec)) {
                group.demandFactor *= shock.demand();
                group.spendsAll |= shock.spendAll();
                energyDollars *= shock.energyPrice();
                admitOwn(group, shock.stewardAdmitsOn(day));
                if (shock.day() == day) {
                    List<Identity> members =
                            group.people.stream().filter(Identity::isOnline).toList();
                    int[] order = IntStream.range(0, members.size()).toArray();
                    departures.shuffle(order);
                    Arrays.stream(order)
                            .limit(Math.round(shock.leave() * order.length))
                            .forEach(i -> population.leave(members.get(i)));
                }
            }
        }
        group.hourCostDollars = energyDollars + (centre == null ? study.costs().capitalDollars() : 0);
    }

    /** The steward admits identities of its own, which hand their grants to its accomplices in turn and leave the list again. */
    private void admitOwn(Group group, long count) {
        for (long i = 0; i < count && issuance.admits(); i++) {
            List<Identity> accomplices =
                    group.people.stream().filter(Identity::isOnline).toList();
            if (accomplices.isEmpty()) {
                return;
            }
            Identity accomplice = accomplices.get(group.identities.size() % accomplices.size());
            Identity own = population.sybil(accomplice, false);
            admissions.admitAtOnce(own);
            ledger.give(own, accomplice, ledger.spendableMicros(own));
            population.leave(own);
        }
    }

    /** Draws today's outages and jobs. */
    private void prepare(Group group, double commonOutage) {
        GroupSpec.Buys buys = group.spec.buys();
        DataCentre centre = group.spec.dataCentre();
        int members = 0;
        for (Identity person : group.people) {
            members += person.isOnline ? 1 : 0;
            if (centre != null && person.isOnline) {
                centre.ownForADay(person);
            }
            boolean isUp = person.availability >= 1
                    || (person.outages.nextBernoulli(study.sharedOutages())
                                    ? commonOutage
                                    : person.outages.nextDouble())
                            < person.availability;
            person.isAway = !isUp;
            person.isAvailable = isUp && !group.spendsAll;
            double rate = person.jobsPerDay * group.demandFactor;
            while (buys != null && person.untilJob < rate) {
                long second = (long) (person.untilJob / rate * MoneyTerms.DAY);
                long at = kernel.now() + second * VirtualTime.SECOND;
                long machines = (long) (buys.machines().sample(person.jobs) + person.jobs.nextDouble());
                kernel.schedule(
                        at,
                        1,
                        jobType,
                        person.number,
                        machines,
                        Double.doubleToLongBits(buys.hours().sample(person.jobs)),
                        Math.round(buys.size().sample(person.sizes)) - 1,
                        null);
                person.untilJob += person.jobs.nextExponential();
            }
            person.untilJob -= rate;
        }
        group.add(Flow.MEMBER_DAYS, members);
        group.add(Flow.SELLER_DAYS, group.spec.sells() == null ? 0 : members);
    }

    private void reckonEnough(Group group) {
        GroupSpec.Sells sells = group.spec.sells();
        if (sells != null && sells.enoughHours() != null) {
            long median = prices.quantileMicros(0.5);
            double micros = median == 0 ? Double.POSITIVE_INFINITY : sells.enoughHours() * median;
            group.people.forEach(person -> person.enoughMicros = micros);
        }
    }

    private void decide(Group group) {
        group.team.day(new GroupView(group, this));
        for (Identity person : group.people) {
            if (person.isOnline) {
                person.trader.day(new MemberView(person, this));
                if (group.spendsAll) {
                    rentExtra(person, SPREE_MACHINES, SPREE_HOURS);
                }
            }
        }
    }

    /** Providers are asked meanwhile, and it is not their turn. */
    int rentExtra(Identity consumer, int machines, double hours) {
        // Saves time only. It also skips random draws, on which the published results of other traders depend.
        if (hasNodes
                && consumer.group.isAttacker
                && rentals.firstSessionMicros(hours, prices.quantileMicros(0)) > consumer.holdingMicros) {
            return 0;
        }
        isDailyTurn = false;
        int got = rentals.rentExtra(consumer, machines, hours);
        isDailyTurn = true;
        return got;
    }

    /** While a session is being agreed, neither side may change what it rests on. */
    void requireDailyTurn(String action) {
        if (!isDailyTurn) {
            throw new Plugged.Refused(
                    "called " + action + "() while a session was being agreed; call it from Trader.day");
        }
    }

    private void arrives(int consumer, long machines, double hours, int size) {
        sizeMax = Math.max(sizeMax, size);
        for (long i = 0; i < machines; i++) {
            rentals.want((Identity) ledger.accounts().get(consumer), hours, size, null);
        }
    }

    private void arrives(NodesStudy.ListedJob job) {
        List<Identity> founders = population.founders();
        rentals.want(
                founders.get(job.consumer()),
                job.hours(),
                1,
                job.provider() == null ? null : founders.get(job.provider().intValue()));
    }

    private void end() {
        history.sample(study.days());
        ledger.endDay();
        Settled confirmed = ledger.settled();
        List<Identity> founders = population.founders();
        double[][] rows = new double[founders.size()][];
        Arrays.setAll(rows, i -> new double[] {i, (double) confirmed.freeMicros(founders.get(i).id)});
        records = List.of(new Records("balances", List.of("peer", "free_ucr"), rows), MemberTable.of(groups));
        fullReport().forEach(SharedReport::judge);
        finished = true;
        kernel.stop();
    }

    private Stream<SharedReport> fullReport() {
        return Stream.ofNullable(full).map(members -> members.world.report());
    }

    @Override
    public boolean finished() {
        return finished;
    }

    @Override
    public String undone() {
        return loop.undone();
    }

    @Override
    public void warmUpEnded() {
        history.warmUpEnded();
        groups.forEach(Group::warmUpEnded);
    }

    @Override
    public List<Observation> observations() {
        List<Observation> all = new ArrayList<>(reporting.findings().observations(ledger.nowSeconds()));
        all.addAll(ledger.observations());
        fullReport().forEach(report -> all.addAll(report.observations()));
        if (policy != null) {
            all.addAll(policy.observations());
        }
        return all;
    }

    @Override
    public List<Panel> panels() {
        return Stream.concat(
                        reporting.findings().panels().stream(),
                        fullReport().flatMap(report -> report.panels().stream()))
                .toList();
    }

    @Override
    public Highlights highlights() {
        return full == null ? reporting.highlights() : full.world.report().beside(reporting.highlights());
    }

    @Override
    public Reporting reporting() {
        return reporting;
    }

    @Override
    public List<Records> records() {
        return policy == null
                ? records
                : Stream.concat(records.stream(), Stream.of(policy.records())).toList();
    }

    @Override
    public List<Check> checks() {
        return Stream.concat(Stream.of(ledger.audit()), fullReport().flatMap(report -> report.checks().stream()))
                .toList();
    }

    @Override
    public List<Notice> notices() {
        List<Notice> notices = new ArrayList<>(issuance.notices());
        fullReport().forEach(report -> notices.addAll(report.notices()));
        if (sizeMax > 1
                && study.groups().stream()
                        .allMatch(
                                group -> group.sells() == null || group.sells().machines() < sizeMax)) {
            notices.add(Notice.warning(
                    WarningId.MARKET_SHORTAGE,
                    "buys.size",
                    "some VMs fit no seller; lower buys.size or raise sells.machines"));
        }
        return notices;
    }
}
