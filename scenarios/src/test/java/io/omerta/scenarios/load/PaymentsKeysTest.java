package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.network.payment.AttackSpec;
import io.omerta.sim.network.payment.PaymentsSpec;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the keys of the payments workload come to. */
class PaymentsKeysTest {
    private static PaymentsSpec load(String keys) {
        String text =
                "schema_version: 2\nnetwork: {preset: omerta, nodes: 5}\nworkload: {type: payments, " + keys + "}\n";
        return (PaymentsSpec) ScenarioLoader.loadText("test.yaml", text, Path.of(""), List.of())
                .mesh()
                .workload();
    }

    private static List<AttackSpec.Move> locks(String keys) {
        return load("attack: {moves: [{type: lock, lock: 'lock-{n}', by: thief, to: [mule], amount: 1 cr, " + keys
                        + "}]}")
                .attack()
                .moves();
    }

    @Test
    void witnessesAreNumberedLikeOtherNames() {
        AttackSpec.Lock second = (AttackSpec.Lock)
                locks("at: 0 s, times: 2, witnesses: ['liar-{n}', a, b, c, d]").get(1);

        assertEquals(List.of("liar-2", "a", "b", "c", "d"), second.witnesses());
    }

    @Test
    void partsOfSecondsBetweenMovesAddUp() {
        assertEquals(
                List.of(0L, 1L, 1L, 2L),
                locks("at: 500 ms, times: 4, every: 500 ms").stream()
                        .map(AttackSpec.Move::atSeconds)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "news: {within: 900 ms}|payments count in whole seconds",
                "news: {split_for: 900 ms}|payments count in whole seconds",
                "attack: {accounts: [{name: thief, times: 2, money: 1 cr}]}|two accounts are called \"thief\""
            })
    void whatWouldRunAsSomethingElseIsRefused(String keys, String message) {
        String said = String.valueOf(
                assertThrows(InvalidInputException.class, () -> load(keys)).getMessage());

        assertTrue(said.contains(message), said);
    }
}
