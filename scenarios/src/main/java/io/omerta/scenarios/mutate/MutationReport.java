package io.omerta.scenarios.mutate;

import io.omerta.reports.data.JsonFormat;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.mutate.AcceptedMutants.Entry;
import io.omerta.scenarios.mutate.MutantResult.Fate;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Judges the results of mutants by the file of accepted ones, for the console, the page and CI. */
public final class MutationReport {
    /** Name of the file with every mutant, in the folder of results. */
    public static final String FILE = "mutants.json";

    /** Each mutant is counted under one of these. */
    private enum Status {
        SURVIVED("survived", "Survivors", "No scenario notices that these conditions are gone."),
        HANGS("hung", "Mutants that hang", "A run with them does not end, which is no verdict."),
        CRASHES("crashed", "Mutants that crash", "A run with them ends with an error, which is no verdict."),
        ACCEPTED("accepted", "Accepted mutants", "No scenario notices them, for a stated reason."),
        DOES_NOT_COMPILE("did not compile", "Mutants that do not compile", "The checker refuses these changes."),
        NOT_RUN("in roles that never ran", "Roles that never ran", "The suite says nothing about these conditions."),
        NOTICED("noticed", "Noticed mutants", "The cheapest scenario that fails without each condition.");

        private final String word;
        private final String title;
        private final String caption;

        Status(String word, String title, String caption) {
            this.word = word;
            this.title = title;
            this.caption = caption;
        }

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A mutant in {@link #FILE}. */
    record Row(
            String name,
            String file,
            int line,
            int column,
            List<String> roles,
            String status,
            int tried,
            String scenario,
            String detail,
            String reason) {}

    /** An entry of the accepted mutants that must go. */
    record Stale(String name, String file, int line, String detail) {}

    record Content(int schemaVersion, Map<String, Integer> counts, List<Row> mutants, List<Stale> stale) {}

    private final List<MutantResult> results;
    private final int size;
    private final AcceptedMutants accepted;
    private final List<Stale> stale = new ArrayList<>();

    /**
     * @param results in the order of the mutants; fewer than all after an interruption
     * @param isWholeSuite false if scenarios were left out, which may run further files
     */
    public MutationReport(MutationRun run, List<MutantResult> results, AcceptedMutants accepted, boolean isWholeSuite) {
        this.results = List.copyOf(results);
        this.size = run.size();
        this.accepted = accepted;
        Set<String> existing = run.names().stream().map(AcceptedMutants::key).collect(Collectors.toSet());
        Set<String> files = run.names().stream().map(MutationReport::fileOf).collect(Collectors.toSet());
        Map<String, MutantResult> noticed = with(Status.NOTICED).stream()
                .collect(Collectors.toMap(each -> AcceptedMutants.key(each.name()), Function.identity(), (a, b) -> a));
        for (Entry entry : accepted.entries()) {
            MutantResult result = noticed.get(AcceptedMutants.key(entry.name()));
            if (result != null) {
                addStale(entry, "it is noticed now, by " + result.scenario());
            } else if (!existing.contains(AcceptedMutants.key(entry.name()))
                    && (isWholeSuite || files.contains(fileOf(entry.name())))) {
                addStale(entry, "no such mutant exists");
            }
        }
    }

    private static String fileOf(String name) {
        return name.replaceFirst("(?s)\\.omt .*", "");
    }

    private void addStale(Entry entry, String detail) {
        stale.add(new Stale(entry.name(), accepted.file().toString(), entry.line(), detail));
    }

    private Status status(MutantResult result) {
        boolean isAccepted = accepted.find(result.name()).isPresent();
        return switch (result.fate()) {
            case NOTICED -> Status.NOTICED;
            case SURVIVED -> isAccepted ? Status.ACCEPTED : Status.SURVIVED;
            case HANGS -> isAccepted ? Status.ACCEPTED : Status.HANGS;
            case CRASHES -> isAccepted ? Status.ACCEPTED : Status.CRASHES;
            case DOES_NOT_COMPILE -> Status.DOES_NOT_COMPILE;
            case NOT_RUN -> Status.NOT_RUN;
        };
    }

    private List<MutantResult> with(Status status) {
        return results.stream().filter(result -> status(result) == status).toList();
    }

    private String reason(MutantResult result) {
        return status(result) == Status.ACCEPTED
                ? accepted.find(result.name()).map(Entry::reason).orElse("")
                : "";
    }

    private String why(MutantResult result) {
        if (status(result) == Status.ACCEPTED) {
            return reason(result);
        }
        return result.scenario().isEmpty() ? result.detail() : result.scenario() + ": " + result.detail();
    }

    /** Such as "12 mutants: 9 noticed, 2 survived, 1 accepted". */
    public String counts() {
        List<String> parts = new ArrayList<>();
        parts.add(with(Status.NOTICED).size() + " " + Status.NOTICED.word);
        for (Status status : Status.values()) {
            if (status == Status.SURVIVED
                    || (status != Status.NOTICED && !with(status).isEmpty())) {
                parts.add(with(status).size() + " " + status.word);
            }
        }
        return (results.size() < size ? results.size() + " of " : "")
                + size
                + (size == 1 ? " mutant: " : " mutants: ")
                + String.join(", ", parts)
                + (stale.isEmpty()
                        ? ""
                        : "; " + stale.size() + (stale.size() == 1 ? " stale entry" : " stale entries"));
    }

    /** What somebody has to act on or should know, for the console. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Status status : List.of(Status.DOES_NOT_COMPILE, Status.HANGS, Status.CRASHES, Status.SURVIVED)) {
            for (MutantResult result : with(status)) {
                lines.add(result.place() + ": " + status.word + ": " + why(result));
                lines.add("    - '" + result.name().replace("'", "''") + "'");
            }
        }
        for (Stale each : stale) {
            lines.add(each.file() + ":" + each.line() + ": accepted, but " + each.detail() + "; remove the entry");
            lines.add("    - '" + each.name().replace("'", "''") + "'");
        }
        lines.add("mutated files: "
                + results.stream()
                        .map(result -> fileOf(result.name()) + ".omt")
                        .distinct()
                        .collect(Collectors.joining(", ")));
        List<String> idle = with(Status.NOT_RUN).stream()
                .flatMap(result -> result.roles().stream())
                .distinct()
                .toList();
        if (!idle.isEmpty()) {
            lines.add("roles that never ran: " + String.join(", ", idle));
        }
        if (!with(Status.SURVIVED).isEmpty()) {
            lines.add(
                    "For each survivor, add a scenario that fails without its condition, or accept it with a reason in "
                            + accepted.file());
        }
        if (!with(Status.HANGS).isEmpty() || !with(Status.CRASHES).isEmpty()) {
            lines.add("A mutant that hangs or crashes has no verdict. Add a shorter scenario that fails without its"
                    + " condition, or accept it with a reason in " + accepted.file());
        }
        return lines;
    }

    /** The content of {@link #FILE}. */
    public String json() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (Status status : Status.values()) {
            counts.put(status.id(), with(status).size());
        }
        return JsonFormat.text(new Content(
                JsonFormat.SCHEMA_VERSION,
                counts,
                results.stream()
                        .map(each -> new Row(
                                each.name(),
                                each.file(),
                                each.line(),
                                each.column(),
                                each.roles(),
                                status(each).id(),
                                each.tried(),
                                each.scenario(),
                                each.detail(),
                                reason(each)))
                        .toList(),
                stale));
    }

    /** What became of the mutants, without where their files lie. Equal for a whole run and for merged shards. */
    public String digest() {
        return results.stream()
                .map(each -> each.name() + " " + each.fate() + " " + each.tried() + " " + each.scenario() + "\n")
                .collect(Collectors.joining());
    }

    /** A verdict for each mutant that could be noticed and for each stale entry; its evidence is the file and line. */
    public RunResult result(Suite suite, RunResult.Manifest manifest) {
        List<Verdict> verdicts = new ArrayList<>();
        for (MutantResult result : results) {
            if (result.fate() != Fate.DOES_NOT_COMPILE && result.fate() != Fate.NOT_RUN) {
                verdicts.add(verdict(result));
            }
        }
        stale.forEach(each -> verdicts.add(new Verdict(
                "accepted " + each.name(),
                "mutant",
                "the accepted mutant survives",
                Outcome.VIOLATED,
                each.detail() + "; remove the entry",
                each.file() + ":" + each.line(),
                "")));
        if (verdicts.isEmpty()) {
            verdicts.add(
                    new Verdict("mutants", "mutant", "a mutant can be tried", Outcome.INCONCLUSIVE, counts(), "", ""));
        }
        List<Table> tables = new ArrayList<>();
        for (Status status : Status.values()) {
            if (!with(status).isEmpty()) {
                tables.add(new Table(
                        status.id().replace('_', '-'),
                        status.title,
                        status.caption,
                        List.of("file and line", "condition", status == Status.ACCEPTED ? "reason" : "result"),
                        with(status).stream().map(this::row).toList()));
            }
        }
        return new RunResult(
                suite.name(),
                suite.title(),
                "Each condition of the protocol's guards was made true in turn. A scenario notices such a mutant if"
                        + " a property or an expectation is violated with all defences on.",
                results.size() == size ? Completion.COMPLETE : Completion.INTERRUPTED,
                manifest,
                suite.resolvedYaml(),
                verdicts,
                List.of(),
                tables,
                List.of(),
                List.of(),
                new Highlights(
                        counts() + ".", tables.stream().limit(1).map(Table::id).toList(), List.of()));
    }

    private List<String> row(MutantResult result) {
        int split = result.name().indexOf(".omt ") + ".omt".length();
        return List.of(
                result.name().substring(0, split) + ":" + result.line(),
                result.name().substring(split).strip(),
                why(result));
    }

    private Verdict verdict(MutantResult result) {
        Status status = status(result);
        return new Verdict(
                result.name(),
                "mutant",
                "its removal is noticed or accepted",
                switch (status) {
                    case SURVIVED -> Outcome.VIOLATED;
                    case HANGS, CRASHES -> Outcome.INCONCLUSIVE;
                    default -> Outcome.HELD;
                },
                status.word + ": " + why(result),
                result.place(),
                "");
    }
}
