package io.omerta.scenarios.load.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.Examples;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Attack.Control;
import io.omerta.scenarios.model.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class AttackSchemaTest {
    private static final Scenario SCENARIO = Examples.load(Examples.ATTACK);

    @Test
    void aVariantKnowsWhetherItIsAControl() {
        assertEquals(List.of(), attackOf(0).controls());
        assertEquals(
                List.of(new Control("silent", List.of("many-ears", "repair"))),
                attackOf(1).controls());
    }

    @Test
    void aStatementIsAboutAMetricOrAProperty() {
        assertEquals(new Attack.Property("accounting"), attackOf(0).resisted().get(2));
        assertProblem("\"property\" cannot be combined with \"metric\"", "attack.resisted[2].metric=gossip.coverage");
        assertProblem("missing key \"metric\"", "attack.resisted[2]={}");
    }

    @Test
    void twoStatementsCannotHaveOneId() {
        assertProblem("have the id \"heard\"", "attack.resisted[1].id=heard");
    }

    @Test
    void aControlIsAVariant() {
        assertProblem("unknown variant \"silnt\"", "attack.controls[0].variant=silnt");
    }

    @Test
    void oneVariantAtLeastHasAllDefencesOn() {
        assertProblem("every variant is a control", "variants=[{name: silent}]");
    }

    @Test
    void aRateNeedsALimit() {
        assertProblem("has no limit on the share of", "attack.resisted[0].over=rate");
        assertProblem("add \"over: rate\"", "attack.resisted[1].over=every");
    }

    private static Attack attackOf(int variant) {
        Attack attack = SCENARIO.variants().get(variant).scenario().attack();
        assertNotNull(attack);
        return attack;
    }

    private static void assertProblem(String expected, String... overrides) {
        String message = Examples.messageOf(Examples.ATTACK, overrides);
        assertTrue(message.contains(expected), message);
    }
}
