package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.v3.exchange.Range;
import io.omerta.protocol.v3.exchange.Transport;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.PlainSums;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * One node takes the rentals of 100 accounts, with the testimony of four witnesses and daily seals. {@code
 * -Domerta.v3.statements=1000000} makes this a benchmark: it prints the CPU time of a statement for each tenth of the history.
 */
class GrowthTest {
    private static final int STATEMENTS = Integer.getInteger("omerta.v3.statements", 5_000);

    /** Rentals between two testimonies of a witness, and testimonies between two seals. */
    private static final int RENTALS = 25;

    private static final int ROUNDS = 10;

    private final Club club = new Club(1, LedgerTerms.STANDARD);
    private final List<Identity> accounts =
            Stream.generate(club::identity).limit(100).toList();
    private final Identity steward = accounts.get(0);
    private final Identity own = club.identity();
    private final CountingStore store = new CountingStore();
    private final Map<PeerId, Hash> heads = new LinkedHashMap<>();
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private @Nullable Hash stewardHead;
    private long cpuNanos;
    private final List<Statement> signed = new ArrayList<>();
    private final List<Message> sent = new ArrayList<>();

    private LedgerNode start() {
        return start(own, store, (to, message) -> sent.add(message));
    }

    /** Its only neighbour is called the steward. */
    private LedgerNode start(Identity identity, Store its, Transport transport) {
        LedgerNode node = new LedgerNode(new LedgerNode.Setup(
                club.reader,
                identity.signer,
                its,
                steward.id,
                Member.limits(new Belief(club.reader.network().locks(), 0)),
                transport));
        List<PeerId> witnesses =
                accounts.stream().limit(4).map(witness -> witness.id).toList();
        node.office().follow(Choice.of(new Appointment(steward.id, Club.KEY.id())), club.now());
        if (node.memberships().list() == null) {
            assertTrue(node.submit(
                            steward.firstList(
                                            accounts.stream()
                                                    .map(account -> account.id)
                                                    .toList(),
                                            witnesses)
                                    .struct(),
                            club.now())
                    .isPresent());
        }
        node.links().linkUp(steward.id, club.now());
        return node;
    }

    /** A review reads the slot's seals and its candidates once more. */
    @Test
    void onlyTheTestimonyThatDecidesASlotWithoutRivalsHasItReviewed() {
        LedgerNode node = start();
        List<Hash> payments = accounts.stream()
                .map(account -> give(account.author.payment(null, own.id, 1, club.now())))
                .toList();
        deliver(node);
        List<Long> accessesOfASlot = new ArrayList<>();
        for (Identity witness : accounts.subList(0, 4)) {
            give(witness.author.testimony(node.history().offices().present().name(), payments));
            long before = store.accesses;
            deliver(node);
            accessesOfASlot.add((store.accesses - before) / payments.size());
            assertEquals(
                    accessesOfASlot.size() >= 3,
                    node.history().slots().isDecided(node.history().fact(payments.getFirst())));
        }

        assertEquals(
                List.of(2L, 2L, 2L), List.of(accessesOfASlot.get(0), accessesOfASlot.get(1), accessesOfASlot.get(3)));
    }

    private Hash give(Statement statement) {
        signed.add(statement);
        return statement.id();
    }

    /** One message for each statement. Signing them is not measured; verifying their simulated signatures is. */
    private void deliver(LedgerNode node) {
        long before = threads.getCurrentThreadCpuTime();
        for (Statement statement : signed) {
            Message.News news = new Message.News(List.of(statement), List.of());
            node.links().receive(steward.id, new Message(new Place(0, steward.id, 0), false, news), club.now());
            node.spendableMicros();
        }
        cpuNanos += threads.getCurrentThreadCpuTime() - before;
        signed.clear();
        sent.clear();
    }

    private void day(LedgerNode node) {
        List<Hash> unsealed = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<Hash> fresh = new ArrayList<>();
            for (int rental = 0; rental < RENTALS; rental++) {
                // One chain is far longer than the others.
                Identity consumer = rental % 3 == 0 ? accounts.get(9) : club.draws.any(accounts);
                Identity provider = club.draws.any(accounts);
                Hash lock = give(consumer.lock(heads.get(consumer.id), provider.id, 1_000, club.now()));
                heads.put(consumer.id, lock);
                fresh.addAll(List.of(lock, give(provider.closing(lock, consumer, 500))));
            }
            accounts.subList(0, 4).forEach(witness -> give(witness.author.testimony(null, fresh)));
            unsealed.addAll(fresh);
            club.run(Millis.DAY / ROUNDS);
        }
        stewardHead = give(steward.author.seal(stewardHead, unsealed));
        deliver(node);
    }

    @Test
    void neitherTheHeapNorAStartGrowsWithWhatIsUnsealed() {
        LedgerNode node = start();
        Identity payer = accounts.get(9);
        give(steward.author.firstAdmission(null, payer.id, Club.GRANT));
        List<List<Long>> rowsAndAccesses = new ArrayList<>();
        for (int payments : List.of(10, 500)) {
            for (int i = 0; i < payments; i++) {
                Hash payment = give(payer.author.payment(heads.get(payer.id), own.id, 1, club.now()));
                heads.put(payer.id, payment);
                give(steward.author.testimony(null, List.of(payment)));
            }
            deliver(node);
            node.archive().digest();
            store.accesses = 0;
            node = start();
            rowsAndAccesses.add(List.of((long) store.heap.summaryRows(), store.accesses));
        }

        assertEquals(510, node.history().slots().unsealed().size());
        assertEquals(rowsAndAccesses.get(0), rowsAndAccesses.get(1));
    }

    @Test
    void neitherTheWorkForAStatementNorTheHeapNorAStartGrowsWithTheHistory() {
        LedgerNode node = start();
        accounts.forEach(
                account -> stewardHead = give(steward.author.firstAdmission(stewardHead, account.id, Club.GRANT)));
        deliver(node);
        // A digest writes the index's pending keys out.
        node.archive().digest();
        store.accesses = 0;
        node = start();
        long atTheFirstStart = store.accesses;
        int perDay = ROUNDS * (2 * RENTALS + 4) + 1;
        int days = Math.max(1, Math.round(STATEMENTS / 10f / perDay));
        List<Long> accesses = new ArrayList<>();
        for (int tenth = 1; tenth <= 10; tenth++) {
            store.accesses = 0;
            cpuNanos = 0;
            for (int day = 0; day < days; day++) {
                day(node);
            }
            accesses.add(store.accesses);
            long taken = (long) days * perDay;
            System.out.printf(
                    Locale.ROOT,
                    "%,d statements: %.1f us and %.1f table accesses each, %d rows in the heap%n",
                    tenth * taken,
                    cpuNanos / 1e3 / taken,
                    (double) store.accesses / taken,
                    store.heap.summaryRows());
        }

        assertEquals(Map.of(), node.refusals());
        assertEquals(
                PlainSums.balances(node.history().ledger()),
                PlainSums.balances(node.history().firm()));
        assertTrue(accesses.get(9) < 1.1 * accesses.get(0), accesses.toString());
        // Two rows and an admission for each account, a batch of the index, and one row for each seal.
        assertTrue(
                store.heap.summaryRows() + store.backlogs.summaryRows() < 3 * accounts.size() + 256 + 10 * days + 10,
                store.heap.summaryRows() + " rows");
        assertANewcomerCatchesUp(node);
        store.accesses = 0;
        assertEquals(
                PlainSums.balances(node.history().firm()),
                PlainSums.balances(start().history().firm()));
        assertEquals(atTheFirstStart, store.accesses);
        assertTrue(store.accesses < 20, store.accesses + " accesses at a start");
    }

    @Test
    void aShortAnswerCostsFewReadsHoweverManyIdsItsSenderHasListedBefore() {
        LedgerNode node = start();
        for (int digits = 0; digits < 20; digits++) {
            List<Range> ranges = lastAsk().ranges();
            // The first ranges go deeper, so the ids of the others pile up behind them.
            answer(
                    node,
                    0,
                    IntStream.range(0, ranges.size())
                            .mapToObj(i -> new Message.Description(ranges.get(i), i >= 4, unknownIds()))
                            .toList());
        }
        answer(
                node,
                0,
                lastAsk().ranges().stream()
                        .map(range -> new Message.Description(range, true, unknownIds()))
                        .toList());
        long number = lastAsk().number();
        store.accesses = 0;

        answer(node, 1, List.of());

        assertEquals(number + 1, lastAsk().number());
        assertTrue(store.accesses < 2_000, store.accesses + " accesses");
    }

    @Test
    void anInputCostsNoMoreReadsWhenManySalesAreOpen() {
        LedgerNode node = start();
        Identity consumer = accounts.get(9);
        give(steward.author.firstAdmission(null, consumer.id, Club.GRANT));
        List<Long> accesses = new ArrayList<>();
        Hash lock = null;
        for (int sale = 0; sale < 200; sale++) {
            store.accesses = 0;
            lock = give(consumer.lock(lock, own.id, 1_000, club.now()));
            deliver(node);
            assertEquals(new Service.Serve(false), node.serving().serve(lock, 1_000, club.now()));
            accesses.add(store.accesses);
        }

        assertEquals(accesses.get(2), accesses.get(199));
        assertEquals(200_000, node.serving().memberRiskMicros(consumer.id));
    }

    private List<Hash> unknownIds() {
        return Stream.generate(() -> Hash.ofWords(club.draws.below(Long.MAX_VALUE), 1, 1, 1))
                .limit(16)
                .toList();
    }

    private Message.Ask lastAsk() {
        return sent.stream()
                .flatMap(message -> message.body() instanceof Message.Ask ask ? Stream.of(ask) : Stream.empty())
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private void answer(LedgerNode node, int served, List<Message.Description> descriptions) {
        Message.Answer answer = new Message.Answer(lastAsk().number(), served, List.of(), descriptions);
        node.links().receive(steward.id, new Message(new Place(0, steward.id, 0), false, answer), club.now());
    }

    /** Drives the newcomer's reconciliation by hand, so that every step is seen. */
    private void assertANewcomerCatchesUp(LedgerNode old) {
        Deque<Message> toOld = new ArrayDeque<>();
        HeapStore its = store.heap.sibling();
        int rowsMax = 0;
        LedgerNode newcomer = start(club.identity(), its, (to, message) -> toOld.add(message));
        int steps = 0;
        long before = threads.getCurrentThreadCpuTime();
        for (; !toOld.isEmpty(); steps++) {
            sent.clear();
            old.links().receive(steward.id, toOld.remove(), club.now());
            sent.stream()
                    .filter(message -> message.body() instanceof Message.Answer)
                    .forEach(message -> newcomer.links().receive(steward.id, message, club.now()));
            assertEquals(0, newcomer.waitingStatements());
            rowsMax = Math.max(rowsMax, its.summaryRows());
        }
        System.out.printf(
                Locale.ROOT,
                "a newcomer: %d round trips, at most %d rows in the heap, %.1f CPU s%n",
                steps,
                rowsMax,
                (threads.getCurrentThreadCpuTime() - before) / 1e9);
        assertTrue(rowsMax < store.heap.summaryRows() + 2 * ROUNDS * RENTALS + 256, rowsMax + " rows");
        assertEquals(old.archive().digest(), newcomer.archive().digest());
        assertEquals(
                PlainSums.balances(old.history().firm()),
                PlainSums.balances(newcomer.history().firm()));
    }
}
