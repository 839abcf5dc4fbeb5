package io.omerta.protocol.transaction;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.stream.Stream;

/** Gives Java the values that the state machines run, whether a rule, a parameter or a changed file has set them. */
public final class TransactionRules {
    private TransactionRules() {}

    /** A rule that no transaction has keeps its value. */
    public static RuleSet of(RuleSet rules, List<TransactionSpec> transactions) {
        return rules.withParameters(rule -> transactions.stream()
                .filter(transaction -> has(transaction, rule))
                .map(transaction -> transaction.parameter(rule.name()))
                .flatMap(value -> value instanceof Value.Int millis ? Stream.of(millis.value()) : Stream.empty())
                .findFirst()
                .orElse(rules.get(rule)));
    }

    private static boolean has(TransactionSpec transaction, ProtocolRule rule) {
        return transaction.model().parameters().stream()
                .anyMatch(parameter -> parameter.name().equals(rule.name()));
    }
}
