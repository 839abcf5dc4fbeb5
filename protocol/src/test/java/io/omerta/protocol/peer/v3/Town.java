package io.omerta.protocol.peer.v3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Whole peers on a simulated network. Peer 0 is the steward. Messages take 40 ms. */
final class Town {
    static final long CREDIT = 1_000_000;
    static final long RATE = 6 * CREDIT;
    static final long FEE = LedgerTerms.STANDARD.feeMicros();
    static final long BALANCE = 100 * CREDIT;
    static final int MINUTE = 60;
    static final int HOUR = MoneyTerms.HOUR;
    static final int DAY = MoneyTerms.DAY;
    static final long NANOS_PER_MILLI = 1_000_000;

    static final List<TransactionSpec> TRANSACTIONS = Stream.of(ShippedTransactions.values())
            .map(ShippedTransactions::compile)
            .toList();

    private record Event(long atMillis, long order, Runnable action) {}

    final Hasher hasher = new Sha256Hasher();
    final SimulatedIdentities identities = new SimulatedIdentities(7);
    final Reader reader;
    final Programs programs;
    final List<Resident> residents = new ArrayList<>();

    /** Whether frames travel as bytes, as between live nodes. */
    boolean encodes;

    BiPredicate<Resident, Resident> isCut = (from, to) -> false;
    /** Sees each frame with its sender, and says whether it is lost. */
    BiPredicate<Resident, Parcel> isLost = (from, frame) -> false;

    /** Sees each frame just before its receiver takes it. */
    BiConsumer<Resident, Input.MessageReceived> beforeDelivery = (to, message) -> {};

    long nowMillis = 1_700_000_000_000L;
    long events;

    private final PriorityQueue<Event> queue =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMillis).thenComparingLong(Event::order));
    private long orders;
    private int salts;

    /** Peers that do not run yet. */
    Town(int size, LedgerTerms terms) {
        MoneyTerms locks = MoneyTerms.ofGrace(7L * DAY);
        reader = new Reader(new Network(Hash.ofWords(1, 2, 3, 4), locks, terms), hasher, identities.verifier());
        programs = Programs.of(TRANSACTIONS, hasher, identities.verifier(), 16, 16);
        for (int i = 0; i < size; i++) {
            ByteString secret = ByteString.of(new byte[] {(byte) i});
            residents.add(new Resident(
                    this, i, new NodeIdentity(identities.signer(i), hasher, identities.verifier(), secret)));
        }
    }

    /** A ring of listed members, of which the first are witnesses. */
    static Town founded(int size, int witnesses) {
        return new Town(size, LedgerTerms.STANDARD).found(size, witnesses, setup -> setup);
    }

    /** All have the same balance. The listed ones form a ring, and each of the others is linked to the steward. */
    Town found(int listed, int witnesses, UnaryOperator<LedgerSetup> choices) {
        return found(listed, witnesses, RATE, choices);
    }

    Town found(int listed, int witnesses, long rateMicros, UnaryOperator<LedgerSetup> choices) {
        Map<PeerId, Long> balances = new TreeMap<>();
        residents.forEach(resident -> balances.put(resident.id, BALANCE));
        Founding founding = Founding.of(reader, get(0).identity, ids(0, listed), ids(0, witnesses), balances);
        residents.forEach(each ->
                each.begin(founding.newStore(), store -> choices.apply(LedgerSetup.of(founding, store, rateMicros))));
        for (int i = 0; i < residents.size(); i++) {
            link(get(i), get(i < listed ? (i + 1) % listed : 0));
        }
        run(5);
        return this;
    }

    /** Peers with empty stores that all know each other, and follow a steward that has signed nothing yet. */
    static Town empty(int size) {
        return empty(size, HeapStore::new);
    }

    static Town empty(int size, Supplier<Store> stores) {
        Town town = new Town(size, LedgerTerms.STANDARD);
        town.follow(stores);
        return town;
    }

    void follow(Supplier<Store> stores) {
        PeerId founder = get(0).id;
        for (Resident resident : residents) {
            resident.begin(stores.get(), store -> LedgerSetup.of(reader, store, founder, RATE));
            resident.take(new MemberCommand.Follow(new Appointment(founder, "first")).toInput());
            residents.subList(0, resident.index).forEach(other -> link(resident, other));
        }
        run(5);
    }

    /** The same after the steward has admitted the first peers with a grant. From four on, that makes four witnesses. */
    static Town admitted(int size, int listed) {
        Town town = empty(size);
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, listed)));
        town.run(5);
        return town;
    }

    /** By the frame's tag. */
    static boolean isOfSession(Parcel frame) {
        return frame.bytes()[0] == 1;
    }

    static boolean isOfLedger(Parcel frame) {
        return frame.bytes()[0] == 7;
    }

    Resident get(int index) {
        return residents.get(index);
    }

    List<PeerId> ids(int from, int to) {
        return residents.subList(from, to).stream().map(resident -> resident.id).toList();
    }

    void link(Resident one, Resident other) {
        one.neighbours.add(other);
        other.neighbours.add(one);
        one.take(new PeerCommand.NeighbourJoined(other.id).toInput());
        other.take(new PeerCommand.NeighbourJoined(one.id).toInput());
    }

    /** Opens the links that a host keeps for its ledger. */
    void linkNeeded(Resident owner) {
        List<PeerId> needed = owner.ledger().neededPeers();
        residents.stream()
                .filter(other ->
                        needed.contains(other.id) && !owner.neighbours.contains(other) && !isCut.test(owner, other))
                .forEach(other -> link(owner, other));
    }

    /** Changes who is separated from the others, with no moment in which all are joined. */
    void resplit(Resident... side) {
        BiPredicate<Resident, Resident> wasCut = isCut;
        split(side);
        residents.forEach(one -> one.neighbours.stream()
                .filter(other -> wasCut.test(one, other) && !isCut.test(one, other))
                .forEach(other -> one.take(new PeerCommand.NeighbourJoined(other.id).toInput())));
    }

    /** Separates some peers from the others. Those that were neighbours notice it. */
    void split(Resident... side) {
        List<Resident> apart = List.of(side);
        isCut = (from, to) -> apart.contains(from) != apart.contains(to);
        forEachCutLink((one, other) -> one.take(new PeerCommand.NeighbourLeft(other.id).toInput()));
    }

    void heal() {
        List<Runnable> joins = new ArrayList<>();
        forEachCutLink((one, other) -> joins.add(() -> one.take(new PeerCommand.NeighbourJoined(other.id).toInput())));
        isCut = (from, to) -> false;
        joins.forEach(Runnable::run);
    }

    private void forEachCutLink(BiConsumer<Resident, Resident> action) {
        residents.forEach(one -> one.neighbours.stream()
                .filter(other -> isCut.test(one, other))
                .forEach(other -> action.accept(one, other)));
    }

    void after(long delayMillis, Runnable action) {
        queue.add(new Event(nowMillis + delayMillis, orders++, action));
    }

    void run(long seconds) {
        long untilMillis = nowMillis + 1_000 * seconds;
        while (!queue.isEmpty() && queue.peek().atMillis() <= untilMillis) {
            Event next = queue.remove();
            nowMillis = next.atMillis();
            next.action().run();
        }
        nowMillis = untilMillis;
    }

    /** Calls the trigger that begins a session, with a new salt before the arguments. */
    Hash begin(Resident owner, ShippedTransactions transaction, String role, String trigger, Value... arguments) {
        ByteString salt = ByteString.of(new byte[] {(byte) ++salts});
        Hash session = SessionId.of(owner.id, salt, hasher);
        owner.trigger(
                new SessionKey(transaction.id(), session, role),
                trigger,
                Stream.concat(Stream.of(salt), Stream.of(arguments)).toArray(Value[]::new));
        return session;
    }

    /** Every peer has the same statements and balances, and its invariants hold. */
    void assertAgreement() {
        for (Resident resident : residents) {
            assertEquals(List.of(), resident.ledger().checkInvariants());
            assertEquals(
                    get(0).node().archive().digest(), resident.node().archive().digest(), "peer " + resident.index);
            for (Resident account : residents) {
                assertEquals(get(0).balanceOf(account), resident.balanceOf(account));
            }
        }
    }

    /** They agree on terms and members too, and nothing waits. */
    void assertSettled() {
        assertAgreement();
        for (Resident resident : residents) {
            History history = resident.node().history();
            assertEquals(
                    get(0).node().history().offices().path(), history.offices().path(), "peer " + resident.index);
            assertEquals(get(0).members().listed(), resident.members().listed(), "peer " + resident.index);
            assertEquals(Map.of(), Obstacle.all(history), "peer " + resident.index);
        }
    }

    void assertPaymentsBecomeFirm(Resident payer, Resident payee) {
        int before = payer.payments.size();
        payer.pay(payee, CREDIT);
        run(11 * MINUTE);
        assertEquals(CREDIT, payee.firmMicros(payer.payments.get(before)));
    }
}
