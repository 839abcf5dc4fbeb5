package io.omerta.cli.cluster;

import java.util.List;

/**
 * How a job stands.
 *
 * @param active how many of its parts wait or run
 * @param obstacles why none of them runs, in the cluster's words and with what may help; empty if one does
 */
public record JobState(int active, List<String> obstacles) {
    /** Of a job that has ended, or is forgotten. */
    static final JobState OVER = new JobState(0, List.of());

    public JobState {
        obstacles = List.copyOf(obstacles);
    }
}
