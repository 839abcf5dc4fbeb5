package io.omerta.architecture;

import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.util.List;
import java.util.stream.IntStream;

/** The ledger's packages in the order in which its description lists them. Each imports only those before it. */
final class LedgerParts {
    private static final List<String> PACKAGES = List.of("store", "ledger", "statement", "exchange", "node", "fuzz");

    private LedgerParts() {}

    static List<ArchRule> rules() {
        return IntStream.range(1, PACKAGES.size())
                .mapToObj(later -> usesNone(PACKAGES.get(later - 1), PACKAGES.subList(later, PACKAGES.size())))
                .toList();
    }

    private static ArchRule usesNone(String part, List<String> later) {
        return ArchRuleDefinition.noClasses()
                .that()
                .resideInAPackage(name(part))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(later.stream().map(LedgerParts::name).toArray(String[]::new))
                .as(part + " uses none of " + later);
    }

    private static String name(String part) {
        return "io.omerta.protocol.v3." + part;
    }
}
