package io.omerta.cli.hunt;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.v3.fuzz.Claim;
import io.omerta.protocol.v3.fuzz.Control;
import io.omerta.protocol.v3.fuzz.Count;
import io.omerta.protocol.v3.fuzz.Fuzzer;
import io.omerta.protocol.v3.fuzz.Violation;
import io.omerta.scenarios.run.RunCommandLine;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds up the fuzzer's histories, and writes the result for people or for programs. */
final class FuzzReport {
    /** Of each claim, so many violations are listed. All are counted. */
    private static final int LISTED_MAX = 10;

    private final long firstSeed;
    private final List<Control> without;
    private final Map<Count, Long> counts = new EnumMap<>(Count.class);
    private final Map<Claim, Long> violations = new EnumMap<>(Claim.class);
    private final List<Fuzzer.Result> failures = new ArrayList<>();
    private final Map<Long, FuzzFinding> findings = new TreeMap<>();
    private long histories;

    FuzzReport(long firstSeed, List<Control> without) {
        this.firstSeed = firstSeed;
        this.without = without;
    }

    static String id(Enum<?> constant) {
        return words(constant, '-');
    }

    void add(Fuzzer.Result result) {
        histories++;
        result.counts().forEach((what, number) -> counts.merge(what, number, Long::sum));
        Violation violation = result.violation();
        if (violation != null && violations.merge(violation.claim(), 1L, Long::sum) <= LISTED_MAX) {
            failures.add(result);
        }
    }

    void add(Fuzzer.Result failure, FuzzFinding finding) {
        findings.put(failure.seed(), finding);
    }

    /** Those that are listed. */
    List<Fuzzer.Result> failures() {
        return List.copyOf(failures);
    }

    long histories() {
        return histories;
    }

    boolean isViolated() {
        return !failures.isEmpty();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (boolean isOutside : List.of(false, true)) {
            lines.add(isOutside ? "outside the conditions of a claim:" : "occurred:");
            for (Count what : Count.values()) {
                if (what.isOutsideConditions() == isOutside) {
                    lines.add(String.format(Locale.ROOT, "%,12d  %s", counts.getOrDefault(what, 0L), words(what, ' ')));
                }
            }
        }
        for (Fuzzer.Result failure : failures) {
            Violation violation = requireNonNull(failure.violation());
            lines.add(id(violation.claim()) + " is violated: " + violation.getMessage());
            lines.add("  to reproduce: " + command(failure));
            FuzzFinding finding = findings.get(failure.seed());
            if (finding != null) {
                lines.add(
                        "  minimal:      " + RunCommandLine.of("run", finding.scenario()) + "    # " + finding.size());
                lines.add("  report:       " + finding.run().resolve("index.html"));
                lines.add("  playback:     " + RunCommandLine.of("view", finding.run()));
            }
        }
        long violated = violations.values().stream().mapToLong(Long::longValue).sum();
        lines.add(String.format(
                Locale.ROOT,
                "%s in %,d %s from seed %d",
                violated == 0 ? "nothing was violated" : violated == 1 ? "1 violation" : violated + " violations",
                histories,
                histories == 1 ? "history" : "histories",
                firstSeed));
        return lines;
    }

    String json() throws JsonProcessingException {
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode root = mapper.createObjectNode().put("seed", firstSeed).put("histories", histories);
        ArrayNode off = root.putArray("without");
        without.forEach(control -> off.add(id(control)));
        ObjectNode occurred = root.putObject("occurred");
        ObjectNode outside = root.putObject("outside_conditions");
        for (Count what : Count.values()) {
            (what.isOutsideConditions() ? outside : occurred).put(words(what, '_'), counts.getOrDefault(what, 0L));
        }
        ObjectNode claims = root.putObject("violations");
        for (Claim claim : Claim.values()) {
            claims.put(id(claim), violations.getOrDefault(claim, 0L));
        }
        ArrayNode listed = root.putArray("failures");
        for (Fuzzer.Result failure : failures) {
            Violation violation = requireNonNull(failure.violation());
            ObjectNode entry = listed.addObject()
                    .put("seed", failure.seed())
                    .put("claim", id(violation.claim()))
                    .put("message", violation.getMessage())
                    .put("command", command(failure));
            FuzzFinding finding = findings.get(failure.seed());
            if (finding != null) {
                entry.put("scenario", finding.scenario().toString())
                        .put("run", finding.run().toString());
            }
        }
        return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(root);
    }

    private String command(Fuzzer.Result failure) {
        return "omerta fuzz --seed " + failure.seed() + " --histories 1 --events"
                + without.stream().map(control -> " --without " + id(control)).collect(Collectors.joining());
    }

    private static String words(Enum<?> constant, char separator) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', separator);
    }
}
