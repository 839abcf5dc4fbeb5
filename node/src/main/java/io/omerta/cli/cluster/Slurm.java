package io.omerta.cli.cluster;

import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Slurm: one job array, whose tasks have the numbers of the parts. */
public final class Slurm implements Cluster {
    private static final String ABSENT =
            "Slurm's programs are not on the PATH; run this on a login node of the cluster, or use --shard";
    private static final int MOST_CORES = 8;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** With the name of its cluster, and among what the scripts of a site may print. */
    private static final Pattern JOB = Pattern.compile("^([0-9]+)(;.*)?$", Pattern.MULTILINE);

    private static final String WAITING = "PENDING ";

    private final List<String> options;

    /** @param options for sbatch, such as "--partition=short" */
    public Slurm(List<String> options) {
        this.options = List.copyOf(options);
    }

    @Override
    public int cores() {
        Tool.Answer answer = Tool.run(List.of("sinfo", "--noheader", "--format=%c"), ABSENT);
        Matcher smallest = NUMBER.matcher(answer.out());
        int cores = MOST_CORES;
        while (smallest.find()) {
            cores = Math.min(cores, Integer.parseInt(smallest.group()));
        }
        return Math.max(1, cores);
    }

    @Override
    public String submit(ClusterStudy study, TreeSet<Integer> parts) {
        Path logs = TaskScript.logs(study);
        if (logs.toString().contains("\\")) {
            throw new InvalidInputException(
                    "Slurm cannot write logs to " + logs + ", since it has a backslash; choose another --out");
        }
        Path script = TaskScript.write(study, "job.sh", TaskScript.of(study, "number=$SLURM_ARRAY_TASK_ID"));
        List<String> command = new ArrayList<>(List.of(
                "sbatch",
                "--parsable",
                "--job-name=" + study.name(),
                "--array=" + ClusterStudy.ranges(parts),
                "--cpus-per-task=" + study.cores(),
                "--output=" + logs.toString().replace("%", "%%") + "/%a.txt",
                "--open-mode=append"));
        command.addAll(options);
        command.add(script.toString());
        Tool.Answer answer = Tool.run(command, ABSENT);
        if (!answer.good()) {
            throw new InvalidInputException("Slurm refuses the job: " + answer.err()
                    + (answer.err().contains("array")
                            ? "; it takes no more tasks than MaxArraySize says, so ask for fewer with --shards N"
                            : "; options for it are given with --sbatch, such as --sbatch=--partition=NAME"));
        }
        Matcher job = JOB.matcher(answer.out());
        if (!job.find()) {
            throw new InvalidInputException("Slurm has made no job of it: " + answer.err());
        }
        return job.group(1);
    }

    @Override
    public JobState state(String job) {
        Tool.Answer answer =
                Tool.run(List.of("squeue", "--noheader", "--array", "--format=%T %r", "--jobs=" + job), ABSENT);
        if (!answer.good()) {
            if (answer.err().contains("Invalid job id")) {
                return JobState.OVER; // it has forgotten a job that ended
            }
            throw new InvalidInputException("Slurm does not answer: " + answer.err());
        }
        return stateOf(answer.out());
    }

    /** @param queue a line for each task, with its state and the reason for that */
    static JobState stateOf(String queue) {
        List<String> tasks = queue.lines().filter(line -> !line.isBlank()).toList();
        if (!tasks.stream().allMatch(task -> task.startsWith(WAITING))) {
            return new JobState(tasks.size(), List.of());
        }
        return new JobState(
                tasks.size(),
                tasks.stream()
                        .map(task -> task.substring(WAITING.length()))
                        .filter(reason -> !reason.equals("None"))
                        .distinct()
                        .map(reason -> reason.startsWith("Partition") || reason.endsWith("PerJobLimit")
                                ? reason + "; see --sbatch and --threads"
                                : reason)
                        .toList());
    }

    @Override
    public void cancel(String job) {
        Tool.run(List.of("scancel", job), ABSENT);
    }

    @Override
    public String cancelCommand(String job) {
        return "scancel " + job;
    }
}
