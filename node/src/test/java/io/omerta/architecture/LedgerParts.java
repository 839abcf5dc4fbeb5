package io.omerta.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.money.ledger.OwnSignatures;
import io.omerta.protocol.money.ledger.RestoreGuard;
import java.util.List;
import java.util.stream.Stream;

/** The table of parts in money-v2.md. It has no cycle, and no part may use the package of the node that connects them. */
final class LedgerParts {
    private static final String MONEY = "io.omerta.protocol.money";
    private static final List<String> PACKAGES =
            List.of("books", "journal", "ledger", "risk", "gossip", "catchup", "node");

    /** The commands of {@link Books} that return a value. All its void methods are commands too. */
    private static final String LEDGER_COMMANDS = "hear|hearBeforeClaims|adopt";

    /** The same for the risk part. */
    private static final String RISK_COMMANDS =
            "takeEvents|joined|checked|convictMeters|nextAudit|begins|wouldBegin|risk|raise|payAhead|settle";

    private LedgerParts() {}

    static List<ArchRule> rules() {
        return List.of(
                uses("books"),
                uses("journal", "books"),
                uses("ledger", "books", "journal"),
                uses("risk", "books", "journal", "ledger"),
                uses("gossip", "books", "ledger", "risk"),
                uses("catchup", "books", "journal", "ledger", "risk"),
                noClasses()
                        .that()
                        .resideInAnyPackage(part("risk"), part("gossip"))
                        .should()
                        .dependOnClassesThat()
                        .belongToAnyOf(Ledger.class, OwnSignatures.class, RestoreGuard.class)
                        .orShould()
                        .accessTargetWhere(changes(Books.class, part("ledger"), LEDGER_COMMANDS))
                        .as("risk and gossip only read the ledger"),
                noClasses()
                        .that()
                        .resideInAnyPackage(part("gossip"), part("catchup"))
                        .should()
                        .accessTargetWhere(changes(Belief.class, part("risk"), RISK_COMMANDS))
                        .as("gossip and catchup only read risk"));
    }

    private static ArchRule uses(String part, String... allowed) {
        String[] others = PACKAGES.stream()
                .filter(other -> !other.equals(part) && Stream.of(allowed).noneMatch(other::equals))
                .map(LedgerParts::part)
                .toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAPackage(part(part))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others)
                .as(part + " uses only the parts " + List.of(allowed));
    }

    private static DescribedPredicate<JavaAccess<?>> changes(Class<?> state, String owner, String commands) {
        return DescribedPredicate.describe(
                "a command of " + owner,
                access -> (access.getTargetOwner().isEquivalentTo(state)
                                || access.getTargetOwner().getPackageName().equals(owner))
                        && access.getTarget() instanceof CodeUnitAccessTarget method
                        && !method.getName().equals("<init>")
                        && (method.getRawReturnType().isEquivalentTo(void.class)
                                || method.getName().matches(commands)));
    }

    private static String part(String name) {
        return MONEY + "." + name;
    }
}
