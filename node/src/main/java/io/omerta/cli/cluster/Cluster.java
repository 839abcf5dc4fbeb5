package io.omerta.cli.cluster;

import java.util.TreeSet;

/** A scheduler that runs parts of a study. */
public interface Cluster {
    /** What the study is cut into by default: enough for many machines, and few files. */
    int SHARDS = 64;

    /** How many cores a part should have if the user does not say: a process is dear to warm up, and cores share it. */
    int cores();

    /**
     * Gives parts to the cluster.
     *
     * @return what it calls them, for people and for the other methods
     * @throws io.omerta.scenarios.model.InvalidInputException if it refuses them
     */
    String submit(ClusterStudy study, TreeSet<Integer> parts);

    /**
     * Asks how a job stands.
     *
     * @throws io.omerta.scenarios.model.InvalidInputException if the cluster does not answer
     */
    JobState state(String job);

    /** Takes back what waits or runs. */
    void cancel(String job);

    /** The command that does so, for people. */
    String cancelCommand(String job);
}
