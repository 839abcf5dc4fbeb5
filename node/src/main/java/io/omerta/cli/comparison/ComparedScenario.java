package io.omerta.cli.comparison;

import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.Founding;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.proxy.FaultProxy;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.language.model.ParameterModel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.network.session.SessionFounding;
import io.omerta.sim.network.workload.MembersSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Metered;
import io.omerta.sim.random.RandomStreams;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A scenario of sessions that runs in the simulator and on live nodes, which begin with the same keys, offices, money and clocks. */
public final class ComparedScenario {
    /** What live nodes cannot do otherwise. */
    private static final List<String> AS_LIVE =
            List.of("workload.signer=ed25519", "workload.delivery=repeated", "network.overlay={type: complete}");

    private static final int NODES_MAX = 16;

    /** The most that a node's configuration takes. */
    private static final long TRUST_SECONDS_MAX = TimeUnit.DAYS.toSeconds(365);

    /** How often the simulator runs it, each time with other luck: what differs among these may differ on live nodes. */
    private static final int RUNS = 32;

    private final Scenario scenario;
    private final SessionsSpec sessions;
    private final long durationNanos;
    private final long seed;

    private ComparedScenario(Scenario scenario, SessionsSpec sessions, long durationNanos) {
        this.scenario = scenario;
        this.sessions = sessions;
        this.durationNanos = durationNanos;
        this.seed = RandomStreams.replicationSeed(scenario.seed(), 0);
    }

    /**
     * @param changes as {@code --set} takes them
     * @throws InvalidInputException if the scenario cannot run on live nodes
     */
    public static ComparedScenario load(Path file, String... changes) {
        if (!(ScenarioLoader.load(file, List.of(changes)).subject() instanceof Subject.Mesh mesh)
                || !(mesh.workload() instanceof SessionsSpec)) {
            throw new InvalidInputException(file + ": only a sessions workload can be compared with live nodes");
        }

        Scenario scenario = ScenarioLoader.load(
                file, Stream.concat(Stream.of(changes), AS_LIVE.stream()).toList());
        SessionsSpec sessions = (SessionsSpec) scenario.mesh().workload();
        int nodes = scenario.mesh().network().nodes().count();
        Long durationNanos = scenario.durationNanos();
        if (nodes > NODES_MAX) {
            throw new InvalidInputException(file + ": " + nodes
                    + " live nodes are too many for one computer; the limit is " + NODES_MAX + " nodes");
        } else if (!sessions.faulty().isEmpty() || !scenario.mesh().agents().isEmpty()) {
            throw new InvalidInputException(
                    file + ": live nodes follow the protocol; leave out faulty nodes and agents");
        } else if (!sessions.protocol().changes().equals(ChangedTransactions.NONE)
                || !sessions.metered().without().isEmpty()
                || !sessions.ledger().without().isEmpty()) {
            throw new InvalidInputException(
                    file
                            + ": live nodes run the built-in protocol; leave out workload.changes, workload.metered.without and workload.ledger.without");
        } else if (durationNanos == null) {
            throw new InvalidInputException(file + ": live nodes run until stopped; give the scenario a duration");
        }
        SimulatedWay.requireNetworkFaults(scenario.mesh().faults());
        ComparedScenario compared = new ComparedScenario(scenario, sessions, durationNanos);
        SimulatedSessions first = compared.simulated(0);
        if (first.ledgers().members() == null) {
            throw new InvalidInputException(
                    file + ": no node runs at the end, so there is no ledger to compare; keep one online");
        } else if (first.locks().isEmpty()) {
            throw new InvalidInputException(file
                    + ": no session begins within the duration, so there is nothing to compare; let it last longer");
        }
        return compared;
    }

    /**
     * Runs it twice.
     *
     * @param folder for the folders of the nodes; exists
     * @param log takes the progress, and the warnings of the nodes
     */
    public SessionComparison run(Path folder, PrintStream log) throws IOException, InterruptedException {
        if (!scenario.variants().isEmpty() || scenario.swarm() != null) {
            log.println(
                    Warnings.note("variants and swarm are left out: the scenario is compared as it is without them"));
        }
        List<String> onlySimulated = onlySimulated();
        if (!onlySimulated.isEmpty()) {
            log.println(Warnings.note("live nodes do not have " + String.join(", ", onlySimulated)
                    + ": that alone can make them differ; leave it out to compare like with like"));
        }
        log.println("simulating " + RUNS + " runs");
        List<SimulatedSessions> simulated = new ArrayList<>();
        for (int luck = 0; luck < RUNS; luck++) {
            simulated.add(simulated(luck));
        }
        Founding founding = founding(simulated.get(0));
        List<PeerId> peers = founding.members();
        log.println("starting " + peers.size() + " live nodes, which then run for "
                + TimeUnit.NANOSECONDS.toSeconds(durationNanos) + " s");
        Devnet devnet = found(folder, founding);
        ScenarioClock clock = new ScenarioClock(TimeUnit.MILLISECONDS.toNanos(founding.timeMillis()));
        SimulatedWay way = new SimulatedWay(scenario.mesh(), seed);
        SessionTally tally = new SessionTally(
                scenario.warmUpNanos(),
                peers,
                (from, to, sent, taken) -> way.transits().nanos(from, to, sent, taken));
        try (FaultProxy proxy = FaultProxy.open(peers.size(), way);
                devnet) {
            devnet.start(log, proxy, clock);
            devnet.awaitConnections();
            way.begin(proxy.sinceNanos());
            clock.begin();
            try (LiveSessions live = new LiveSessions(devnet, clock, sessions.sessionNanos(), tally)) {
                Ledgers ledgers = live.live(simulated.get(0).locks(), durationNanos);
                return SessionComparison.of(
                        simulated, tally, ledgers, sessions.arrivals().hourlyRateMicros());
            }
        }
    }

    /** The keys of the scenario that change what simulated nodes do, and nothing at live ones. */
    List<String> onlySimulated() {
        Metered metered = sessions.metered();
        Map<String, Boolean> isGiven = new LinkedHashMap<>();
        isGiven.put("wire", !sessions.wire().isNone());
        isGiven.put("eclipse", sessions.eclipse() != null);
        isGiven.put("openings_give_way", !sessions.openingsGiveWay());
        isGiven.put("metered.strangers", !metered.strangers().equals(Metered.USUAL.strangers()));
        isGiven.put("metered.laptops", !metered.laptops().equals(Metered.USUAL.laptops()));

        isGiven.put("metered.away", metered.absence() != null);

        isGiven.put("metered.machines", metered.machines() != null);
        isGiven.put("metered.job", metered.job() != null);
        MembersSpec members = metered.members();
        isGiven.put("metered.founders", members.founders() != null);
        isGiven.put("metered.joins", !members.joins().isEmpty());
        isGiven.put("metered.office_hours", !members.officeHours().isEmpty());
        isGiven.put("metered.listed", members.listed() != null);
        isGiven.put("ledger.backups", !sessions.ledger().backups().isEmpty());
        Stream<String> rules = sessions.ruleSet().changed().stream()
                .filter(rule -> rule.isAgreed() && !rule.isParameter() && rule != ProtocolRule.GRACE)
                .map(rule -> "rules." + rule.key());
        return Stream.concat(
                        isGiven.entrySet().stream().filter(Map.Entry::getValue).map(key -> "workload." + key.getKey()),
                        rules)
                .toList();
    }

    /** One run in the simulator; the first one is the first replication of "omerta run". */
    SimulatedSessions simulated(int luck) {
        long draws = RandomStreams.replicationSeed(scenario.seed(), luck);
        return SimulatedSessions.run(scenario, sessions, durationNanos, seed, draws);
    }

    /** Makes the folders of the live nodes, whose owners set the scenario's rules. The trust in members is part of {@link #machines}. */
    Devnet found(Path folder, Founding founding) {
        RuleSet rules = sessions.ruleSet();
        String own = rules.changed().stream()
                .filter(rule -> !rule.isAgreed() && rule != ProtocolRule.MEMBER_TRUST)
                .map(rule -> rule.key() + ": " + rules.text(rule))
                .collect(Collectors.joining(", ", "{", "}"));
        return Devnet.found(folder, founding, machines(), own);
    }

    Founding founding(SimulatedSessions run) {
        SessionFounding simulated = run.founding();
        Members offices = Objects.requireNonNull(run.ledgers().members());
        return new Founding(
                simulated.privateKeys(),
                offices.steward(),
                offices.witnesses(),
                sessions.balanceMicros(),
                new GracePeriod(sessions.metered().graceDays()),
                parameters(sessions.protocol().known()),
                simulated.timeMillis());
    }

    /** Simulated neighbours have traded before. Live nodes have not, so admission grants them that trust too. */
    private String machines() {
        long price = sessions.arrivals().hourlyRateMicros();
        double tradedSeconds = 3_600.0 * sessions.metered().dealtMicros() / Math.max(1, price);
        long trustSeconds =
                (long) Math.min(TRUST_SECONDS_MAX, sessions.ledger().memberTrustNanos() / 1e9 + tradedSeconds);
        return "{kind: process, pricing: fixed, price: " + Amount.text(price) + ", member_trust: " + trustSeconds
                + " s}";
    }

    /** Those that are other than shipped, by name. */
    private static Map<String, Value> parameters(List<TransactionSpec> transactions) {
        Map<String, Value> changed = new TreeMap<>();
        for (TransactionSpec transaction : transactions) {
            for (ParameterModel parameter : transaction.model().parameters()) {
                Value value = transaction.parameter(parameter.name());
                if (!value.equals(parameter.value())) {
                    changed.put(parameter.name(), value);
                }
            }
        }
        return changed;
    }
}
