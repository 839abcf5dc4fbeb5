package io.omerta.scenarios.economy;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullNodesSchemaTest {
    private static final String ECONOMY = """
            schema_version: 3
            economy:
              type: nodes
              days: 10
              groups:
                - {name: members, count: 20, buys: {}, sells: {}}
                - {name: shops, count: 2, sells: {}}
            full_nodes: {members: {members: 3}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            full_nodes.faults=[{type: crash, at: 1 d, duration: 1 h, nodes: [members-7]}] | on the shared ledger; to run it in full, set full_nodes.members.members to 7
            full_nodes.faulty=[{nodes: {group: shops}, behaviour: idle-provider}] | set full_nodes.members.shops to 1
            full_nodes.moves=[{type: pay, at: 1 d, name: p, by: shops-2, to: members-1, amount: 1 cr}] | set full_nodes.members.shops to 2
            full_nodes.faults=[{type: crash, at: 1 d, duration: 1 h, nodes: [members-21]}] | unknown node id "members-21"
            full_nodes.faults=[{type: crash, at: 1 d, duration: 1 h, nodes: [shared]}] | stands for all members on the shared ledger
            full_nodes.faults=[{type: crash, at: 1 d, nodes: [members-1]}] | let it end by 10 d
            full_nodes.faulty=[{nodes: [members-1], behaviour: idle-provider, at: 10 d}] | let it end by 10 d
            full_nodes.faulty=[{nodes: [members-1], behaviour: idle-provider, confidants: [shared]}] | only a two-headed-consumer
            full_nodes.moves=[{type: pay, at: 11 d, name: p, by: members-2, to: members-1, amount: 1 cr}] | let it end by 10 d
            full_nodes.moves=[{type: pay, at: 1 d, name: p, by: shared, to: members-1, amount: 1 cr}] | can only be told
            full_nodes.moves=[{type: release, at: 1 d, lock: first}] | must name the entry of an earlier move
            full_nodes.moves=[{type: pay, at: 1 d, name: p, by: members-2, to: members-1, amount: 1 cr}, {type: claim, at: 1 d, lock: p}] | "p" is no lock
            full_nodes.members={member: 3} | unknown group "member"
            full_nodes.members.shops=3 | the group has at most 2 members
            full_nodes.members.members=0 | for none, remove full_nodes
            economy.prepaid=true | remove economy.prepaid
            economy={type: formulas} | has no nodes
            """)
    void wrongInputIsRefusedWithTheNextStep(String change, String expected) {
        String message = assertThrows(InvalidInputException.class, () -> Economies.load(ECONOMY, change))
                .getMessage();

        assertTrue(message.contains(expected), message);
    }

    @Test
    void rulesOfMessagesHaveAMeaningOnlyWithFullNodes() {
        Economies.load(ECONOMY, "rules.receipt_every=20 s");

        String message = assertThrows(
                        InvalidInputException.class, () -> Economies.load(Economies.SMALL, "rules.receipt_every=20 s"))
                .getMessage();
        assertTrue(message.contains("has no meaning"), message);
    }
}
