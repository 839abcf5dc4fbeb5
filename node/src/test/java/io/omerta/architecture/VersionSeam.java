package io.omerta.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.peer.Recovery;
import java.util.List;

/** Keeps the frozen code, protocol v1 and the ledger of v2, out of the modules that have it on their class path. */
final class VersionSeam {
    private static final DescribedPredicate<JavaClass> V1 =
            resideInAnyPackage("..protocol.v1..", "..protocol.audit", "..protocol.ledger", "..protocol.trust");
    private static final DescribedPredicate<JavaClass> MIGRATION = resideInAnyPackage("..migration");
    private static final DescribedPredicate<JavaClass> ADAPTERS =
            ModuleArrows.named("ProtocolV1", "V1Natives", "V1Knowledge", "SessionsV1", "V1SessionHosts");
    private static final DescribedPredicate<JavaClass> WIRING =
            ModuleArrows.named("Peer", "PeerParts", "SessionWorkload", "SessionNodes");

    private static final DescribedPredicate<JavaClass> V2_LEDGER = resideInAnyPackage(
            "..protocol.money.books",
            "..protocol.money.journal",
            "..protocol.money.ledger",
            "..protocol.money.risk",
            "..protocol.money.gossip",
            "..protocol.money.catchup",
            "..protocol.money.node");
    private static final DescribedPredicate<JavaClass> V2_RESERVE = resideInAnyPackage("..protocol.steward");

    /** {@code ProtocolV2}, and the classes whose names begin with V2. */
    private static final DescribedPredicate<JavaClass> V2_ADAPTERS = DescribedPredicate.describe(
            "are adapters of v2", type -> type.getName().matches(".*\\.(ProtocolV2|V2[A-Z]\\w*)(\\$.*)?"));

    /** Keeps a restored node from signing a second lock in one place, which only v2 punishes. */
    private static final DescribedPredicate<JavaClass> RESTORE_GUARD =
            belongToAnyOf(Recovery.class).or(ModuleArrows.named("LockFetches", "NodeRestore", "RestoreText"));

    /** A steward's payouts from its reserve, and their audit. */
    private static final DescribedPredicate<JavaClass> PAYOUTS = resideInAnyPackage("..node.supply");

    private static final DescribedPredicate<JavaClass> RESERVE_COMMANDS =
            ModuleArrows.named("NodeSupply", "NodeGrants", "ReserveStatus", "MarketStatus", "AuditReport");

    /** Workloads that are built on v2's own classes: payments, attack plans and the economy of nodes. */
    private static final DescribedPredicate<JavaClass> V2_MODELS =
            resideInAnyPackage("..sim.network.payment", "..sim.network.plan.run", "..sim.economics.nodes");

    /** Choose a node's ledger by its setup. */
    private static final DescribedPredicate<JavaClass> LEDGER_CHOICE =
            ModuleArrows.named("LivePeer", "Acquaintances", "Club");

    /** Names one class of every module, only to find its jar. */
    private static final DescribedPredicate<JavaClass> MODULE_LIST = ModuleArrows.named("ProgramModules");

    private VersionSeam() {}

    static List<ArchRule> rules() {
        DescribedPredicate<JavaClass> ofV2 = V2_LEDGER
                .or(V2_RESERVE)
                .or(V2_ADAPTERS)
                .or(RESTORE_GUARD)
                .or(PAYOUTS)
                .or(V2_MODELS)
                .or(MODULE_LIST);
        return List.of(
                noClasses()
                        .that(not(ofV2.or(LEDGER_CHOICE)))
                        .should()
                        .dependOnClassesThat(V2_LEDGER)
                        .as("v2's ledger is used only by its adapters and models; all else uses PeerLedger"),
                noClasses()
                        .that(LEDGER_CHOICE)
                        .should()
                        .dependOnClassesThat(V2_LEDGER.and(not(belongToAnyOf(MoneySetup.class))))
                        .as("where a ledger is chosen, only its setup is used"),
                noClasses()
                        .that(not(ofV2.or(RESERVE_COMMANDS)))
                        .should()
                        .dependOnClassesThat(V2_RESERVE)
                        .as("v2's reserve is used only by its adapters and commands"),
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
