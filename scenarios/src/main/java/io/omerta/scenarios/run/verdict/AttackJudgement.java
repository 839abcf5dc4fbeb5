package io.omerta.scenarios.run.verdict;

import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Attack.Claim;
import io.omerta.scenarios.model.Attack.Control;
import io.omerta.scenarios.model.Attack.Measured;
import io.omerta.scenarios.model.Attack.Property;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.Expectation.Over;
import io.omerta.scenarios.model.Expectation.Share;
import io.omerta.scenarios.run.AttackTrial;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what became of an attack: whether it took place; if so, whether it was resisted; and where a defence is off, whether
 * it succeeded, without which nothing shows that the check can fail.
 */
public final class AttackJudgement {
    private static final String CONTROL = "attack.control";

    /** How many attacks an attacker has thought through before it carried out the worst. */
    private static final String TRIES = "attack.tries";

    private final Attack attack;
    private final List<ReplicationFindings> findings;
    private final List<Verdict> properties;
    private final ExpectationVerdict expectations;
    private final LongFunction<String> replay;
    private final double level;

    /**
     * @param findings of the replications of one variant; at least one
     * @param properties verdicts on what every run is checked for
     * @param expectations judges statements about metrics of that variant
     * @param replay command that reproduces the replication of a seed
     * @param level confidence level of bounds
     */
    public AttackJudgement(
            Attack attack,
            List<ReplicationFindings> findings,
            List<Verdict> properties,
            ExpectationVerdict expectations,
            LongFunction<String> replay,
            double level) {
        this.attack = attack;
        this.findings = findings;
        this.properties = properties;
        this.expectations = expectations;
        this.replay = replay;
        this.level = level;
    }

    /**
     * @param control what the variant is a control of, or null if all defences are on
     * @param unmet the verdicts of {@link Validity}
     */
    public AttackTrial of(String variant, @Nullable Control control, List<Verdict> unmet) {
        List<Verdict> stated = attack.happened().stream()
                .map(this::verdict)
                .map(AttackJudgement::ofHappening)
                .toList();
        // A control shows by its success that there was an attack.
        List<Verdict> happened = control != null || worst(stated) != Outcome.HELD
                ? stated
                : Stream.concat(stated.stream(), unmet.stream().filter(each -> each.id()
                                .equals(Validity.ACTED)))
                        .toList();
        boolean tookPlace = happened.stream().allMatch(verdict -> verdict.outcome() == Outcome.HELD);
        // What goes wrong without an attack is no success of it.
        BitSet successes = tookPlace ? successes() : new BitSet();
        BitSet exercised = exercised();
        exercised.or(successes);
        List<Verdict> resisted = attack.resisted().stream()
                .map(claim -> tookPlace ? verdict(claim, exercised) : verdict(claim))
                .toList();
        Occurrences succeeded = tookPlace && isToldBySeeds(resisted)
                ? new Occurrences(successes.cardinality(), telling(exercised, successes))
                : new Occurrences(0, 0);
        List<Verdict> verdicts = new ArrayList<>(happened);
        Outcome outcome;
        String measured;
        if (control == null) {
            // A property that every run is checked for has a verdict already, unless it was omitted.
            Stream.iterate(0, i -> i < resisted.size(), i -> i + 1)
                    .filter(i -> attack.resisted().get(i) instanceof Measured || !properties.contains(resisted.get(i)))
                    .map(resisted::get)
                    .forEach(verdicts::add);
            unmet.stream().filter(each -> !happened.contains(each)).forEach(verdicts::add);
            outcome = worst(
                    Stream.of(happened, resisted, unmet).flatMap(List::stream).toList());
            measured = measured(resisted, succeeded);
        } else {
            outcome = ofControl(tookPlace, resisted);
            measured = measured(resisted, succeeded);
            verdicts.add(verdict(control, outcome, measured, successes));
        }
        return new AttackTrial(
                variant,
                control == null ? List.of() : control.without(),
                outcome,
                new Occurrences(exercised.cardinality(), findings.size()),
                succeeded,
                tookPlace ? measured : "the attack did not take place",
                counts(stated),
                resisted.size(),
                verdicts);
    }

    /** Whether what single replications show accounts for the outcome, so that counting them tells it. */
    private boolean isToldBySeeds(List<Verdict> resisted) {
        List<Verdict> ofSeeds = Stream.iterate(0, i -> i < resisted.size(), i -> i + 1)
                .filter(i -> isOfReplications(attack.resisted().get(i)))
                .map(resisted::get)
                .toList();
        return !ofSeeds.isEmpty() && worst(ofSeeds) == worst(resisted);
    }

    /** Replications without an attack water a mean or a rate down: it has to hold without them too. */
    private Verdict verdict(Claim claim, BitSet exercised) {
        Verdict ofAll = verdict(claim);
        if (!(claim instanceof Measured measured)
                || measured.expectation().over() == Over.EVERY
                || ofAll.outcome() == Outcome.VIOLATED
                || exercised.isEmpty()
                || exercised.cardinality() == findings.size()) {
            return ofAll;
        }
        Verdict ofAttacks = expectations.among(exercised).of(measured.expectation());
        return ofAttacks.outcome() == Outcome.HELD ? ofAll : ofAttacks;
    }

    private Verdict verdict(Claim claim) {
        if (claim instanceof Measured measured) {
            return expectations.of(measured.expectation());
        }
        return properties.stream()
                .filter(verdict -> verdict.id().equals(claim.id()))
                .findFirst()
                .orElseGet(() -> new Verdict(
                        claim.id(),
                        "always",
                        claim.id() + " holds",
                        Outcome.INCONCLUSIVE,
                        "the run had no case to check",
                        "",
                        ""));
    }

    /** An attack that did not take place tells nothing: what follows from it is not violated, but unknown. */
    private static Verdict ofHappening(Verdict verdict) {
        return verdict.outcome() == Outcome.HELD
                ? verdict
                : new Verdict(
                        verdict.id(),
                        verdict.kind(),
                        "the attack takes place: " + verdict.statement(),
                        Outcome.INCONCLUSIVE,
                        "there was no attack to resist: " + verdict.measured(),
                        verdict.evidence(),
                        verdict.replay());
    }

    private static Outcome ofControl(boolean tookPlace, List<Verdict> resisted) {
        if (!tookPlace) {
            return Outcome.INCONCLUSIVE;
        }
        return switch (worst(resisted)) {
            case VIOLATED -> Outcome.HELD;
            case INCONCLUSIVE -> Outcome.INCONCLUSIVE;
            case HELD -> Outcome.VIOLATED;
        };
    }

    private static Outcome worst(List<Verdict> verdicts) {
        return verdicts.stream()
                .map(Verdict::outcome)
                .reduce(
                        Outcome.HELD,
                        (one, two) -> one == Outcome.VIOLATED || two == Outcome.VIOLATED
                                ? Outcome.VIOLATED
                                : one == Outcome.INCONCLUSIVE ? one : two);
    }

    private Verdict verdict(Control control, Outcome outcome, String measured, BitSet successes) {
        int first = successes.nextSetBit(0);
        ReplicationTrace trace = first < 0 ? null : findings.get(first).trace();
        return new Verdict(
                CONTROL,
                "sometimes",
                "without " + String.join(" and ", control.without()) + " the attack succeeds",
                outcome,
                outcome == Outcome.VIOLATED
                        ? "it is still resisted, so nothing shows that the check can fail: " + measured
                        : measured,
                trace == null ? "" : "first in replication " + trace.index() + ", seed " + trace.seed(),
                trace == null ? "" : replay.apply(trace.seed()));
    }

    /** How often it succeeded; or, where what is said is about means, the first of them that says most. */
    private String measured(List<Verdict> resisted, Occurrences succeeded) {
        if (succeeded.of() > 0) {
            return succeeded.words(level) + overChoices();
        }
        Outcome worst = worst(resisted);
        return resisted.stream()
                .filter(verdict -> verdict.outcome() == worst)
                .findFirst()
                .map(verdict -> named(verdict) + verdict.measured())
                .orElse("");
    }

    /** What the bound is over, if the attacker has chosen what to do in each replication. */
    private String overChoices() {
        double tries = findings.stream()
                .flatMap(found -> found.observations().stream())
                .filter(observation -> observation.name().equals(TRIES))
                .mapToDouble(Observation::value)
                .min()
                .orElse(1);
        return tries > 1
                ? String.format(Locale.ROOT, ", adversarial: each seed is the worst of %.0f tries", tries)
                : "";
    }

    /** What is measured, in the words of the scenario: "return-is-negative"; "" for a statement without a name. */
    private static String named(Verdict verdict) {
        return verdict.id().matches("[a-z0-9-]+") ? verdict.id().replace('-', ' ') + ": " : "";
    }

    /** The replications in which the attack took place, as far as single ones can tell. */
    private BitSet exercised() {
        BitSet exercised = all();
        attack.happened().forEach(claim -> exercised.and(exercisedBy(claim)));
        return exercised;
    }

    private BitSet exercisedBy(Claim claim) {
        BitSet exercised = all();
        if (claim instanceof Property) {
            exercised.andNot(violated(claim.id()));
        } else if (ExpectationVerdict.isOfReplications(
                ((Measured) claim).expectation().over())) {
            exercised.and(expectations.replications(((Measured) claim).expectation(), true));
        }
        return exercised;
    }

    private BitSet all() {
        BitSet all = new BitSet();
        all.set(0, findings.size());
        return all;
    }

    /** In how many replications each statement was true; a mean is true of all or of none. */
    private Map<String, Long> counts(List<Verdict> happened) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (int i = 0; i < happened.size(); i++) {
            Claim claim = attack.happened().get(i);
            boolean isOfMean = claim instanceof Measured measured
                    && !ExpectationVerdict.isOfReplications(
                            measured.expectation().over());
            counts.put(
                    claim.id(),
                    isOfMean && happened.get(i).outcome() != Outcome.HELD
                            ? 0
                            : (long) exercisedBy(claim).cardinality());
        }
        return counts;
    }

    /** How many of the replications with an attack show what came of it: one that observed nothing may hide a success. */
    private int telling(BitSet exercised, BitSet successes) {
        BitSet telling = (BitSet) exercised.clone();
        for (Claim claim : attack.resisted()) {
            if (claim instanceof Measured measured && isOfReplications(claim)) {
                Expectation expectation = measured.expectation();
                telling.and(expectations.replications(expectation, !isRare(expectation)));
            }
        }
        telling.or(successes);
        return telling.cardinality();
    }

    /** The replications in which something that is to be resisted was not. */
    private BitSet successes() {
        BitSet successes = new BitSet();
        for (Claim claim : attack.resisted()) {
            if (claim instanceof Property) {
                successes.or(violated(claim.id()));
            } else if (isOfReplications(claim)) {
                Expectation expectation = ((Measured) claim).expectation();
                successes.or(expectations.replications(expectation, isRare(expectation)));
            }
        }
        return successes;
    }

    /** Whether an expectation says how rarely something bad may be true, and not how often something good has to be. */
    private static boolean isRare(Expectation expectation) {
        Share share = expectation.share();
        return share != null && share.atMost() != null;
    }

    /** Of a statement about any one replication, no single one can say that it fails. */
    private static boolean isOfReplications(Claim claim) {
        return !(claim instanceof Measured measured)
                || measured.expectation().over() == Over.EVERY
                || measured.expectation().over() == Over.RATE;
    }

    private BitSet violated(String property) {
        BitSet violated = new BitSet();
        for (int i = 0; i < findings.size(); i++) {
            violated.set(
                    i,
                    findings.get(i).checks().stream()
                            .anyMatch(check -> check.id().equals(property) && !check.held()));
        }
        return violated;
    }
}
