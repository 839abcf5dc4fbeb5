package io.omerta.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.host.HostClock;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.service.RunningNode;
import io.omerta.node.service.TestNodes;
import io.omerta.node.service.V3Network;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.protocol.v3.node.MonetaryPolicy.Decision;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replications;
import io.omerta.sim.study.Records;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The monetary policy on real nodes, whose clock skips days. */
@Timeout(150)
class StewardPolicyIT {
    private static final long CREDIT = 1_000_000;
    private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final int DAYS = 30;

    /** The same keys serve a scenario and a node. */
    private static final String BOUNDS = "period: 5 d, raise: 10 %, admissions: 1, growth: 10 %, grant_max: 380";

    /** A rental of ten hours in the economy, and a payment of its price between the nodes. Each burns one fee. */
    private record Deal(int day, int payer, int payee) {
        static final long MICROS = 250 * CREDIT;
    }

    /** Money is plentiful for the median member until day 7, and then short. */
    private static final List<Deal> DEALS =
            List.of(new Deal(0, 2, 0), new Deal(0, 3, 1), new Deal(7, 1, 0), new Deal(7, 1, 0));

    private static final class FastClock implements HostClock {
        private final HostClock system = HostClock.system();
        private volatile long skippedNanos;

        /** To one o'clock, so that no day ends by itself. */
        void nextDay() {
            skippedNanos += DAY_NANOS - wallNanos() % DAY_NANOS + TimeUnit.HOURS.toNanos(1);
        }

        @Override
        public long wallNanos() {
            return system.wallNanos() + skippedNanos;
        }

        @Override
        public long elapsedNanos() {
            return system.elapsedNanos() + skippedNanos;
        }
    }

    @TempDir
    Path root;

    private final FastClock clock = new FastClock();

    /** The steward first. */
    private final List<RunningNode> nodes = new ArrayList<>();

    private V3Network net;
    private long firstDay;
    private int newcomers;

    @BeforeEach
    void found() throws Exception {
        clock.nextDay();
        firstDay = clock.wallNanos() / DAY_NANOS;
        net = new V3Network(root, clock);
        nodes.add(net.create("ann"));
        nodes.add(net.admitted("bob"));
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private RunningNode steward() {
        return nodes.getFirst();
    }

    private void configure(boolean isOn) throws IOException {
        TestNodes.configure(steward().folder());
        Files.writeString(
                steward().folder().config(),
                "log: {level: error}\npolicy: {enabled: " + isOn + ", " + BOUNDS + "}\n",
                StandardOpenOption.APPEND);
        var unused = steward().reload();
    }

    private PeerId newcomer() {
        return PeerId.of(Hash.ofWords(++newcomers, 7, 7, 7).toByteArray());
    }

    private JsonNode approve(PeerId peer) {
        return steward().admissions().admit(List.of(peer), false, true);
    }

    private boolean isListed(PeerId peer) {
        return steward().look(Peer::members).isListed(peer);
    }

    private JsonNode status() {
        return net.ask(steward(), "status");
    }

    private void agree() throws InterruptedException {
        TestNodes.await(() -> nodes.stream().map(V3Network::digest).distinct().count() == 1);
    }

    /** Returns when the policy has had its turn. */
    private void settle() throws InterruptedException {
        TestNodes.await(steward().policy()::step);
    }

    private void replaceSteward(String folder) throws InterruptedException {
        agree();
        net.stop(steward());
        nodes.set(0, net.start(folder));
    }

    private List<Decision> decisions(RunningNode at) {
        return at.ledger().read(own -> MonetaryPolicy.decisions(own.node().history()));
    }

    private static List<Records> simulate() {
        String jobs = DEALS.stream()
                .map(deal -> "{at: %d h, consumer: %d, provider: %d, hours: 10}"
                        .formatted(24 * deal.day() + 1, deal.payer(), deal.payee()))
                .collect(Collectors.joining(", "));
        Scenario scenario =
                ScenarioLoader.loadText("policy.yaml", """
                schema_version: 3
                economy:
                  type: nodes
                  days: %d
                  policy: {%s cr}
                  jobs: [%s]
                  groups:
                    - {name: founders, count: 3, sells: {price: 25 cr, machines: 2}, decides: {type: steady}}
                    - {name: others, count: 1, grows_to: 8, sells: {price: 25 cr}, decides: {type: steady}}
                """.formatted(DAYS, BOUNDS, jobs), Path.of(""), List.of());
        return Replications.run(
                        1,
                        1,
                        1,
                        new ScenarioReplication(scenario, ScenarioReplication.UNWATCHED),
                        (completed, total, events) -> {},
                        new CancellationToken())
                .values()
                .getFirst()
                .records();
    }

    private static Records table(List<Records> all, String name) {
        return all.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    }

    private static List<String> lines(Records policy) {
        return IntStream.range(0, policy.rows().length)
                .mapToObj(row -> line(
                        (long) policy.rows()[row][0],
                        policy.text(4, policy.rows()[row][4]).orElseThrow(),
                        policy.text(5, policy.rows()[row][5]).orElseThrow(),
                        (long) policy.rows()[row][1],
                        (long) policy.rows()[row][2],
                        (long) policy.rows()[row][3]))
                .toList();
    }

    private static String line(long day, String what, String cause, long grant, long admissions, long median) {
        return "day %d: %s, %s, grant %d, admissions %d, median %d"
                .formatted(day, what, cause, grant, admissions, median);
    }

    private List<String> lines(RunningNode at) {
        return decisions(at).stream()
                .map(one -> line(
                        one.note().day() - firstDay,
                        one.note().isRaise() ? "raise" : "release",
                        one.note().cause().name().toLowerCase(Locale.ROOT),
                        one.grantMicros(),
                        one.admissions(),
                        one.note().medianMicros()))
                .toList();
    }

    /**
     * On day 8 the steward is restored from a backup that lacks the raise of that day, while money is still short. On day 21 its disk is rolled
     * back to day 8, so it lacks the release of day 18, and its owner approves a newcomer. The simulated steward forgets nothing.
     */
    @Test
    void makesTheSimulatorsDecisionsAndKeepsItsBoundsAcrossRestores() throws Exception {
        List<Records> simulated = simulate();
        Records members = table(simulated, "members");
        int joinedColumn = members.columns().indexOf("joined_d");
        nodes.add(net.admitted("carol"));
        nodes.add(net.admitted("dan"));
        TestNodes.await(() -> V3Network.witnesses(steward()).size() == 4);
        configure(true);

        for (int day = 0; day < DAYS; day++) {
            if (day == 7) {
                NodeBackup.write(steward().folder(), root.resolve("backup"), null, null);
            } else if (day == 8) { // nobody asks the node
                TestNodes.await(() -> decisions(steward()).size() == 2);
                NodeBackup.restore(root.resolve("backup"), net.folder("restored"), List.of(), null, null, null);
                replaceSteward("restored");
            } else if (day == 21) {
                replaceSteward("ann");
            }
            for (double[] member : members.rows()) {
                if (day > 0 && member[joinedColumn] == day) {
                    var unused = approve(newcomer());
                }
            }
            settle();
            for (Deal deal : DEALS) {
                if (deal.day() == day) {
                    var unused = nodes.get(deal.payer())
                            .ledger()
                            .pay(nodes.get(deal.payee()).peerId(), Deal.MICROS);
                    agree();
                }
            }
            if (day < DAYS - 1) {
                clock.nextDay();
            }
        }

        agree();
        List<String> expected = lines(table(simulated, "policy"));
        assertEquals(expected, lines(steward()));
        assertEquals(expected, lines(nodes.get(1)));
        assertEquals(
                List.of(
                        "day 6: release, money_plentiful, grant 320000000",
                        "day 8: raise, money_short, grant 352000000",
                        "day 13: raise, money_short, grant 380000000",
                        "day 13: release, money_short, grant 380000000",
                        "day 18: release, money_steady, grant 380000000",
                        "day 23: release, money_steady, grant 380000000",
                        "day 28: release, money_steady, grant 380000000"),
                expected.stream().map(line -> line.split(", admissions", -1)[0]).toList());
        JsonNode status = status();
        assertEquals(expected.size(), status.path("policy_decisions").size());
        assertEquals(
                LocalDate.ofEpochDay(firstDay + 8)
                        + ": raised the grant to 352 credits; money is short: the median member holds 69.999 credits",
                status.path("policy_decisions").get(1).asText());
        assertEquals(2, steward().policy().waiting().size());
    }

    @Test
    void approvalsSurviveARestartAndEndByUndoExpulsionOrSwitchingOff() throws Exception {
        assertFalse(status().has("policy"));
        configure(true);
        settle();
        PeerId first = newcomer();
        PeerId undone = newcomer();
        PeerId expelled = newcomer();
        PeerId patient = newcomer();
        PeerId secondComputer = newcomer();

        assertTrue(approve(first).path("grant").asText().startsWith("320 credits created"));
        for (PeerId peer : List.of(undone, expelled, patient)) {
            assertEquals("nobody yet", approve(peer).path("admitted").asText());
        }
        var unusedAdmission = steward().admissions().admit(List.of(secondComputer), false, false);
        assertTrue(isListed(secondComputer));
        var unusedUndo = steward().admissions().admit(List.of(undone), true, true);
        new NodeMembers(steward()).sign(new MemberCommand.Expel(List.of(expelled)), "nobody was expelled");
        replaceSteward("ann");
        settle();
        assertEquals(List.of(patient), steward().policy().waiting());
        assertEquals(
                "on; money is steady: the median member holds 320 credits, and the grant is 320; 1 of 1 admissions released in 5 days",
                status().path("policy").asText());

        configure(false);
        TestNodes.await(() -> isListed(patient));
        assertFalse(isListed(undone) || isListed(expelled));
    }

    /** Dan is away during a release, and is then the only one whom the restored steward hears. */
    @Test
    void aRestoreInAPartitionDoesNotReleaseAPeriodTwice() throws Exception {
        nodes.add(net.admitted("carol"));
        nodes.add(net.admitted("dan"));
        TestNodes.await(() -> V3Network.witnesses(steward()).size() == 4);
        configure(true);
        agree();
        NodeBackup.write(steward().folder(), root.resolve("backup"), null, null);
        net.stop(nodes.removeLast());
        PeerId first = newcomer();
        var unused = approve(first);
        TestNodes.await(() -> isListed(first));
        agree();
        nodes.forEach(net::stop);
        nodes.clear();

        NodeBackup.restore(root.resolve("backup"), net.folder("restored"), List.of(), null, null, null);
        RunningNode dan = net.start("dan");
        nodes.add(net.start("restored"));
        TestNodes.await(() -> steward()
                .ledger()
                .read(own ->
                        !own.node().office().isRestoring() && own.node().links().isInStepWith(dan.peerId())));
        PeerId second = newcomer();
        assertEquals("nobody yet", approve(second).path("admitted").asText());
        assertTrue(status().path("policy").asText().contains("too few witnesses"));

        nodes.add(net.start("bob"));
        settle();
        assertTrue(isListed(first));
        assertEquals(List.of(second), steward().policy().waiting());
    }

    /** Only Dan gets a release, so it is not firm. The restored steward hears the two other witnesses, who know all that is. */
    @Test
    void aForgottenReleaseThatWasNotFirmStillUsesUpItsPeriod() throws Exception {
        nodes.add(net.admitted("carol"));
        nodes.add(net.admitted("dan"));
        TestNodes.await(() -> V3Network.witnesses(steward()).size() == 4);
        configure(true);
        agree();
        NodeBackup.write(steward().folder(), root.resolve("backup"), null, null);
        net.stop(nodes.remove(1));
        net.stop(nodes.remove(1));
        PeerId first = newcomer();
        var unused = approve(first);
        TestNodes.await(() -> isListed(first));
        agree();
        nodes.forEach(net::stop);
        nodes.clear();

        NodeBackup.restore(root.resolve("backup"), net.folder("restored"), List.of(), null, null, null);
        nodes.addAll(List.of(net.start("restored"), net.start("bob"), net.start("carol")));
        settle();
        PeerId second = newcomer();
        var unusedApproval = approve(second);
        nodes.add(net.start("dan"));
        TestNodes.await(() -> isListed(first));

        assertEquals(
                1, decisions(steward()).stream().mapToInt(Decision::admissions).sum());
        String policy = status().path("policy").asText();
        assertTrue(policy.contains("releases none before " + LocalDate.ofEpochDay(firstDay + 5)), policy);
        for (int day = 1; day <= 5; day++) {
            assertFalse(isListed(second));
            clock.nextDay();
            settle();
        }
        assertTrue(isListed(second));
    }

    @Test
    void aStewardThatHearsNoMemberDecidesNothing() throws Exception {
        configure(true);
        net.stop(nodes.removeLast());
        replaceSteward("ann");
        PeerId peer = newcomer();

        assertEquals("nobody yet", approve(peer).path("admitted").asText());
        assertTrue(status().path("policy").asText().startsWith("waits, because no member is connected"));

        nodes.add(net.start("bob"));
        TestNodes.await(() -> isListed(peer));
    }
}
