package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransactionRulesTest {
    @Test
    void theProtocolFilesHaveEachParameterWithItsDeclaredStandard() {
        List<TransactionSpec> shipped = Stream.of(ShippedTransactions.values())
                .map(ShippedTransactions::compile)
                .toList();
        RuleSet unlike = RuleSet.STANDARD.withParameters(rule -> -1);

        for (TransactionSpec transaction : shipped) {
            assertEquals(RuleSet.STANDARD, TransactionRules.of(RuleSet.STANDARD, List.of(transaction)));
        }
        assertEquals(
                List.<ProtocolRule>of(), TransactionRules.of(unlike, shipped).changed());
    }
}
