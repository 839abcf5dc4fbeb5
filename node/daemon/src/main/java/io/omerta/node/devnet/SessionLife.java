package io.omerta.node.devnet;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The life of a session in a devnet, and what peers can find out of each other afterwards: transactions 00 to 05. Everything
 * is set off as the owner of a node would.
 */
public final class SessionLife {
    /** What the consumer sets aside, and the most that it pays for an hour, in micro-credits. */
    private static final long AMOUNT = 10_000_000;

    private static final long RATE_MAX = 2_000_000;
    private static final long LOCK_MILLIS = 3_600_000;

    private static final int CONSUMER = 1;
    private static final int PROVIDER = 2;
    private static final int ASKING = 3;

    private final List<Member> members;
    private final long sessionMillis;
    private final Owners owners;
    private final Consumer<String> say;
    private final Hasher hasher = new Sha256Hasher();
    private final SecureRandom random = new SecureRandom();
    private final long beganNanos = System.nanoTime();

    /**
     * @param members all connected
     * @param sessionMillis how long the consumer uses its machine
     * @param patienceMillis how long each step may take
     * @param say takes a line for each thing that has happened
     */
    public SessionLife(List<Member> members, long sessionMillis, long patienceMillis, Consumer<String> say) {
        this.members = members;
        this.sessionMillis = sessionMillis;
        this.owners = new Owners(members, patienceMillis);
        this.say = say;
    }

    /**
     * Lives through all of it.
     *
     * @throws StepFailedException if something does not happen in time, or otherwise than it should
     */
    public void run() throws InterruptedException, StepFailedException {
        becameFirm(usedMachine());
        queriedEntries();
        comparedLedgers();
        checkedHealth();
        tell("messages by transaction: " + messages());
    }

    private static SessionKey key(ShippedTransactions transaction, Hash session, String role) {
        return new SessionKey(transaction.id(), session, role);
    }

    /** A session from the lock to the closing. */
    private Hash usedMachine() throws InterruptedException, StepFailedException {
        ByteString salt = salt();
        Hash session = session(CONSUMER, salt);
        long askedNanos = System.nanoTime();
        owners.trigger(
                CONSUMER,
                key(ShippedTransactions.MONEY_LOCK, session, "Consumer"),
                "lock",
                salt,
                members.get(PROVIDER).id(),
                new Value.Int(AMOUNT),
                new Value.Int(RATE_MAX),
                new Value.Timestamp(System.currentTimeMillis() + LOCK_MILLIS),
                ValueList.of());
        SessionKey lock = key(ShippedTransactions.MONEY_LOCK, session, "Consumer");
        owners.awaitState(CONSUMER, lock, "LOCKED", "DONE");
        long rate = number(owners.variable(CONSUMER, lock, "lock"), "rate");
        tell("00 escrow lock: " + members.get(CONSUMER).name() + " has locked " + credits(AMOUNT) + " for "
                + members.get(PROVIDER).name() + ", at " + credits(rate) + " an hour");
        owners.awaitState(CONSUMER, key(ShippedTransactions.METERING, session, "Consumer"), "METERED");
        tell(String.format(
                Locale.ROOT,
                "01 attestation: the VM runs and is paid for by the second, %.1f s after the request",
                (System.nanoTime() - askedNanos) / 1e9));
        Thread.sleep(sessionMillis);
        owners.trigger(
                CONSUMER, key(ShippedTransactions.METERING, session, "Consumer"), "stop", new Value.EnumMember("DONE"));
        owners.awaitState(CONSUMER, key(ShippedTransactions.CLOSING_V3, session, "Consumer"), "PAID");
        owners.awaitState(PROVIDER, key(ShippedTransactions.CLOSING_V3, session, "Provider"), "CLOSED", "DONE");
        long paid = closed(CONSUMER, session, "Consumer");
        Owners.require(paid == closed(PROVIDER, session, "Provider"), "consumer and provider hold different closings");
        tell("02 settlement: " + credits(paid) + " are paid, and nobody had to agree; the rest is free at once");
        return session;
    }

    private long closed(int member, Hash session, String role) {
        return number(owners.variable(member, key(ShippedTransactions.CLOSING_V3, session, role), "closing"), "total");
    }

    /** A witness testifies at once only if it has not done so for ten minutes, so the closing will follow later. */
    private void becameFirm(Hash session) throws InterruptedException, StepFailedException {
        Hash lock =
                (Hash) owners.variable(CONSUMER, key(ShippedTransactions.MONEY_LOCK, session, "Consumer"), "lock_hash");
        long paid = closed(CONSUMER, session, "Consumer");
        for (Member member : members) {
            owners.await(
                    member.name() + " counts the payment, and the lock as firm",
                    () -> Owners.look(member, peer -> {
                        History history = peer.ledger().node().history();
                        return history.firm().counts(lock) && history.ledger().paidMicros(lock) == paid;
                    }));
        }
        tell("ledger: all " + members.size() + " nodes count the payment, and the witnesses have made its lock firm");
    }

    private void queriedEntries() throws InterruptedException, StepFailedException {
        askProvider(ShippedTransactions.ENTRIES, "Requester", "query", "COMPLETE");
        tell("03 state query: " + members.get(PROVIDER).name() + " has shown "
                + members.get(ASKING).name() + " the entries of "
                + members.get(CONSUMER).name());
    }

    private void comparedLedgers() throws InterruptedException, StepFailedException {
        askProvider(ShippedTransactions.COMPARISON, "Auditor", "audit", "CLEAN");
        tell("04 state audit: " + members.get(PROVIDER).name() + " holds no proof against "
                + members.get(CONSUMER).name());
    }

    private void askProvider(ShippedTransactions transaction, String role, String trigger, String end)
            throws InterruptedException, StepFailedException {
        ByteString salt = salt();
        SessionKey question = key(transaction, session(ASKING, salt), role);
        owners.trigger(
                ASKING,
                question,
                trigger,
                salt,
                members.get(PROVIDER).id(),
                members.get(CONSUMER).id());
        owners.awaitState(ASKING, question, end);
    }

    /** A member has no witnesses of its own, so it asks any peers. */
    private void checkedHealth() throws InterruptedException, StepFailedException {
        ByteString salt = salt();
        SessionKey check = key(ShippedTransactions.WITNESS_HEALTH, session(CONSUMER, salt), "Owner");
        ValueList asked = others(CONSUMER, PROVIDER);
        owners.trigger(CONSUMER, check, "check", salt, asked);
        owners.awaitState(CONSUMER, check, "DONE");
        int answered = ((ValueList) owners.variable(CONSUMER, check, "answered")).size();
        Owners.require(answered == asked.size(), "of " + asked.size() + " peers " + answered + " answer");
        tell("05 health check: all " + answered + " peers of "
                + members.get(CONSUMER).name() + " answer");
    }

    private ValueList others(Integer... without) {
        List<Integer> left = List.of(without);
        return ValueList.of(members.stream()
                .filter(member -> !left.contains(members.indexOf(member)))
                .<PeerId>map(Member::id)
                .limit(5)
                .toList());
    }

    /** Taken by the machines of all nodes. */
    private Map<String, Long> messages() {
        TreeMap<String, Long> sum = new TreeMap<>();
        members.forEach(member -> member.peer()
                .book()
                .messages()
                .forEach((transaction, count) -> sum.merge(transaction, count, Long::sum)));
        return sum;
    }

    private static Value field(Value struct, String name) {
        Value value = struct instanceof Struct known ? known.get(name) : null;
        return value == null ? Value.Absent.INSTANCE : value;
    }

    private static long number(Value struct, String name) {
        return field(struct, name) instanceof Value.Int number ? number.value() : -1;
    }

    private static String credits(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " credits";
    }

    private Hash session(int member, ByteString salt) {
        return SessionId.of(members.get(member).id(), salt, hasher);
    }

    private ByteString salt() {
        byte[] bytes = new byte[Hash.BYTES];
        random.nextBytes(bytes);
        return ByteString.of(bytes);
    }

    private void tell(String what) {
        say.accept(String.format(Locale.ROOT, "%6.1f s  %s", (System.nanoTime() - beganNanos) / 1e9, what));
    }
}
