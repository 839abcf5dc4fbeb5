package io.omerta.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.RiskAccount;
import java.util.Arrays;
import java.util.List;

/** Nodes and simulators share a provider's decisions, so nobody else may use the steps that those are made of. */
final class SingleDecisions {
    private SingleDecisions() {}

    static List<ArchRule> rules() {
        return List.of(
                only(RiskAccount.class, Belief.class, "risk", "settle", "put", "earned", "lose", "allow", "exclude"));
    }

    /** Covers calls and method references. */
    private static ArchRule only(Class<?> caller, Class<?> owner, String... methods) {
        List<String> names = List.of(methods);
        for (String name : names) {
            if (Arrays.stream(owner.getMethods())
                    .noneMatch(method -> method.getName().equals(name))) {
                throw new IllegalArgumentException(
                        owner.getSimpleName() + " has no method " + name + "; update this rule");
            }
        }
        return ArchRuleDefinition.noClasses()
                .that()
                .doNotBelongToAnyOf(caller)
                .and()
                .doNotBelongToAnyOf(owner)
                .should()
                .accessTargetWhere(DescribedPredicate.<JavaAccess<?>>describe(
                        names.toString(),
                        access -> access.getTargetOwner().isEquivalentTo(owner) && names.contains(access.getName())))
                .as("only " + caller.getSimpleName() + " may call " + names + " of " + owner.getSimpleName());
    }
}
