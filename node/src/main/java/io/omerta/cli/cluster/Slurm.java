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
    private static final Pattern JOB = Pattern.compile("^([0-9]+)(;\\S+)?$", Pattern.MULTILINE);

    private static final String WAITING = "PENDING ";

    /** Heads the output for each cluster, even with --noheader. */
    private static final String CLUSTER_HEADING = "CLUSTER: ";

    private final List<String> options;
    private final Tools tools;

    /** Runs Slurm's programs. */
    interface Tools {
        Tool.Answer run(List<String> command);
    }

    /** @param options for sbatch, such as "--partition=short" */
    public Slurm(List<String> options) {
        this(options, command -> Tool.run(command, ABSENT));
    }

    Slurm(List<String> options, Tools tools) {
        this.options = List.copyOf(options);
        this.tools = tools;
    }

    @Override
    public int cores() {
        List<String> command = new ArrayList<>(List.of("sinfo", "--noheader", "--format=%c"));
        options.stream().filter(option -> option.matches("--clusters?=.+|-M.+")).forEach(command::add);
        Matcher smallest =
                NUMBER.matcher(String.join(" ", rows(tools.run(command).out())));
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
        Tool.Answer answer = tools.run(command);
        if (!answer.good()) {
            throw new InvalidInputException("Slurm refuses the job: " + answer.err()
                    + (answer.err().contains("array")
                            ? "; MaxArraySize limits the number of tasks, so request fewer with --shards N"
                            : "; pass Slurm options with --sbatch, such as --sbatch=--partition=NAME"));
        }
        Matcher job = JOB.matcher(answer.out());
        if (!job.find()) {
            throw new InvalidInputException("Slurm created no job: " + answer.err());
        }
        return job.group();
    }

    @Override
    public JobState state(String job) {
        Tool.Answer answer = tools.run(about(job, "--jobs=", "squeue", "--noheader", "--array", "--format=%T %r"));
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
        List<String> tasks = rows(queue);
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
        tools.run(about(job, "", "scancel"));
    }

    @Override
    public String cancelCommand(String job) {
        return Shell.quoted(about(job, "", "scancel"));
    }

    /** A command about a job, which is "ID" or "ID;CLUSTER" as sbatch has printed it. */
    private static List<String> about(String job, String beforeId, String... words) {
        String[] idAndCluster = job.split(";", 2);
        List<String> command = new ArrayList<>(List.of(words));
        if (idAndCluster.length == 2) {
            command.add("--clusters=" + idAndCluster[1]);
        }
        command.add(beforeId + idAndCluster[0]);
        return command;
    }

    private static List<String> rows(String output) {
        return output.lines()
                .filter(line -> !line.isBlank() && !line.startsWith(CLUSTER_HEADING))
                .toList();
    }
}
