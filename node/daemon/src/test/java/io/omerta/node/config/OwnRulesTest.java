package io.omerta.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OwnRulesTest {
    private static NodeConfig read(String text) {
        return NodeConfig.read("omerta.yaml", text);
    }

    private static String refusal(String text) {
        return String.valueOf(
                assertThrows(InvalidConfigException.class, () -> read(text)).getMessage());
    }

    @Test
    void withoutSettingsANodeHasTheStandardRules() {
        assertEquals(RuleSet.STANDARD, NodeConfig.initial().rules());
    }

    @ParameterizedTest
    @EnumSource
    void anOwnerSetsExactlyTheRulesThatNeedNoAgreement(ProtocolRule rule) {
        long other = rule.standard() + rule.step();
        String text = "rules:\n  " + rule.key() + ": " + rule.text(other);

        if (rule.isAgreed()) {
            assertTrue(
                    refusal(text).matches("omerta.yaml:2:.*rules." + rule.key() + " .*all members must agree on it.*"),
                    refusal(text));
        } else {
            assertEquals(RuleSet.STANDARD.with(rule, other), read(text).rules());
            assertEquals(List.of("rules." + rule.key()), NodeConfig.initial().needingRestart(read(text)));
            assertEquals(
                    RuleSet.STANDARD, NodeConfig.initial().reloaded(read(text)).rules());
        }
    }

    @Test
    void twoKeysLeadToOneValueAndCannotBeCombined() {
        assertEquals(
                read("rules: {member_trust: 5 h, forgiven_share: 0.25}").rules(),
                read("machines: {member_trust: 5 h}\nrenting: {forgiven_share: 25 %}")
                        .rules());
        assertTrue(refusal("rules: {member_trust: 5 h}\nmachines: {member_trust: 6 h}")
                .contains("machines.member_trust and rules.member_trust set the same value"));
    }

    @Test
    void badValuesAreRefusedWithWhatIsAllowed() {
        assertTrue(refusal("rules: {risk_period: 7 d}")
                .contains("rules.risk_release (14 d) must not exceed rules.risk_period (7 d)"));
        assertTrue(refusal("rules: {price_fall: 3}").contains("price_fall must be 0 to 1, but is 3"));
        assertTrue(refusal("rules: {complaint_life: 30}").contains("in ms, s, min, h or d"));
        assertTrue(refusal("rules: {risk_budget: -1}").contains("must not be negative"));
        assertTrue(refusal("rules: {price_fal: 0.1}").contains("did you mean rules.price_fall?"));
    }
}
