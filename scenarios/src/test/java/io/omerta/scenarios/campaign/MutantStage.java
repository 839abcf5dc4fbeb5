package io.omerta.scenarios.campaign;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.schema.ChoiceSchema;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The three ways to notice a mutant. Each is a series of deterministic checks, which run in the folder of protocol/ledger. */
enum MutantStage {
    /** The methods of the module's quick tests. */
    TESTS {
        @Override
        Stream<String> checks(MutantOptions options) {
            TestPlan plan = JUNIT.discover(request(DiscoverySelectors.selectPackage("io.omerta.protocol"))
                    .filters(ClassNameFilter.includeClassNamePatterns(options.tests()))
                    .build());
            return plan.getRoots().stream()
                    .flatMap(root -> plan.getDescendants(root).stream())
                    .filter(test -> test.getSource().orElse(null) instanceof MethodSource)
                    .map(TestIdentifier::getUniqueId)
                    .sorted();
        }

        @Override
        String run(String check) {
            SummaryGeneratingListener summary = new SummaryGeneratingListener();
            JUNIT.execute(request(DiscoverySelectors.selectUniqueId(check)).build(), summary);
            return summary.getSummary().getFailures().stream()
                    .map(failure -> "failure: " + failure.getException())
                    .findFirst()
                    .orElse("");
        }
    },

    /** The defended variants of the attacks, with their usual seeds. A control that stops working shows no loss. */
    SUITE {
        @Override
        Stream<String> checks(MutantOptions options) {
            return AttackFolder.load(ATTACKS, List.of(), options.attacks()).stream()
                    .flatMap(entry -> entry.scenario().variants().stream()
                            .map(variant -> variant.name())
                            .filter(variant -> entry.attack().controls().stream()
                                    .noneMatch(control -> control.variant().equals(variant)))
                            .map(variant -> entry.file().getFileName() + " " + variant));
        }

        @Override
        String run(String check) {
            String[] words = check.split(" ", 2);
            Scenario scenario =
                    SCENARIOS.computeIfAbsent(words[0], file -> ScenarioLoader.load(ATTACKS.resolve(file), List.of()));
            return finding(scenario.variant(words[1]));
        }
    },

    /** Plans, drawn clubs and the fuzzer by turns. */
    SEARCH {
        @Override
        Stream<String> checks(MutantOptions options) {
            return MutantSearch.checks(options.seed());
        }

        @Override
        String run(String check) {
            return MutantSearch.run(check);
        }
    };

    private static final Path ATTACKS = Path.of("../../scenarios/attacks-v3");
    private static final Launcher JUNIT = LauncherFactory.openSession().getLauncher();
    private static final Map<String, Scenario> SCENARIOS = new TreeMap<>();

    abstract Stream<String> checks(MutantOptions options);

    /** What a check finds, with its kind before a colon; empty if nothing. */
    abstract String run(String check);

    static String finding(Scenario attack) {
        RunResult result = Runs.run(attack).result();
        return result.outcome() == Outcome.HELD
                ? ""
                : ChoiceSchema.word(result.outcome()) + ": "
                        + result.verdicts().stream()
                                .filter(verdict -> verdict.outcome() != Outcome.HELD)
                                .map(Verdict::id)
                                .toList();
    }

    String word() {
        return ChoiceSchema.word(this);
    }

    private static LauncherDiscoveryRequestBuilder request(DiscoverySelector selector) {
        return LauncherDiscoveryRequestBuilder.request().selectors(selector);
    }
}
