package io.omerta.protocol.transaction;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Sessions of transactions 00, 01 and 05 with the powers that real attackers have: a member that says what it likes, a cabal that is the
 * attacker's own, statements that contradict each other, and such as come late or twice.
 */
final class MoneyExplorations {
    private static final int MEMBERS = 4;
    private static final String SIGNED = "{lock %s, signature known, witnessed []}";

    private MoneyExplorations() {}

    private static String members(String role) {
        StringBuilder members = new StringBuilder("[");
        for (int i = 1; i <= MEMBERS; i++) {
            members.append(i == 1 ? "" : ", ")
                    .append(role)
                    .append('[')
                    .append(i)
                    .append(']');
        }
        return members.append(']').toString();
    }

    private static String lock(String meters) {
        return "{account Consumer, before known, provider Provider, amount 100, rate 3600, start 1000000, serve_until 1300000,"
                + " witnesses [], alone_from 0, meters " + meters + ", offer known}";
    }

    private static Exploration of(ShippedTransactions shipped, Variant variant) {
        return Exploration.of(shipped.source().name().replaceFirst("^protocol/", ""), variant)
                .answer("within_rate", "true")
                .answer("hear_lock", "true")
                .answer("hear_line", "true")
                .answer("begins", "AT_ONCE");
    }

    static Exploration lock(Variant variant) {
        return of(ShippedTransactions.MONEY_LOCK, variant)
                .call("Consumer.lock(known, Provider, 100, 1, 1600000, [])")
                .answer("next_lock", "{before known, free 1000, line []}")
                .answer("has_room", "true")
                .answer("lock_grace", "1209600000")
                .answer("hourly_rate", "1")
                .answer("would_begin", "AT_ONCE")
                .answer("ahead_asked", "0")
                .answer("pays_ahead", "true")
                .answer("book_risk", "true");
    }

    private static Exploration metering() {
        String lock = lock(members("Meter"));
        // Calls and answers can name no hash of a lock and no signature: the lock has its session's name, and the
        // provider signs for the machine.
        Variant named = Variant.of(ShippedTransactions.METERING)
                // The checker's clock begins 1,000 s after the epoch, and a provider counts this period back from it.
                .with("STATE_EVERY = 3600 seconds", "STATE_EVERY = 900 seconds")
                .with("HASH(message.lock.lock)", "SESSION()")
                .with("lock_hash = HASH(lock)", "lock_hash = SESSION()")
                .with("answer vm_answer(SESSION(), message.nonce)", "answer SIGN(\"vm\", SESSION(), message.nonce)");
        return of(ShippedTransactions.METERING, named)
                .instances("Meter", MEMBERS)
                .ticks()
                .call("Consumer.begin(known, Provider, " + SIGNED.formatted(lock) + ", known, 30000, AT_ONCE)")
                .call("Provider.begin(known, " + lock + ", known, 30000)")
                .call("Provider.ready(Provider, known, \"machine\")")
                .call("Consumer.leave(90, 1200000)")
                .answer("is_connected", "true")
                .answer("forgiven_percent", "10")
                .answer("known_closing", "null")
                .answer("vm_answer", "known")
                .answer("keep_receipt", "true")
                .answer("keep_metered", "true")
                .answer("book_risk", "true")
                .answer("advance_limit", "90")
                .answer("lend", "90")
                .answer("end_credit", "0")
                .answer("risk_ahead", "true")
                .answer("settle_ahead", "0")
                .answer("convicted_meters", "[]");
    }

    static Exploration health(Variant variant) {
        return of(ShippedTransactions.WITNESS_HEALTH, variant)
                .instances("Witness", MEMBERS)
                .call("Owner.check(known, " + members("Witness") + ")")
                .answer("last_lock", "known")
                .answer("known_lock", "null")
                .answer("recall_lock", "true")
                .answer("note_health", "[]");
    }

    /** Each transaction with one liar, with two losses, and with what its attackers can do besides. */
    static Map<String, Exploration> all() {
        Map<String, Exploration> all = new LinkedHashMap<>();
        put(all, "00@2", "Provider", () -> lock(Variant.of(ShippedTransactions.MONEY_LOCK)));
        put(all, "01@2", "Meter", () -> metering().call("Consumer.stop(DONE)"));
        put(all, "05@2", "Witness", () -> health(Variant.of(ShippedTransactions.WITNESS_HEALTH)));
        all.put(
                "00@2, a consumer that lies twice",
                lock(Variant.of(ShippedTransactions.MONEY_LOCK)).byzantine("Consumer", 1, 2));
        all.put(
                "01@2, a provider with its own meters",
                metering().byzantine("Provider", 1, 2).byzantine("Meter", MEMBERS, 2));

        return all;
    }

    /** Each role of each transaction as the one that lies, twice, while a message may be lost. */
    static Map<String, Exploration> withEachLiar(ShippedTransactions transaction) {
        Map<String, Exploration> all = new LinkedHashMap<>();
        Variant.of(transaction)
                .model()
                .actors()
                .forEach(actor -> all.put(
                        transaction.id() + ", lying " + actor.name(),
                        session(transaction).byzantine(actor.name(), 1, 2).drops(1)));
        return all;
    }

    private static Exploration session(ShippedTransactions transaction) {
        return switch (transaction) {
            case MONEY_LOCK ->
                lock(Variant.of(transaction))
                        .call("Consumer.pay(known, Provider, 100)")
                        .answer("begins", "AT_ONCE|SOON|LATER|NEVER")
                        .ticks();
            case METERING -> metering();

            case WITNESS_HEALTH -> health(Variant.of(transaction));
            default -> throw new IllegalArgumentException(transaction + "  has its sessions in V3ExplorationTest");
        };
    }

    private static void put(
            Map<String, Exploration> all, String transaction, String role, Supplier<Exploration> exploration) {
        all.put(transaction + ", one liar", exploration.get().byzantine(role, 1, 1));
        all.put(transaction + ", two losses", exploration.get().drops(2));
        all.put(transaction + ", late and twice", exploration.get().duplicates(2));
    }
}
