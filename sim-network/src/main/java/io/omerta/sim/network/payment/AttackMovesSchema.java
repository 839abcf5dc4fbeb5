package io.omerta.sim.network.payment;

import static io.omerta.sim.network.payment.PaymentsSchema.seconds;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.network.fault.NodeList;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Declares what an attacker owns and states. */
final class AttackMovesSchema {
    private static final int MOVES_MAX = 10_000;

    /** Stands for the number before. */
    private static final String PREVIOUS = "{n-1}";

    private static final Key<Long> TIMES = Key.withDefault(
            "times",
            new IntegerSchema(1, 10_000),
            "1",
            "Number of copies. In their names, \"{n}\" stands for the number of each, from 1, and"
                    + " \"{n-1}\" for the one before, so that a lock can follow it.");
    private static final Key<Long> EVERY =
            Key.withDefault("every", QuantitySchema.durationAtLeast(0), "0 s", "Interval between repetitions.");

    private static final Key<String> NAME =
            Key.required("name", TextSchema.free("a name", "thief"), "Name of the identity in moves.");
    private static final Key<Long> MONEY =
            Key.withDefault("money", QuantitySchema.moneyAtLeast(0), "0 cr", "Initial balance.");
    private static final Key<Long> DEALT = Key.withDefault(
            "dealt",
            QuantitySchema.moneyAtLeast(0),
            "0 cr",
            "Value of its trades with every honest peer on each of \"dealt_days\". After decay, this is their"
                    + " trust limit for it. A trusted attacker is also queried, and lies.");
    private static final Key<Long> DEALT_DAYS = Key.withDefault(
            "dealt_days", new IntegerSchema(1, 3_650), "1", "On how many days before the run it has traded with them.");
    private static final Key<List<List<AttackSpec.Account>>> ACCOUNTS = Key.withDefault(
            "accounts",
            new ListSchema<>(
                    "names",
                    ObjectSchema.of(
                            "a name", List.of(NAME, TIMES, MONEY, DEALT, DEALT_DAYS), AttackMovesSchema::accounts),
                    0,
                    1_000),
            "[]",
            "Attacker identities that have a history. Any other identity in a move is a free Sybil identity.");

    private static final Key<Long> AT =
            Key.required("at", QuantitySchema.durationAtLeast(0), "When the first honest peer receives it.");
    private static final Key<String> LOCK =
            Key.required("lock", TextSchema.free("a name", "first"), "Name of the lock in other moves.");
    private static final Key<String> BY =
            Key.required("by", TextSchema.free("a name", "thief"), "The account that pays.");
    private static final Key<String> AFTER = Key.withDefault(
            "after",
            TextSchema.free("a name", "first"),
            "\"\"",
            "The preceding lock; none for an account's first. Two locks with the same predecessor conflict.");
    private static final Key<List<String>> TO = Key.required(
            "to",
            new ListSchema<>("providers", TextSchema.free("a name", "node_0"), 1, 1_000),
            "The provider: a node or a Sybil identity. Several providers get conflicting locks, and learn of the"
                    + " others as late as gossip allows.");
    private static final Key<Long> AMOUNT =
            Key.required("amount", QuantitySchema.moneyAtLeast(0), "Amount locked, whether or not the account has it.");
    private static final Key<Long> FOR = Key.withDefault(
            "for", QuantitySchema.durationAtLeast(1_000_000_000), "12 h", "How long its provider may serve.");
    private static final Key<Long> SIGNED_BEFORE = Key.withDefault(
            "signed_before", QuantitySchema.durationAtLeast(0), "0 s", "By how much the lock is backdated.");
    private static final Key<Long> STARTS_IN = Key.withDefault(
            "starts_in", QuantitySchema.durationAtLeast(0), "0 s", "By how much the lock is postdated.");
    private static final Key<List<String>> WITNESSES = Key.withDefault(
            "witnesses",
            new ListSchema<>("witnesses", TextSchema.free("a name", "node_1"), 0, 5),
            "[]",
            "Five witnesses that must sign the account's next lock, or none. Nodes sign only one such lock; Sybil"
                    + " identities sign any.");
    private static final Key<Long> ALONE_AFTER = Key.withDefault(
            "alone_after", QuantitySchema.durationAtLeast(0), "24 h", "Term of the witnesses, from the lock's start.");
    private static final Key<List<String>> TOLD = Key.withDefault(
            "told",
            NodeList.of(0, 1_000),
            "[]",
            "Nodes that receive it at once; the others receive it as late as gossip allows. If empty, they are"
                    + " chosen at random.");
    private static final Key<Boolean> COUNTERSIGNED = Key.withDefault(
            "countersigned",
            new BooleanSchema(),
            "true",
            "Whether it is sent with the required witness signatures. Otherwise a \"countersign\" may follow.");

    private static final Key<String> OF_LOCK = Key.required("lock", TextSchema.free("a name", "first"), "Which lock.");
    private static final Key<Long> TOTAL =
            Key.required("total", QuantitySchema.moneyAtLeast(0), "Total claimed for the provider.");
    private static final Key<Boolean> LAST = Key.withDefault(
            "last", new BooleanSchema(), "false", "Whether it is a closing, which the provider has signed too.");

    private static final Key<List<List<AttackSpec.Move>>> MOVES = Key.withDefault(
            "moves",
            new ListSchema<>(
                    "moves",
                    UnionSchema.of(
                            "a move",
                            "type",
                            List.of(
                                    new UnionSchema.Kind<>(
                                            "lock",
                                            "An account's next lock, or one that conflicts with it.",
                                            ObjectSchema.of(
                                                            "a lock",
                                                            List.of(
                                                                    AT,
                                                                    TIMES,
                                                                    EVERY,
                                                                    LOCK,
                                                                    BY,
                                                                    AFTER,
                                                                    TO,
                                                                    AMOUNT,
                                                                    FOR,
                                                                    SIGNED_BEFORE,
                                                                    STARTS_IN,
                                                                    WITNESSES,
                                                                    ALONE_AFTER,
                                                                    TOLD,
                                                                    COUNTERSIGNED),
                                                            AttackMovesSchema::locks)
                                                    .checking(AttackMovesSchema::checkWitnesses)),
                                    new UnionSchema.Kind<>(
                                            "countersign",
                                            "The witnesses sign a lock that was sent without their signatures.",
                                            ObjectSchema.of(
                                                    "a countersignature",
                                                    List.of(AT, TIMES, EVERY, OF_LOCK, TOLD),
                                                    fields -> repeated(
                                                            fields,
                                                            number -> new AttackSpec.Countersign(
                                                                    at(fields, number),
                                                                    numbered(fields.get(OF_LOCK), number),
                                                                    fields.get(TOLD))))),
                                    new UnionSchema.Kind<>(
                                            "claim",
                                            "A receipt or closing published by one of the attacker's providers.",
                                            ObjectSchema.of(
                                                    "a claim",
                                                    List.of(AT, TIMES, EVERY, OF_LOCK, TOTAL, LAST, TOLD),
                                                    fields -> repeated(
                                                            fields,
                                                            number -> new AttackSpec.Claim(
                                                                    at(fields, number),
                                                                    numbered(fields.get(OF_LOCK), number),
                                                                    fields.get(TOTAL),
                                                                    fields.get(LAST),
                                                                    fields.get(TOLD))))))),
                    0,
                    MOVES_MAX),
            "[]",
            "The statements that the attacker publishes.");
    private static final Key<Long> DRAWN = Key.withDefault(
            "drawn",
            new IntegerSchema(0, 100),
            "0",
            "Additional random locks. They pay the first identity's money to honest providers and Sybil"
                    + " identities, with conflicting locks, receipts and closings close to the protocol's deadlines.");

    private static final Key<Long> TRIES = Key.withDefault(
            "tries",
            new IntegerSchema(1, 100_000),
            "1",
            "Budget of a hill-climbing search in each replication, which varies times, amounts and"
                    + " random locks against the same network. The most damaging attack is run.");

    static final SchemaNode<Long> GRACE_PERIOD = QuantitySchema.durationAtLeast(0)
            .refine((nanos, node, reading) -> {
                if (nanos % TimeUnit.DAYS.toNanos(1) != 0 || nanos > TimeUnit.DAYS.toNanos(MoneyTerms.GRACE_DAYS_MAX)) {
                    reading.problem(
                            node.span(),
                            reading.label() + " must be 0 to " + MoneyTerms.GRACE_DAYS_MAX + " whole days",
                            "give, for example, 14 d, or 0 d for none");
                }
                return nanos;
            });

    private static final Key<List<Long>> GRACES = Key.optional(
            "graces",
            new ListSchema<>("grace periods", GRACE_PERIOD, 0, 31),
            "the workload's \"grace\", if it rents from providers that require one",
            "Grace periods of which each of its locks gets one, at random. Peers refuse a lock with more than the workload's \"grace\"."
                    + " Without this key, an attack on honest providers offers that period if they require one.");

    static final Key<AttackSpec> ATTACK = Key.withDefault(
            "attack",
            ObjectSchema.of(
                            "an attack on money",
                            List.of(ACCOUNTS, MOVES, DRAWN, TRIES, GRACES),
                            fields -> new AttackSpec(
                                    joined(fields.get(ACCOUNTS)),
                                    joined(fields.get(MOVES)),
                                    fields.get(DRAWN).intValue(),
                                    fields.get(TRIES).intValue(),
                                    Objects.requireNonNullElse(fields.find(GRACES), List.<Long>of()).stream()
                                            .map(PaymentsSchema::seconds)
                                            .toList(),
                                    fields.isGiven(GRACES)))
                    .checking(AttackMovesSchema::checkReferences),
            "{}",
            "An attacker that has any number of Sybil identities and signs anything.");

    private AttackMovesSchema() {}

    private static <T> List<T> joined(List<List<T>> lists) {
        return lists.stream().flatMap(List::stream).toList();
    }

    private static List<AttackSpec.Move> repeated(Fields fields, IntFunction<AttackSpec.Move> move) {
        return IntStream.rangeClosed(1, fields.get(TIMES).intValue())
                .mapToObj(move)
                .toList();
    }

    private static long at(Fields fields, int number) {
        return Duration.ofNanos(fields.get(EVERY))
                .multipliedBy(number - 1)
                .plusNanos(fields.get(AT))
                .toSeconds();
    }

    private static String numbered(String text, int number) {
        return text.replace("{n}", Integer.toString(number)).replace(PREVIOUS, Integer.toString(number - 1));
    }

    private static List<AttackSpec.Account> accounts(Fields fields) {
        return IntStream.rangeClosed(1, fields.get(TIMES).intValue())
                .mapToObj(number -> new AttackSpec.Account(
                        numbered(fields.get(NAME), number),
                        fields.get(MONEY),
                        fields.get(DEALT),
                        fields.get(DEALT_DAYS).intValue()))
                .toList();
    }

    private static List<AttackSpec.Move> locks(Fields fields) {
        return repeated(fields, number -> lock(fields, number));
    }

    private static AttackSpec.Lock lock(Fields fields, int number) {
        return new AttackSpec.Lock(
                at(fields, number),
                numbered(fields.get(LOCK), number),
                numbered(fields.get(BY), number),
                number == 1 && fields.get(AFTER).contains(PREVIOUS) ? "" : numbered(fields.get(AFTER), number),
                fields.get(TO).stream().map(to -> numbered(to, number)).toList(),
                fields.get(AMOUNT),
                seconds(fields.get(FOR)),
                seconds(fields.get(STARTS_IN)) - seconds(fields.get(SIGNED_BEFORE)),
                fields.get(WITNESSES).stream()
                        .map(witness -> numbered(witness, number))
                        .toList(),
                seconds(fields.get(ALONE_AFTER)),
                fields.get(TOLD),
                fields.get(COUNTERSIGNED));
    }

    private static void checkWitnesses(Fields fields) {
        List<String> witnesses = fields.find(WITNESSES);
        if (witnesses != null && !witnesses.isEmpty() && new TreeSet<>(witnesses).size() != 5) {
            fields.problem(WITNESSES, "a lock names five different witnesses, or none", "");
        }
    }

    private static void checkReferences(Fields fields) {
        List<List<AttackSpec.Move>> listed = fields.find(MOVES);
        List<List<AttackSpec.Account>> accounts = fields.find(ACCOUNTS);
        if (listed == null || accounts == null) {
            return;
        }
        TreeSet<String> names = new TreeSet<>();
        joined(accounts).stream()
                .filter(account -> !names.add(account.name()))
                .findFirst()
                .ifPresent(account -> fields.problem(
                        ACCOUNTS,
                        "two accounts are called \"" + account.name() + "\"",
                        "rename one of them, or write \"{n}\" in the name of an account with copies"));
        List<AttackSpec.Move> moves = joined(listed);
        TreeSet<String> labels = new TreeSet<>();
        for (AttackSpec.Move move : moves) {
            if (move instanceof AttackSpec.Lock lock && !labels.add(lock.label())) {
                fields.problem(MOVES, "two locks are called \"" + lock.label() + "\"", "rename one of them");
            }
        }
        for (AttackSpec.Move move : moves) {
            String label = move instanceof AttackSpec.Lock lock
                    ? lock.after()
                    : move instanceof AttackSpec.Claim claim ? claim.lock() : ((AttackSpec.Countersign) move).lock();
            if (!label.isEmpty() && !labels.contains(label)) {
                fields.problem(
                        MOVES, "no lock is called \"" + label + "\"", "known locks: " + String.join(", ", labels));
            }
        }
        if (fields.get(DRAWN) > 0 && accounts.isEmpty()) {
            fields.problem(ACCOUNTS, "random locks need an account with money", "add \"{name: thief, money: 100 cr}\"");
        }
    }
}
