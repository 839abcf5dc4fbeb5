package io.omerta.node.rent.payment;

import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.node.rent.payment.Payment.Standing;
import io.omerta.node.swarm.Fleet;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.SessionPayment;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Pays by the meter: money is set aside, and the consumer signs every ten seconds what it owes. */
public final class MeteredPayment implements Payment, SessionBook.Listener {
    private static final String CONSUMER = "Consumer";
    private static final String LOCK = ShippedTransactions.MONEY_LOCK.id();
    private static final String SESSION = ShippedTransactions.METERING.id();
    private static final String CLOSING = ShippedTransactions.CLOSING_V3.id();
    private static final long HOUR_MILLIS = 3_600_000;

    public static final String NO_MONEY = "the account cannot spend so much";

    private static final String AWAITING_MACHINE = "AWAITING_MACHINE";
    private static final String METERED = "METERED";
    private static final Set<String> GOING_ON = Set.of(AWAITING_MACHINE, METERED);

    private static final Map<String, String> REASONS = Map.of(
            "TIME_IS_OVER", "the time was over",
            "UNPAID", "the provider has got no receipts for longer than a VM may pause",
            "MONEY_IS_OVER", "the locked amount is spent",
            "UNSERVED", ProviderFaults.UNSERVED,
            "NO_MACHINE", "the provider did not create the VM in time",
            "MACHINE_DIED", ProviderFaults.HALTED,
            "PROVIDER_LEAVES", ProviderFaults.LEFT);

    /** Where a lock is still being made; the next one of the account has to wait for it. */
    private static final Set<String> LOCKING = Set.of("CHECKING_FUNDS", "REQUESTING", "DRAFTING", "PROPOSING", "WHOLE");

    private final LivePeer peer;
    private final Predicate<PeerId> connected;
    private final LockQueue locks = new LockQueue(this::neverBegan);
    private final Set<Hash> refused = ConcurrentHashMap.newKeySet();

    /** What has last held up each session that has not gone on since. */
    private final Map<Hash, HoldUp> heldUp = new ConcurrentHashMap<>();

    /** @param connected whether a peer can be reached */
    public MeteredPayment(LivePeer peer, Predicate<PeerId> connected) {
        this.peer = peer;
        this.connected = connected;
        peer.book().listen(this);
    }

    @Override
    public Optional<String> conflict(PeerId provider) {
        return peer.book().conflict(provider);
    }

    @Override
    public void begin(Purchase purchase) {
        Optional<String> conflict = conflict(purchase.provider());
        if (conflict.isPresent()) {
            throw new RentException(conflict.get());
        }
        long usedMillis = (long) (purchase.amountMicros() / (double) purchase.microsPerHour() * HOUR_MILLIS);
        ValueList meters = ValueList.of(purchase.mayLeave() ? meters(purchase.provider()) : List.of());
        locks.add(
                purchase.session(),
                () -> trigger(
                        new SessionKey(LOCK, purchase.session(), CONSUMER),
                        "lock",
                        purchase.salt(),
                        purchase.provider(),
                        new Value.Int(purchase.amountMicros()),
                        new Value.Int(purchase.microsPerHour()),
                        new Value.Timestamp(peer.nowMillis() + usedMillis + Offer.BOOT_MILLIS),
                        meters));
    }

    private void neverBegan(Hash session) {
        refused.add(session);
    }

    /** Five whom this node believes, those first who are there, or nobody: so many sign what is owed while it is away. */
    private List<PeerId> meters(PeerId provider) {
        List<PeerId> believed = look(own -> own.ledger().meters()).stream()
                .filter(meter -> !meter.equals(provider))
                .sorted(Comparator.comparing(meter -> !connected.test(meter)))
                .limit(MoneyLock.CABAL)
                .toList();
        return believed.size() == MoneyLock.CABAL ? believed : List.of();
    }

    @Override
    public String obstacle() {
        return peer.terms().awaitsBase()
                ? "this node pays nothing until it has its network's base; \"omerta node status\" says for whom it waits"
                : look(own -> own.ledger().node().backlogRefusal()).orElse("");
    }

    @Override
    public Optional<String> shortfall(long amountMicros) {
        return look(own -> Advice.shortfall(own, amountMicros)).map(why -> NO_MONEY + ": " + why);
    }

    @Override
    public String unconfirmed() {
        return look(Advice::missingFunds);
    }

    @Override
    public long firmMillis() {
        return Advice.FIRM_MILLIS;
    }

    @Override
    public String notFirmSoon(Hash session) {
        return Advice.notFirmSoon(holdUp(session));
    }

    @Override
    public Optional<HoldUp> holdUp(Hash session) {
        Configuration metering = machine(SESSION, session);
        if (metering == null || !GOING_ON.contains(metering.state().name())) {
            return Optional.empty();
        }
        boolean standsStill = metering.state().name().equals(AWAITING_MACHINE)
                ? beginsLater(metering)
                : new Metering(metering).isPaused();
        Optional<HoldUp> why = standsStill && metering.variable("lock_hash") instanceof Hash lock
                ? look(own -> Advice.holdUp(own, lock, connected))
                : Optional.empty();
        heldUp.keySet().removeIf(forgotten -> machine(SESSION, forgotten) == null);
        heldUp.compute(session, (same, former) -> why.orElse(null));
        return why;
    }

    private <T> T look(Function<Peer, T> question) {
        try {
            return peer.look(question).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RentException("interrupted", e);
        } catch (ExecutionException e) {
            throw new RentException("the node does not answer: " + e.getMessage(), e);
        }
    }

    private void trigger(SessionKey session, String trigger, Value... arguments) {
        command(new SessionCommand.Trigger(session, trigger, List.of(arguments)));
    }

    private void command(SessionCommand command) {
        if (!peer.command(command)) {
            throw new RentException("the node is too busy to take a command; try again in a moment");
        }
    }

    @Override
    public void moved(SessionKey session, Configuration machine) {
        if (session.transaction().equals(LOCK)
                && session.role().equals(CONSUMER)
                && !machine.state().initial()
                && !LOCKING.contains(machine.state().name())) {
            locks.done(session.session());
        }
    }

    private static boolean beginsLater(Configuration session) {
        return new Metering(session).beginsLater();
    }

    @Override
    public Standing standing(Hash session) {
        Configuration metering = machine(SESSION, session);
        Configuration closing = machine(CLOSING, session);
        if (closing != null && !closing.state().initial()) {
            boolean over = closing.state().terminal();
            return new Standing(
                    over ? Stage.OVER : Stage.SETTLING,
                    reason(session, metering),
                    over ? SessionPayment.micros(closing) : 0);
        }
        if (metering != null && !metering.state().initial()) {
            return switch (metering.state().name()) {
                case AWAITING_MACHINE -> new Standing(Stage.LOCKED, "", 0);
                case METERED -> new Standing(Stage.RUNNING, "", 0);
                default -> new Standing(Stage.SETTLING, reason(session, metering), 0);
            };
        }
        Configuration lock = machine(LOCK, session);
        if (lock != null && lock.state().terminal()) {
            String why = lock.variable("reason") instanceof Text text ? text.text() : "";
            return new Standing(
                    Stage.OVER, why.isEmpty() ? "the lock failed" : explained(why), 0, why.equals(NO_MONEY));
        }
        return refused.contains(session)
                ? new Standing(Stage.OVER, "the node is too busy to take a command; try again in a moment", 0)
                : new Standing(Stage.LOCKING, "", 0);
    }

    private String explained(String reason) {
        return reason.equals(NO_MONEY)
                ? reason
                        + ". A rental locks the price of all its time, and what it does not use is free at its end: ask for less time, or see what is free, with \"omerta node wallet\""
                : reason;
    }

    @Override
    public Optional<Made> made(Hash session) {
        Configuration metering = machine(SESSION, session);
        return metering != null
                        && metering.state().name().equals(METERED)
                        && metering.variable("machine") instanceof PeerId key
                        && metering.variable("tunnel_key") instanceof ByteString madeOf
                ? Optional.of(new Made(key, madeOf))
                : Optional.empty();
    }

    @Override
    public boolean knows(Hash session) {
        return machine(LOCK, session) != null || machine(SESSION, session) != null || machine(CLOSING, session) != null;
    }

    @Override
    public Optional<Metering> metering(Hash session) {
        return Optional.ofNullable(machine(SESSION, session))
                .filter(machine -> !machine.state().initial())
                .map(Metering::new);
    }

    @Override
    public boolean sync() {
        return peer.lookWhenSynced(synced -> true)
                .exceptionally(stopped -> false)
                .join();
    }

    @Override
    public void renews(Hash next, Hash current) {
        Stage stage = standing(next).stage();
        if (stage == Stage.LOCKED || stage == Stage.RUNNING) {
            metering(current).ifPresent(before -> command(before.continuedBy(next)));
        }
    }

    /** Why a session has ended, if not because its consumer wanted it. */
    private String reason(Hash session, @Nullable Configuration metering) {
        if (metering == null || !(metering.variable("reason") instanceof Value.EnumMember reason)) {
            return "";
        }
        HoldUp held = heldUp.get(session);
        if (held != null && (reason.name().equals("UNPAID") || reason.name().equals("NO_MACHINE"))) {
            return held.text();
        }
        return REASONS.getOrDefault(reason.name(), "");
    }

    private @Nullable Configuration machine(String transaction, Hash session) {
        return peer.book()
                .machine(new SessionKey(transaction, session, CONSUMER))
                .orElse(null);
    }

    @Override
    public void end(Hash session) {
        Configuration metering = machine(SESSION, session);
        if (metering != null && GOING_ON.contains(metering.state().name()) && !new Metering(metering).isStopping()) {
            trigger(new SessionKey(SESSION, session, CONSUMER), "stop", new Value.EnumMember("DONE"));
        }
    }

    @Override
    public Fleet.Leave leave(Hash session, long limitMicros, long untilMillis) {
        Configuration metering = machine(SESSION, session);
        if (metering == null || !metering.state().name().equals(METERED)) {
            return Fleet.Leave.ASKED;
        }
        Metering left = new Metering(metering);
        if (!left.isDetached()) {
            trigger(
                    new SessionKey(SESSION, session, CONSUMER),
                    "leave",
                    new Value.Int(limitMicros),
                    new Value.Timestamp(untilMillis));
            return Fleet.Leave.ASKED;
        }
        if (left.isCovered()) {
            return Fleet.Leave.GOES_ON;
        }
        return left.isAnswered() ? Fleet.Leave.TOO_SHORT : Fleet.Leave.ASKED;
    }

    @Override
    public void fetched(Hash session) {
        if (metering(session).filter(each -> each.isFetchDue(peer.nowMillis())).isPresent()) {
            // A node that is too busy for it is asked again after the next fetch.
            boolean unused = peer.command(
                    new SessionCommand.Trigger(new SessionKey(SESSION, session, CONSUMER), "fetched", List.of()));
        }
    }
}
