package io.omerta.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import io.omerta.node.file.DurableFile;
import java.io.File;
import java.nio.file.Files;
import java.util.List;

/** Files in a node's folder must survive a power cut, so only {@link DurableFile} replaces them. */
final class DurableWrites {
    private static final String[] NODE = {
        "io.omerta.node..", "io.omerta.mesh..", "io.omerta.cli.node..", "io.omerta.cli.agent.."
    };

    /** These write outside the node's folder: a user's download or job results, and scenarios beside their results. */
    private static final String OUTSIDE = "GuestFiles|swarm\\.ResultFiles|ScenarioTools";

    /** These write empty marks, pipes, logs, or files that no restart reads. */
    private static final String NO_STATE =
            "Holders|OfferPause|Job|Jobs|TaskFiles|ProcessMachines|Devnet|DebianPackages|KeyPipe|MachineTrial|ScratchDisk";

    private DurableWrites() {}

    static List<ArchRule> rules() {
        return List.of(ban("move|renameTo", OUTSIDE), ban("write|writeString", OUTSIDE + "|" + NO_STATE));
    }

    private static ArchRule ban(String methods, String exempt) {
        return ArchRuleDefinition.noClasses()
                .that()
                .resideInAnyPackage(NODE)
                .and()
                .haveNameNotMatching(".*\\.(DurableFile|" + exempt + ")(\\$.*)?")
                .should()
                .callMethodWhere(DescribedPredicate.<JavaMethodCall>describe(
                        methods,
                        call -> call.getName().matches(methods)
                                && (call.getTargetOwner().isEquivalentTo(Files.class)
                                        || call.getTargetOwner().isEquivalentTo(File.class))))
                .as("a node uses DurableFile instead of " + methods);
    }
}
