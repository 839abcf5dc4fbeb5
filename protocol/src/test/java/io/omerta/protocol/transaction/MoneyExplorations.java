package io.omerta.protocol.transaction;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Sessions of version 2 with the powers that real attackers have: a member that says what it likes, a cabal that is the
 * attacker's own, statements that contradict each other, and such as come late or twice.
 */
final class MoneyExplorations {
    private static final int MEMBERS = 4;
    private static final String SIGNED = "{lock %s, signature known, witnessed []}";
    private static final String RECEIPT = "{lock known, total 100, signature known}";
    private static final String CLOSING =
            "{lock known, total 100, receipt " + RECEIPT + ", metered null, signature known}";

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

    private static Exploration of(ShippedTransactions shipped, Variant variant, String role) {
        return Exploration.of(shipped.source().name().replaceFirst("^protocol/", ""), variant)
                .instances(role, MEMBERS)
                .answer("within_rate", "true")
                .answer("hear_lock", "true")
                .answer("hear_line", "true")
                .answer("begins", "AT_ONCE");
    }

    static Exploration lock(Variant variant) {
        return of(ShippedTransactions.MONEY_LOCK, variant, "Witness")
                .set("WITNESSES_SIGN", MEMBERS - 1)
                .call("Consumer.lock(known, Provider, 100, 1, 1600000, [])")
                .answer(
                        "next_lock",
                        "{before known, signers " + members("Witness")
                                + ", alone_from 100000000, free 1000, witnesses [], line []}")
                .answer("has_room", "true")
                .answer("is_revised", "true")
                .answer("lock_grace", "1209600000")
                .answer("lacks_witnesses", "false")
                .answer("locks_at_once", "false")
                .answer("hourly_rate", "1")
                .answer("would_begin", "AT_ONCE")
                .answer("ahead_asked", "0")
                .answer("pays_ahead", "true")
                .answer("believed_peers", "[]")
                .answer("book_risk", "true")
                .answer("line_after", "[]")
                .answer("witness_lock", "known|null");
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
        return of(ShippedTransactions.METERING, named, "Meter")
                .ticks()
                .call("Consumer.begin(known, Provider, " + SIGNED.formatted(lock) + ", known, 30000, AT_ONCE)")
                .call("Provider.begin(known, " + lock + ", known, 30000)")
                .call("Provider.ready(Provider, known, \"machine\")")
                .call("Consumer.leave(90, 1200000)")
                .answer("is_revised", "true")
                .answer("is_connected", "true")
                .answer("forgiven_percent", "10")
                .answer("known_closing", "null")
                .answer("vm_answer", "known")
                .answer("keep_receipt", "true")
                .answer("keep_metered", "true")
                .answer("book_risk", "true")
                .answer("risk_ahead", "true")
                .answer("settle_ahead", "0")
                .answer("convicted_meters", "[]");
    }

    private static Exploration closing() {
        String lock = SIGNED.formatted(lock("[]"));
        return of(ShippedTransactions.CLOSING, Variant.of(ShippedTransactions.CLOSING), "Witness")
                .call("Provider.keep(known, Consumer, known)")
                .call("Provider.finish(Consumer, known, 100)")
                .call("Consumer.close(known, Provider, " + lock + ", known, 100)")
                .answer("known_lock", lock)
                .answer("known_closing", "null|" + CLOSING)
                .answer("newest_claim", "{lock " + lock + ", receipt " + RECEIPT + ", metered null}")
                .answer("own_closing", "null|" + CLOSING)
                .answer("hear_closing", "true")
                .answer("keep_receipt", "true")
                .answer("keep_claim", "true")
                .answer("show_claim", "true")
                .answer("receipt_keepers", members("Witness"));
    }

    static Exploration words(Variant variant) {
        return of(ShippedTransactions.WORDS, variant, "Witness")
                .call("Requester.query(known, " + members("Witness") + ", [known], [])")
                .answer("own_words", "[]|[{lock known, paid 0, cap 100, counts true}]")
                .call("Requester.fetch(known, Subject, Subject, known)")
                .answer("line_after", "[]")
                .answer("own_balances", "[]")
                .answer("hear_word", "true");
    }

    static Exploration evidence(Variant variant) {
        return of(ShippedTransactions.EVIDENCE, variant, "Witness")
                .call("Auditor.audit(known, Subject, " + members("Witness") + ", [Counterparty])")
                .answer("held_locks", "[]")
                .answer("held_closings", "[]")
                .answer("held_totals", "[]")
                .answer("hear_held", "true")
                .answer("contradictions", "[]|[{culprits [Subject], locks [], closings [], totals []}]");
    }

    static Exploration health(Variant variant) {
        return of(ShippedTransactions.WITNESS_HEALTH, variant, "Witness")
                .call("Owner.check(known, " + members("Witness") + ")")
                .answer("last_lock", "known")
                .answer("known_lock", "null")
                .answer("recall_lock", "true")
                .answer("note_health", "[]");
    }

    /** Each transaction with one liar, with two losses, and with what its attackers can do besides. */
    static Map<String, Exploration> all() {
        Map<String, Exploration> all = new LinkedHashMap<>();
        put(all, "00@2", "Witness", () -> lock(Variant.of(ShippedTransactions.MONEY_LOCK)));
        put(all, "01@2", "Meter", () -> metering().call("Consumer.stop(DONE)"));
        put(all, "02@2", "Witness", MoneyExplorations::closing);
        put(all, "03@2", "Witness", () -> words(Variant.of(ShippedTransactions.WORDS)));
        put(all, "04@2", "Witness", () -> evidence(Variant.of(ShippedTransactions.EVIDENCE)));
        put(all, "05@2", "Witness", () -> health(Variant.of(ShippedTransactions.WITNESS_HEALTH)));
        all.put(
                "00@2, a consumer with its own cabal",
                lock(Variant.of(ShippedTransactions.MONEY_LOCK))
                        .byzantine("Consumer", 1, 2)
                        .byzantine("Witness", MEMBERS, 2));
        all.put(
                "01@2, a provider with its own meters",
                metering().byzantine("Provider", 1, 2).byzantine("Meter", MEMBERS, 2));
        all.put("02@2, a provider that closes twice", closing().byzantine("Provider", 1, 2));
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
            case MONEY_LOCK -> lock(Variant.of(transaction))
                    .call("Consumer.pay(known, Provider, 100)")
                    .answer("begins", "AT_ONCE|SOON|LATER|NEVER")
                    .ticks();
            case METERING -> metering();
            case CLOSING -> closing();
            case WORDS -> words(Variant.of(transaction));
            case EVIDENCE -> evidence(Variant.of(transaction));
            case WITNESS_HEALTH -> health(Variant.of(transaction));
            default -> throw new IllegalArgumentException(transaction + " is not of version 2");
        };
    }

    private static void put(
            Map<String, Exploration> all, String transaction, String role, Supplier<Exploration> exploration) {
        all.put(transaction + ", one liar", exploration.get().byzantine(role, 1, 1));
        all.put(transaction + ", two losses", exploration.get().drops(2));
        all.put(transaction + ", late and twice", exploration.get().duplicates(2));
    }
}
