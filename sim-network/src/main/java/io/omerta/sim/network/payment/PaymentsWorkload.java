package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.session.Engine;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventHandler;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Honest peers who sell machine time to each other and to an attacker, and what their books say of it in the end. */
public final class PaymentsWorkload implements ReplicationModel {
    private static final long NANOS = 1_000_000_000L;

    /** Honest trade acts in the second half of a second, so that its reads never delay a statement of the attacker. */
    private static final long TRADE_NANOS = NANOS / 2;

    private static final long DAY = AwakeTimes.DAY;

    /** How often who has slept asks. Nodes do so more often, which would make long runs slow. */
    private static final long INQUIRY_SECONDS = AwakeTimes.HOUR;

    /** A check reads whole ledgers. One more follows the last audit. */
    private static final long INVARIANT_DAYS = 7;

    private final PaymentsSpec spec;
    private final EventKernel kernel;
    private final Names names;
    private final AwakeTimes awake;
    private final Society society;
    private final NewsTimes news;

    /** What the attacker does. It takes time to think it through, so that only a run asks for it. */
    private final Supplier<List<AttackSpec.Move>> plan;

    private List<AttackSpec.Move> moves = List.of();
    private MoveSender sender;
    private final PaymentFindings findings;
    private final HonestTrade trade;
    private final List<Statement> statements = new ArrayList<>();
    private final Sales sales = new Sales();
    private final TradeLocks tradeLocks;
    private final AttackIncome attackIncome;
    private final Consumers consumers;
    private @Nullable EngineComparison comparison;

    private final long endSeconds;
    private final int heardType;
    private final int awakeType;
    private final int moveType;
    private final int saleType;
    private final int purchaseType;
    private final int judgeType;
    private final int inquiryType;
    private final int offerType;
    private long daysEnded;
    private boolean finished;

    /** @param search finds the worst attack, if the specification asks for more than one try */
    public PaymentsWorkload(
            PaymentsSpec spec, EventKernel kernel, NodePopulation nodes, RandomStreams streams, AttackSearch search) {
        this(spec, kernel, nodes, streams, () -> new AttackChoices(spec, nodes, streams).worst(search));
        if (spec.engine() == Engine.COMPARED) {
            compareWith(spec, nodes, streams);
        }
    }

    /** @param plan moves of the attacker */
    PaymentsWorkload(
            PaymentsSpec spec,
            EventKernel kernel,
            NodePopulation nodes,
            RandomStreams streams,
            Supplier<List<AttackSpec.Move>> plan) {
        this.spec = spec;
        this.kernel = kernel;
        List<String> ids = IntStream.range(0, nodes.nodes()).mapToObj(nodes::id).toList();
        this.names = new Names(ids, streams.stream("payments.names"));
        this.endSeconds = spec.auditSeconds();
        this.awake = new AwakeTimes(spec.peers().naps(), ids.size(), endSeconds - 2 * DAY, streams);
        this.society = new Society(spec, ids.size(), names, awake, streams);
        this.news = new NewsTimes(spec.news(), awake, ids.size(), streams);
        this.plan = plan;
        this.sender = senderOfMoves();
        this.findings = new PaymentFindings(spec, society, names);
        this.trade = new HonestTrade(spec, society);
        this.tradeLocks = new TradeLocks(society);
        this.attackIncome = new AttackIncome(society, names);
        this.consumers = new Consumers(
                spec, society, names, tradeLocks, trade, findings, attackIncome, streams.stream("payments.purchases"));
        this.heardType = eventType("payments: heard", this::heard);
        this.awakeType = eventType("payments: wakes or sleeps", this::awakeChanges);
        this.moveType = eventType("payments: attacker states", this::moves);
        this.saleType = eventType("payments: provider acts", this::saleContinues);
        this.purchaseType = eventType("payments: buys", this::buys);
        this.judgeType = eventType("payments: accepts", this::judges);
        this.inquiryType = eventType("payments: asks what it missed", this::inquires);
        // Declared types are part of the trace, and recorded attacks without purchases must still replay.
        this.offerType =
                spec.purchases().perDay() > 0 ? eventType("payments: provider receives a lock", this::offered) : -1;
    }

    /** Runs a workload with the reference engine beside this one, against the same attack. */
    void compareWith(PaymentsSpec other, NodePopulation nodes, RandomStreams streams) {
        EventKernel second = new PrimitiveKernel(QueueKind.HEAP);
        comparison = new EngineComparison(
                this, new PaymentsWorkload(other.with(Engine.REFERENCE), second, nodes, streams, () -> moves), second);
    }

    Society society() {
        return society;
    }

    /** Those that have not expired, in the order of their arrival. */
    List<Sale> sales() {
        return sales.all();
    }

    private int eventType(String name, EventHandler handler) {
        return kernel.eventType(name, (target, source, a, b, c, body) -> {
            advance(seconds());
            handler.handle(target, source, a, b, c, body);
        });
    }

    /** Does the periodic work that is due before a second. Called before each event, so that it adds none to the trace. */
    void advance(long seconds) {
        while ((daysEnded + 1) * DAY <= seconds) {
            long end = ++daysEnded * DAY - 1;
            society.ledgers().advance(end);
            tradeLocks.expire(end, lock -> audit(List.of(sales.remove(lock)), List.of(lock), end));
            attackIncome.endDay(end);
            if (daysEnded % INVARIANT_DAYS == 0) {
                society.ledgers().requireInvariants(end);
            }
            trade.sample(end);
            if (comparison != null) {
                comparison.compareLedgers(end);
            }
        }
        society.ledgers().advance(seconds - 1);
    }

    @Override
    public void start() {
        moves = plan.get();
        sender = senderOfMoves();
        for (int peer = 0; peer < society.peers().size(); peer++) {
            for (AwakeTimes.Stretch stretch : awake.of(peer)) {
                at(stretch.since(), awakeType, peer, 1, 0);
                if (stretch.until() < endSeconds) {
                    at(stretch.until(), awakeType, peer, 0, 0);
                }
            }
            schedulePurchase(peer, 0);
        }
        for (int move = 0; move < moves.size(); move++) {
            at(moves.get(move).atSeconds(), moveType, 0, move, 0);
        }
        at(endSeconds, judgeType, 0, -1, 0);
        if (moves.stream()
                .anyMatch(move -> move instanceof AttackSpec.Lock lock && names.peer(names.of(lock.by())) >= 0)) {
            society.ledgers().stopSharing(-1, "the attacker signs for an honest peer");
        }
        if (comparison != null) {
            comparison.start();
        }
    }

    private void at(long seconds, int type, int target, long a, long b) {
        kernel.schedule(Math.max(kernel.now(), seconds * NANOS), target + 1, type, target, a, b, 0, null);
    }

    private void tradeAt(long seconds, int type, int target, long a, long b, @Nullable MoneyLock lock) {
        kernel.schedule(Math.max(kernel.now(), seconds * NANOS + TRADE_NANOS), target + 1, type, target, a, b, 0, lock);
    }

    /** Schedules an event that needs a lock to be still held. */
    private void about(MoneyLock lock, long seconds, int type, int target, long a, long b) {
        if (!society.isTrade(lock)) {
            at(seconds, type, target, a, b);
        } else {
            tradeLocks.keepUntil(lock, seconds);
            tradeAt(seconds, type, target, a, b, lock);
        }
    }

    private long seconds() {
        return kernel.now() / NANOS;
    }

    private void awakeChanges(int peer, int source, long wakes, long b, long c, @Nullable Object body) {
        if (wakes == 1) {
            society.peers().get(peer).wakes(seconds());
            if (seconds() > 0) {
                at(
                        seconds() + spec.news().withinSeconds() + 1,
                        inquiryType,
                        peer,
                        Math.min(seconds() + DAY, awake.sleepsAt(peer, seconds())),
                        0);
            }
        } else {
            society.peers().get(peer).sleeps(seconds());
        }
    }

    private void inquires(int peer, int source, long untilSeconds, long b, long c, @Nullable Object body) {
        if (seconds() < untilSeconds) {
            society.inquire(society.peers().get(peer), seconds());
            at(seconds() + INQUIRY_SECONDS, inquiryType, peer, untilSeconds, 0);
        }
    }

    // ---- News

    private void spread(Statement statement, long[] times) {
        int number = statements.size();
        statements.add(statement);
        for (int peer = 0; peer < times.length; peer++) {
            if (times[peer] < endSeconds) {
                at(times[peer], heardType, peer, number, 0);
            }
        }
    }

    private void heard(int number, int source, long statement, long b, long c, @Nullable Object body) {
        PaymentPeer peer = society.peers().get(number);
        long now = seconds();
        Statement heard = statements.get((int) statement);
        if (heard instanceof Statement.OfClaim claim) {
            peer.hears(claim.claim(), now).forEach(account -> sales.reconsider(peer, account, now));
        } else if (heard instanceof Statement.OfLock said && peer.takes(said.lock(), now)) {
            List<PeerId> accounts = peer.hears(said, now);
            if (said.lock().provider().equals(peer.id()) && (!accounts.isEmpty() || !sales.has(said.lock()))) {
                received(peer, said.lock(), now);
            }
            accounts.forEach(account -> sales.reconsider(peer, account, now));
        }
    }

    private Broadcast publish(MoneyLock lock, Statement statement, int from) {
        Broadcast sent = news.broadcast(statement, seconds(), from);
        tradeLocks.keepUntil(lock, society.ledgers().publish(lock, sent, seconds()));
        return sent;
    }

    // ---- Providers

    private void offered(int provider, int source, long a, long b, long c, @Nullable Object lock) {
        received(society.peers().get(provider), (MoneyLock) Objects.requireNonNull(lock), seconds());
    }

    private void received(PaymentPeer peer, MoneyLock lock, long now) {
        if (!sales.has(lock)) {
            sales.add(new Sale(lock, peer, spec, society, new ProviderSurroundings(sales.nextNumber(), lock)));
            if (!society.isTrade(lock) && spec.purchases().perDay() > 0) {
                attackIncome.add(peer, lock);
            }
        }
        sales.of(lock).received(now);
    }

    private final class ProviderSurroundings implements Sale.Surroundings {
        private final int sale;
        private final MoneyLock lock;

        ProviderSurroundings(int sale, MoneyLock lock) {
            this.sale = sale;
            this.lock = lock;
        }

        @Override
        public void later(long seconds, PaymentPeer seller, Sale.Step step) {
            about(lock, seconds, saleType, seller.number(), sale, step.ordinal());
        }

        @Override
        public void show(PaymentPeer seller, Claim claim, long seconds) {
            if (society.isTrade(lock)) {
                publish(lock, new Statement.OfClaim(claim), seller.number());
            } else {
                spread(new Statement.OfClaim(claim), news.openly(seconds, seller.number()));
            }
        }
    }

    private void saleContinues(int peer, int source, long number, long step, long c, @Nullable Object body) {
        Sale sale = sales.get(number);
        Sale.Step taken = Sale.Step.values()[(int) step];
        sale.take(taken, seconds());
        sales.wakeWaiting(sale.seller(), seconds());
        if (taken == Sale.Step.SETTLE) {
            boolean isTrade = society.isTrade(sale.lock());
            for (Ledgers.Group group : society.ledgers().byConfirmed(sale.lock())) {
                PaymentPeer judge = group.first();
                if (isTrade && judge.isAlwaysOnline()) {
                    findings.judge(judge, group.sizeWithout(sale.seller()), sale, seconds());
                } else if (judge != sale.seller()) {
                    about(sale.lock(), news.caughtUp(judge.number(), seconds()), judgeType, judge.number(), number, 0);
                }
            }
        }
    }

    // ---- The attacker

    private void moves(int target, int source, long number, long b, long c, @Nullable Object body) {
        sender.send(moves.get((int) number), seconds());
    }

    private MoveSender senderOfMoves() {
        AttackStatements attack = new AttackStatements(moves, spec.peers().rateMicros(), names, society.peers());
        return new MoveSender(attack, society, names, news, this::spread);
    }

    // ---- Honest purchases

    private void schedulePurchase(int peer, long after) {
        consumers.nextSeconds(peer, after).ifPresent(time -> tradeAt(time, purchaseType, peer, 0, 0, null));
    }

    private void buys(int consumer, int source, long a, long b, long c, @Nullable Object body) {
        schedulePurchase(consumer, seconds());
        consumers
                .buy(consumer, seconds())
                .filter(lock -> lock.isWellFormed(society.terms()))
                .ifPresent(lock -> {
                    Broadcast sent = publish(lock, new Statement.OfLock(lock, List.of()), consumer);
                    int provider = names.provider(lock);
                    about(
                            lock,
                            Math.min(endSeconds, sent.arrivalSeconds().applyAsLong(provider)),
                            offerType,
                            provider,
                            0,
                            0);
                });
    }

    // ---- Results

    private void judges(int peer, int source, long sale, long b, long c, @Nullable Object body) {
        if (sale >= 0) {
            findings.judge(society.peers().get(peer), 1, sales.get(sale), seconds());
        } else {
            audit(sales.all(), society.locks(), seconds());
            society.ledgers().requireInvariants(seconds());
            findings.end();
            trade.end(seconds());
            if (comparison != null) {
                comparison.compareResults(findings.checks());
            }
            finished = true;
            kernel.stop();
        }
    }

    private void audit(List<Sale> ended, Collection<MoneyLock> locks, long seconds) {
        findings.audit(ended, locks, seconds);
        for (Sale sale : ended) {
            if (sale.servedMicros() > 0 && names.peer(sale.lock().account()) >= 0) {
                trade.sold(sale.lock());
            }
        }
    }

    /** How near an attack came to its aim. */
    double harm() {
        return findings.harm();
    }

    @Override
    public boolean finished() {
        return finished;
    }

    @Override
    public String undone() {
        return finished ? "" : "the audit of the ledgers after " + endSeconds / DAY + " d";
    }

    @Override
    public List<Observation> observations() {
        List<Observation> seen = new ArrayList<>(findings.observations());
        seen.addAll(trade.observations());
        if (comparison != null) {
            seen.add(comparison.sharedLocks());
        }
        return seen;
    }

    @Override
    public List<Panel> panels() {
        return trade.panels();
    }

    @Override
    public List<Records> records() {
        return trade.records();
    }

    @Override
    public List<Check> checks() {
        return Stream.concat(
                        findings.checks().stream(),
                        Stream.ofNullable(comparison).map(EngineComparison::check))
                .toList();
    }

    @Override
    public List<Notice> notices() {
        return Stream.of(society.ledgers().notices(), trade.notices(), society.notices())
                .flatMap(List::stream)
                .toList();
    }
}
