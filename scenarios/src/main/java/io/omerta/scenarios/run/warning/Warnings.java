package io.omerta.scenarios.run.warning;

import io.omerta.sim.record.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The notes of a result that say what its verdicts do not cover. Summaries print them, and sweeps and suites pass them on. */
public final class Warnings {
    /** More places are counted, not named. */
    private static final int NAMES_MAX = 3;

    /** More warnings of a sweep are counted, not said. */
    private static final int OF_POINTS_MAX = 12;

    private Warnings() {}

    /** The note that warns of something. */
    public static String note(String sentence) {
        return RunResult.WARNING + sentence;
    }

    /** Those of a result that is one of several, each with the name of its scenario. */
    public static List<String> named(RunResult result) {
        return sentences(result).stream()
                .map(sentence -> note(result.scenario() + ": " + sentence))
                .toList();
    }

    /** @param points results of a sweep, by the names of their points */
    public static List<String> ofPoints(Map<String, RunResult> points) {
        Map<String, List<String>> sentences = new LinkedHashMap<>();
        points.forEach((name, result) -> sentences.put(name, sentences(result)));
        List<String> all = once(sentences, "points");
        List<String> said = new ArrayList<>(all.subList(0, Math.min(all.size(), OF_POINTS_MAX)));
        if (said.size() < all.size()) {
            said.add(note(all.size() - said.size() + " more; the reports of the points have them all"));
        }
        return said;
    }

    /**
     * One note for each sentence, which says where it holds unless that is everywhere.
     *
     * @param sentences by the name of a place
     * @param places what they are, in the plural
     */
    public static List<String> once(Map<String, List<String>> sentences, String places) {
        Map<String, List<String>> where = new LinkedHashMap<>();
        sentences.forEach((name, own) -> own.forEach(sentence ->
                where.computeIfAbsent(sentence, any -> new ArrayList<>()).add(name)));
        List<String> notes = new ArrayList<>();
        where.forEach((sentence, names) -> {
            String among = names.size() > NAMES_MAX ? names.size() + " " + places : String.join(", ", names);
            notes.add(note(names.size() == sentences.size() ? sentence : "in " + among + ", " + sentence));
        });
        return notes;
    }

    private static List<String> sentences(RunResult result) {
        return result.warnings().stream()
                .map(note -> note.substring(RunResult.WARNING.length()))
                .toList();
    }
}
