package io.omerta.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerSetup;

/** One package starts and restores simulated full nodes, so that a mishap or an attacker is written once for all workloads. */
final class OneHost {
    private OneHost() {}

    static ArchRule rule() {
        return noClasses()
                .that()
                .resideInAnyPackage("io.omerta.sim..", "io.omerta.scenarios..")
                .and()
                .resideOutsideOfPackage("io.omerta.sim.network.world")
                .should()
                .accessTargetWhere(describe("starts or restores a peer", OneHost::startsOrRestores));
    }

    private static boolean startsOrRestores(JavaAccess<?> access) {
        return (access.getTargetOwner().isEquivalentTo(Peer.class)
                        && access.getName().equals("<init>"))
                || (access.getTargetOwner().isEquivalentTo(LedgerSetup.class)
                        && access.getName().equals("markRestored"));
    }
}
