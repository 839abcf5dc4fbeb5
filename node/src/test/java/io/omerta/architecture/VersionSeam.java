package io.omerta.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;

/** Keeps protocol v1 out of the modules that have it on their class path. */
final class VersionSeam {
    private static final DescribedPredicate<JavaClass> V1 =
            resideInAnyPackage("..protocol.v1..", "..protocol.audit", "..protocol.ledger", "..protocol.trust");
    private static final DescribedPredicate<JavaClass> MIGRATION = resideInAnyPackage("..migration");
    private static final DescribedPredicate<JavaClass> ADAPTERS =
            ModuleArrows.named("ProtocolV1", "V1Natives", "V1Knowledge", "SessionsV1", "V1SessionHosts");
    private static final DescribedPredicate<JavaClass> WIRING =
            ModuleArrows.named("Peer", "PeerParts", "SessionWorkload", "SessionNodes");

    /** Names one class of every module, only to find its jar. */
    private static final DescribedPredicate<JavaClass> MODULE_LIST = ModuleArrows.named("ProgramModules");

    private VersionSeam() {}

    static List<ArchRule> rules() {
        return List.of(
                noClasses()
                        .that(not(V1.or(ADAPTERS).or(MIGRATION).or(MODULE_LIST)))
                        .should()
                        .dependOnClassesThat(V1)
                        .as("v1 is used only by its adapters and the migration"),
                noClasses()
                        .that(not(WIRING.or(ADAPTERS).or(MIGRATION)))
                        .should()
                        .dependOnClassesThat(ADAPTERS)
                        .as("adapters of v1 are used only where nodes are assembled"));
    }
}
