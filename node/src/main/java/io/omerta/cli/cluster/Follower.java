package io.omerta.cli.cluster;

import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives the missing parts of a study to a cluster, waits for them and gives lost ones to it again. Whether a part is done is
 * said by its file, not by the scheduler. Ended and started anew, it goes on with the job that is under way.
 */
public final class Follower {
    /** Ending of the file in which a task leaves the code that it ended with, if that is not 0. */
    static final String EXIT_CODE = ".exit";

    /** A lost node is lost once; what fails again and again without getting further will go on doing so. */
    private static final int MOST_TRIES = 3;

    /** Some ten minutes: a controller is back sooner from an upgrade, and the parts go on meanwhile. */
    private static final int MOST_UNANSWERED = 60;

    private static final int MOST_OBSTACLES = 8;
    private static final long SHORTEST_WAIT_MILLIS = 500;

    /** In shortest ones. */
    private static final int LONGEST_PAUSE = 20;

    private static final int LOOKS_AFTER_THE_END = 5;
    private static final int LINES_OF_A_LOG = 5;

    private final Cluster cluster;
    private final ClusterStudy study;
    private final String options;
    private final User user;
    private final long shortestWaitMillis;

    /** Who waits for a study. */
    public interface User {
        /** Whether he wants to go. */
        boolean isGone();

        /** How far it is; said again and again. */
        void progress(String line);

        /** Said once. */
        void note(String line);
    }

    /** @param options what the user has asked of the cluster, as on a command line */
    public Follower(Cluster cluster, ClusterStudy study, String options, User user) {
        this(cluster, study, options, user, SHORTEST_WAIT_MILLIS);
    }

    /** @param shortestWaitMillis between two looks at the cluster */
    Follower(Cluster cluster, ClusterStudy study, String options, User user, long shortestWaitMillis) {
        this.shortestWaitMillis = shortestWaitMillis;
        this.cluster = cluster;
        this.study = study;
        this.options = options;
        this.user = user;
    }

    /**
     * Follows the study until every part is there, or the user goes.
     *
     * @param reopenDamaged takes their final names from the files of parts that are damaged
     * @return whether every part is there
     */
    public boolean follow(Runnable reopenDamaged) {
        int tries = 0;
        reopenDamaged.run();
        TreeSet<Integer> missing = study.missing();
        String job = missing.isEmpty() ? "" : jobUnderWay();
        while (!missing.isEmpty()) {
            long stored = study.stored(missing);
            if (job.isEmpty()) {
                if (user.isGone()) {
                    return false;
                }
                forgetExitCodes();
                write(optionsFile(), options);
                job = cluster.submit(study, missing);
                write(jobFile(), job);
            }
            if (!wait(job)) {
                user.note(goesOn(job));
                return false;
            }
            awaitLateFiles();
            reopenDamaged.run();
            TreeSet<Integer> left = study.missing();
            refuseFailure(left);
            tries = left.size() < missing.size() || study.stored(left) > stored ? 0 : tries + 1;
            if (tries == MOST_TRIES) {
                throw new InvalidInputException("shard " + left.first() + " of " + study.shards() + " was lost "
                        + MOST_TRIES + " times, and no other made progress" + log(left.first()));
            }
            missing = left;
            job = "";
        }
        return true;
    }

    private String goesOn(String job) {
        return "job " + job + " is still running; repeat the command to follow it, or cancel it with: "
                + cluster.cancelCommand(job);
    }

    private Path jobFile() {
        return study.folder().resolve("job");
    }

    private Path optionsFile() {
        return study.folder().resolve("job.options");
    }

    /** Whoever has mended an option would else wait for the job that has the wrong one. */
    private String jobUnderWay() {
        String job = read(jobFile()).strip();
        if (job.isEmpty() || cluster.state(job).active() == 0) {
            return "";
        }
        String former = read(optionsFile()).strip();
        if (!former.isEmpty() && !former.equals(options)) {
            throw new InvalidInputException("job " + job + " of this study is running with other options: " + former
                    + "\nuse those to follow it, or cancel it first with: " + cluster.cancelCommand(job)
                    + "\nits results so far are kept");
        }
        return job;
    }

    /** Until no part of the job is active, or all are there; false if the user went before. */
    private boolean wait(String job) {
        long pauseMillis = shortestWaitMillis;
        Set<String> said = new HashSet<>();
        int unanswered = 0;
        do {
            int there = study.shards() - study.missing().size();
            try {
                JobState state = cluster.state(job);
                unanswered = 0;
                if (state.active() == 0) {
                    return true;
                }
                if (there == study.shards()) {
                    cluster.cancel(job); // tasks that wait to find out that nothing is left for them
                    return true;
                }
                tell(job, state, there, said);
            } catch (InvalidInputException silence) {
                if (there == study.shards()) {
                    return true;
                }
                if (++unanswered == MOST_UNANSWERED) {
                    throw new InvalidInputException(silence.getMessage() + "\n" + goesOn(job), silence);
                }
                if (unanswered == 2) { // the first may be Ctrl-C, which ends the cluster's program too
                    user.note(silence.getMessage() + "\nretrying for some minutes");
                }
            }
            pauseMillis = Math.min(LONGEST_PAUSE * shortestWaitMillis, pauseMillis * 5 / 4);
        } while (pause(pauseMillis));
        return false;
    }

    /** @param said the obstacles that the user has heard of; new ones are added */
    private void tell(String job, JobState state, int there, Set<String> said) {
        for (String obstacle : state.obstacles()) {
            if (said.size() < MOST_OBSTACLES && said.add(obstacle)) {
                user.note("job " + job + " is pending: " + obstacle);
            }
        }
        user.progress(
                there + " of " + study.shards() + " shards, " + state.active() + " pending or running in job " + job);
    }

    private boolean pause(long millis) {
        try {
            for (long waited = 0; waited < millis; waited += shortestWaitMillis) {
                if (user.isGone()) {
                    return false;
                }
                Thread.sleep(shortestWaitMillis);
            }
            return !user.isGone();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** A shared file system shows files late. */
    private void awaitLateFiles() {
        for (int look = 0; look < LOOKS_AFTER_THE_END && !study.missing().isEmpty(); look++) {
            pause(shortestWaitMillis);
        }
    }

    /** What a part says of the scenario or the machine, it would say again. */
    private void refuseFailure(TreeSet<Integer> missing) {
        for (int part : missing) {
            String code = read(study.folder().resolve(part + EXIT_CODE)).strip();
            if (TaskScript.FINAL_CODES.stream().map(String::valueOf).anyMatch(code::equals)) {
                throw new InvalidInputException("shard " + part + " of " + study.shards() + " failed" + log(part)
                        + "\nthe other results are kept; fix the cause and repeat the command");
            }
        }
    }

    private void forgetExitCodes() {
        for (int part : study.missing()) {
            try {
                Files.deleteIfExists(study.folder().resolve(part + EXIT_CODE));
            } catch (IOException e) {
                throw new InvalidInputException("cannot write to " + study.folder() + ": " + FileTrouble.reason(e), e);
            }
        }
    }

    private String log(int part) {
        Path log = study.folder().resolve("logs").resolve(part + ".txt");
        if (!Files.isRegularFile(log)) {
            return "; it did not write " + log + "\ncheck that the compute nodes can see and write to that folder";
        }
        List<String> lines =
                read(log).lines().filter(line -> !TaskScript.isOfTimes(line)).toList();
        return ":\n" + String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_OF_A_LOG), lines.size()))
                + "\nthe whole log is " + log;
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.write(file, (text + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new InvalidInputException("cannot write " + file + ": " + FileTrouble.reason(e), e);
        }
    }
}
