package io.omerta.scenarios.run;

import static io.omerta.protocol.rules.ProtocolRule.ADVANCE_MIN;
import static io.omerta.protocol.rules.ProtocolRule.ALLOWANCE_MIN;
import static io.omerta.protocol.rules.ProtocolRule.ALLOWANCE_SHARE;
import static io.omerta.protocol.rules.ProtocolRule.FORGIVEN_SHARE;
import static io.omerta.protocol.rules.ProtocolRule.INTRODUCED_TRUST;
import static io.omerta.protocol.rules.ProtocolRule.LAST_WAIT;
import static io.omerta.protocol.rules.ProtocolRule.MACHINE_TIMEOUT;
import static io.omerta.protocol.rules.ProtocolRule.MEMBER_TRUST;
import static io.omerta.protocol.rules.ProtocolRule.OUTAGE_SPAN;
import static io.omerta.protocol.rules.ProtocolRule.PRICE_LIMIT;
import static io.omerta.protocol.rules.ProtocolRule.RENEWAL_FACTOR;
import static io.omerta.protocol.rules.ProtocolRule.RISK_AMENDS;
import static io.omerta.protocol.rules.ProtocolRule.RISK_PERIOD;
import static io.omerta.protocol.rules.ProtocolRule.RISK_RELEASE;
import static io.omerta.protocol.rules.ProtocolRule.RIVAL_WAIT;
import static io.omerta.protocol.rules.ProtocolRule.START_SOON;
import static io.omerta.protocol.rules.ProtocolRule.TRUST_HALF_LIFE;
import static io.omerta.protocol.rules.ProtocolRule.USUAL_PRICE;
import static io.omerta.protocol.rules.ProtocolRule.WITNESS_SILENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rules.Contradiction;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The cases follow from {@link ProtocolRule}, so a rule that nothing reads fails here from the moment that it is declared. */
class EveryRuleIT {
    /**
     * A variant of a built-in scenario.
     *
     * @param likely the rules for which it is tried first, which only saves time
     */
    private record Probe(Scope scope, String file, String variant, List<String> settings, List<ProtocolRule> likely) {
        Probe(Scope scope, String file, String variant, String... settings) {
            this(scope, file, variant, List.of(settings), List.of());
        }

        Probe firstFor(ProtocolRule... rules) {
            return new Probe(scope, file, variant, settings, List.of(rules));
        }

        /** Whether it is at most shorter or smaller than the built-in one. */
        boolean isAsBuiltIn() {
            return !file.isEmpty() && settings.stream().allMatch(setting -> setting.matches(".*[.](days|nodes)=.*"));
        }

        Scenario load(List<String> rules) {
            List<String> overrides = new ArrayList<>(settings);
            overrides.add("replications=1");
            overrides.addAll(rules);
            Scenario scenario = (file.isEmpty()
                            ? Runs.scenario(FUZZ, overrides.toArray(String[]::new))
                            : ScenarioLoader.load(Path.of(file), overrides))
                    .variant(variant);
            assertEquals(List.of(), scenario.variants(), file + " has no variant " + variant);
            return scenario;
        }

        /** Its trace and its results. */
        List<Object> run(List<String> rules) {
            RunOutcome outcome = Runs.run(load(rules));
            return List.of(outcome.traces().getFirst().trace().sha256(), Runs.metrics(outcome));
        }
    }

    /** As {@code omerta fuzz} writes it. */
    private static final String FUZZ =
            "{schema_version: 3, seed: 1, network: {preset: omerta, nodes: 9}, workload: {type: fuzz}}";

    private static final List<Probe> PROBES = List.of(
            new Probe(Scope.SESSIONS, "attacks-v3/h01-rentals.yaml", "consumer-is-done"),
            new Probe(Scope.SESSIONS, "attacks-v3/h01-rentals.yaml", "unlisted-consumer")
                    .firstFor(LAST_WAIT, ALLOWANCE_MIN, START_SOON, RIVAL_WAIT),
            new Probe(
                            Scope.SESSIONS,
                            "attacks-v3/h01-rentals.yaml",
                            "new-provider",
                            "workload.ledger.member_trust=0 s",
                            "rules.allowance_min=0 s")
                    .firstFor(INTRODUCED_TRUST),
            new Probe(Scope.SESSIONS, "attacks-v3/h06-provider-crash.yaml", "restarts").firstFor(MACHINE_TIMEOUT),
            new Probe(Scope.PLAN, "attacks-v3/l05-strangers.yaml", "two-strangers").firstFor(RISK_PERIOD),
            new Probe(Scope.PLAN, "attacks-v3/l20-no-vm.yaml", "advances").firstFor(ADVANCE_MIN),
            new Probe(Scope.PLAN, "attacks-v3/l04-silent-witnesses.yaml", "silent-then-lying")
                    .firstFor(ALLOWANCE_SHARE, MEMBER_TRUST),
            new Probe(Scope.PLAN, "attacks-v3/l15-bad-provider.yaml", "fake-outages").firstFor(FORGIVEN_SHARE),
            new Probe(Scope.PLAN, "attacks-v3/l24-earned-trust.yaml", "three-rentals").firstFor(TRUST_HALF_LIFE),
            new Probe(Scope.CLUB, "network/clubs.yaml", "", "network.nodes=3", "workload.days=4"),
            new Probe(Scope.PLAN, "attacks-v3/l09-cut-off-steward.yaml", "without-owner-names-witnesses")
                    .firstFor(WITNESS_SILENCE),
            new Probe(Scope.ECONOMY, "attacks-v3/m06-failing-providers.yaml", "defended", "economy.days=120"),
            new Probe(
                            Scope.ECONOMY,
                            "attacks-v3/m03-verification-starvation.yaml",
                            "without-member-trust",
                            "economy.days=60")
                    .firstFor(ALLOWANCE_SHARE, ALLOWANCE_MIN, RISK_PERIOD),
            new Probe(
                            Scope.ECONOMY,
                            "economics/nodes/v3/club.yaml",
                            "rules",
                            "economy.days=90",
                            "economy.groups[0].admitted=0",
                            "economy.groups[0].balance=320 cr")
                    .firstFor(RIVAL_WAIT),
            new Probe(Scope.ECONOMY, "attacks-v3/m03-verification-starvation.yaml", "defended", "economy.days=60")
                    .firstFor(MEMBER_TRUST, RISK_RELEASE),
            new Probe(Scope.ECONOMY, "economics/nodes/v3/club.yaml", "very-flaky-160")
                    .firstFor(RISK_AMENDS, OUTAGE_SPAN, PRICE_LIMIT),
            new Probe(Scope.ECONOMY, "economics/nodes/v3/club.yaml", "fitted").firstFor(RENEWAL_FACTOR, USUAL_PRICE),
            new Probe(
                            Scope.ECONOMY,
                            "attacks-v3/m03-verification-starvation.yaml",
                            "without-member-trust",
                            "economy.days=60",
                            "economy.shocks[0].stewards_silent=0")
                    .firstFor(WITNESS_SILENCE),
            new Probe(Scope.FUZZ, "", ""));

    private static final Map<Probe, List<Object>> STANDARD = new HashMap<>();

    private static List<Object> standard(Probe probe) {
        return STANDARD.computeIfAbsent(probe, any -> probe.run(List.of()));
    }

    private static String setting(ProtocolRule rule, long value) {
        return "rules." + rule.key() + "=" + rule.text(value);
    }

    /** The lowest and the highest value that no other rule contradicts. */
    private static LongStream extremes(ProtocolRule rule) {
        return LongStream.concat(
                        LongStream.of(rule.min(), rule.max()),
                        Contradiction.ALL.stream()
                                .flatMapToLong(pair -> pair.lower() == rule
                                        ? LongStream.of(pair.higher().standard() - rule.step())
                                        : pair.higher() == rule
                                                ? LongStream.of(pair.lower().standard() + rule.step())
                                                : LongStream.empty()))
                .filter(value -> value != rule.standard()
                        && rule.allows(value)
                        && Contradiction.in(RuleSet.STANDARD.with(rule, value)).isEmpty());
    }

    private static boolean changes(Probe probe, ProtocolRule rule) {
        return extremes(rule)
                .anyMatch(value -> !probe.run(List.of(setting(rule, value))).equals(standard(probe)));
    }

    @ParameterizedTest
    @EnumSource
    void anotherValueChangesATraceOrAResult(ProtocolRule rule) {
        // These three run the same nodes. The economy and the fuzzer have hosts of their own, so each must read the
        // rule.
        List<EnumSet<Scope>> hosts = List.of(
                EnumSet.of(Scope.SESSIONS, Scope.PLAN, Scope.CLUB), EnumSet.of(Scope.ECONOMY), EnumSet.of(Scope.FUZZ));
        List<Probe> changed = new ArrayList<>();
        for (EnumSet<Scope> host : hosts) {
            host.retainAll(rule.scopes());
            if (!host.isEmpty()) {
                changed.add(PROBES.stream()
                        .filter(probe -> host.contains(probe.scope()))
                        .sorted(Comparator.comparing(probe -> !probe.likely().contains(rule)))
                        .filter(probe -> changes(probe, rule))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(rule.key() + " changes nothing in " + host
                                + "; read it there, add a probe, or narrow its scopes")));
            }
        }

        assertTrue(changed.stream().anyMatch(Probe::isAsBuiltIn), rule.key() + " changes no built-in scenario");
    }

    @ParameterizedTest
    @EnumSource
    void eachSimulationHasTheValuesOfItsRulesAndRefusesAllOthers(Scope scope) {
        Probe probe = first(scope);
        for (ProtocolRule rule : ProtocolRule.values()) {
            long value = extremes(rule).findFirst().orElseThrow();
            List<String> setting = List.of(setting(rule, value));
            if (rule.scopes().contains(scope)) {
                Object subject = switch (probe.load(setting).subject()) {
                    case Subject.Mesh mesh -> mesh.workload();
                    case Subject.Economy economy -> economy.study();
                };
                assertEquals(value, ((Ruled) subject).ruleSet().get(rule), rule.key());
            } else {
                String message = String.valueOf(assertThrows(InvalidInputException.class, () -> probe.load(setting))
                        .getMessage());
                assertTrue(message.contains("rules." + rule.key() + " has no meaning in"), message);
            }
        }
    }

    /** The control: naming a rule changes nothing by itself. */
    @ParameterizedTest
    @EnumSource
    void theStandardValuesChangeNothing(Scope scope) {
        List<String> all = Stream.of(ProtocolRule.values())
                .filter(rule -> rule.scopes().contains(scope))
                .map(rule -> setting(rule, rule.standard()))
                .toList();

        assertEquals(standard(first(scope)), first(scope).run(all));
    }

    private static Probe first(Scope scope) {
        return PROBES.stream()
                .filter(probe -> probe.scope() == scope)
                .findFirst()
                .orElseThrow();
    }
}
