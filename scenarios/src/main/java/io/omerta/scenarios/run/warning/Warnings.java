package io.omerta.scenarios.run.warning;

import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Passes on the warnings of variants, points and the scenarios of a suite, and says where each holds. */
public final class Warnings {
    /** More places are counted, not named. */
    private static final int NAMES_MAX = 3;

    /** The console and the report count further ones: a scenario may list thousands of paths. Programs get them all. */
    private static final int SHOWN_MAX = 12;

    private Warnings() {}

    /** A line that warns and has no id, for commands other than run, sweep and suite. */
    public static String note(String sentence) {
        return RunResult.WARNING + sentence;
    }

    /** Other notes, followed by those of warnings. */
    public static List<String> notes(List<String> others, List<Warning> warnings) {
        return Stream.concat(others.stream(), warnings.stream().map(Warning::note))
                .toList();
    }

    /** All of a result that is one of several, each with the name of its scenario. */
    public static List<Warning> named(RunResult result) {
        return result.identifiedWarnings().stream()
                .map(warning -> warning.prefixed(result.scenario() + ": "))
                .toList();
    }

    /** The notes for those of {@link #named} that are shown. */
    public static List<String> namedNotes(RunResult result) {
        return notes(List.of(), named(result).subList(0, result.warnings().size()));
    }

    /**
     * Those of a sweep that are shown.
     *
     * @param points results of a sweep, by the names of their points
     */
    public static List<Warning> ofPoints(Map<String, RunResult> points) {
        Map<String, List<Warning>> byPoint = new LinkedHashMap<>();
        points.forEach((name, result) -> byPoint.put(
                name, result.identifiedWarnings().subList(0, result.warnings().size())));
        return shown(once(byPoint, "points"), " more; the reports of the points have them all");
    }

    /** Also those that {@link #ofPoints} or the report of a point only counts. */
    public static List<Warning> allOfPoints(Map<String, RunResult> points) {
        Map<String, List<Warning>> byPoint = new LinkedHashMap<>();
        points.forEach((name, result) -> byPoint.put(name, result.identifiedWarnings()));
        return once(byPoint, "points");
    }

    /**
     * The first few, and one that counts the rest.
     *
     * @param afterCount follows the number of the rest
     */
    public static List<Warning> shown(List<Warning> all, String afterCount) {
        List<Warning> shown = new ArrayList<>(all.subList(0, Math.min(all.size(), SHOWN_MAX)));
        if (shown.size() < all.size()) {
            shown.add(new Warning(WarningId.MORE_WARNINGS, all.size() - shown.size() + afterCount));
        }
        return shown;
    }

    /** Those that {@link #shown} only counts. */
    public static List<Warning> omitted(List<Warning> all) {
        return all.subList(Math.min(all.size(), SHOWN_MAX), all.size());
    }

    /**
     * Each warning once, with where it holds unless that is everywhere.
     *
     * @param byPlace by the name of a place
     * @param places what they are, in the plural
     */
    public static List<Warning> once(Map<String, List<Warning>> byPlace, String places) {
        Map<Warning, List<String>> where = new LinkedHashMap<>();
        byPlace.forEach((name, own) -> own.forEach(warning ->
                where.computeIfAbsent(warning, any -> new ArrayList<>()).add(name)));
        List<Warning> warnings = new ArrayList<>();
        where.forEach((warning, names) -> {
            String among = names.size() > NAMES_MAX ? names.size() + " " + places : String.join(", ", names);
            warnings.add(names.size() == byPlace.size() ? warning : warning.prefixed("in " + among + ", "));
        });
        return warnings;
    }
}
