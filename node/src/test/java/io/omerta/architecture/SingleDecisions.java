package io.omerta.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Inquiry;
import io.omerta.protocol.money.books.LockChecks;
import io.omerta.protocol.money.books.Testimony;
import io.omerta.protocol.money.risk.ProviderPolicy;
import java.util.Arrays;
import java.util.List;

/** Nodes and simulators share a provider's and a juror's decisions, so nobody else may use the steps that those are made of. */
final class SingleDecisions {
    private SingleDecisions() {}

    static List<ArchRule> rules() {
        return List.of(
                only(
                        List.of(RiskAccount.class, ProviderPolicy.class),
                        Belief.class,
                        "risk",
                        "riskWith",
                        "canRisk",
                        "raise",
                        "settle",
                        "put",
                        "earned",
                        "lose",
                        "allow",
                        "exclude"),
                only(
                        ProviderPolicy.class,
                        LockChecks.class,
                        "beginning",
                        "beginningOfNew",
                        "refusal",
                        "refusalOfNew",
                        "riskMicros"),
                only(ProviderPolicy.class, Books.class, "relies", "earnsBelief"),
                only(Testimony.class, Books.class, "cannotJudge"),
                only(Testimony.class, Inquiry.class, "hear", "abstain"));
    }

    private static ArchRule only(Class<?> caller, Class<?> owner, String... methods) {
        return only(List.of(caller), owner, methods);
    }

    /** Covers calls and method references. */
    private static ArchRule only(List<Class<?>> callers, Class<?> owner, String... methods) {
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
                .doNotBelongToAnyOf(callers.toArray(Class<?>[]::new))
                .and()
                .doNotBelongToAnyOf(owner)
                .should()
                .accessTargetWhere(DescribedPredicate.<JavaAccess<?>>describe(
                        names.toString(),
                        access -> access.getTargetOwner().isEquivalentTo(owner) && names.contains(access.getName())))
                .as("only " + callers.stream().map(Class::getSimpleName).toList() + " may call " + names + " of "
                        + owner.getSimpleName());
    }
}
