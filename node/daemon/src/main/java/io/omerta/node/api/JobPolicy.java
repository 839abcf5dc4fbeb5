package io.omerta.node.api;

import java.util.List;
import java.util.stream.Stream;

/**
 * How a job deals with absent and unreliable providers.
 *
 * @param queue whether the job is accepted although no offer suits it yet
 * @param defaultTries whether the owner has left the number of tries to the scheduler
 * @param verify the share of tasks that run again at another provider, from 0 to 1
 * @param repeatFailed whether a failed task may run again at another provider
 * @param repeatSlow whether an idle VM may run a copy of the slowest task
 */
public record JobPolicy(
        @Default boolean queue,
        @Default boolean defaultTries,
        @Default double verify,
        @Default boolean repeatFailed,
        @Default boolean repeatSlow) {
    /** The policy of a job that was stored without one. */
    public static final JobPolicy NONE = new JobPolicy(false, false, 0, false, false);

    public JobPolicy {
        if (!(verify >= 0 && verify <= 1)) {
            throw new IllegalArgumentException("--verify: give a share from 0 to 1, such as 0.1 or 10%");
        }
    }

    /**
     * Reads options as people type them.
     *
     * @param verify such as {@code 0.1} or {@code 10%}
     * @param repeat of {@code failed}, {@code slow} and {@code none}; one entry may hold several, with commas
     * @throws IllegalArgumentException with what is allowed
     */
    public static JobPolicy parse(boolean queue, boolean defaultTries, String verify, List<String> repeat) {
        List<String> kinds = repeat.stream()
                .flatMap(each -> Stream.of(each.split(",", -1)))
                .map(String::strip)
                .toList();
        for (String kind : kinds) {
            if (!kind.matches("failed|slow|none")) {
                throw new IllegalArgumentException("--repeat: give failed, slow or none, not \"" + kind + "\"");
            }
        }
        double share = verify.matches("[0-9]*\\.?[0-9]+ ?%?")
                ? Double.parseDouble(verify.replace("%", "")) / (verify.endsWith("%") ? 100 : 1)
                : Double.NaN;
        return new JobPolicy(queue, defaultTries, share, kinds.contains("failed"), kinds.contains("slow"));
    }
}
