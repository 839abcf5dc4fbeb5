package io.omerta.node.swarm;

import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.JobRequests.Filter;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.file.DurableFile;
import io.omerta.protocol.job.JobSettings;
import io.omerta.protocol.job.JobSettings.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What somebody wants to be done many times.
 *
 * @param id of the job, also the name of its machines' private network
 * @param count tasks
 * @param command line of the shell that each task runs
 * @param each what is added to it, where {@code {i}} stands for the number of the task; may be empty
 * @param machines most at once
 * @param tries how often a task is begun whose machine is lost
 * @param microsMax most that all machines may cost
 * @param away whether the tasks are given to the machines beforehand, so that they go on without this node
 * @param machine what the machines are to be like
 * @param sinceMillis when it was asked for, since 1970
 * @param filter what was left out of the inputs, kept for whoever packs new ones
 */
public record JobOrder(
        String id,
        int count,
        String command,
        String each,
        int machines,
        int tries,
        long microsMax,
        boolean away,
        Rent machine,
        long sinceMillis,
        TaskPlan plan,
        JobPolicy policy,
        Filter filter,
        Submission submission) {
    /** More would not fit into memory with all that is known of each. */
    public static final int COUNT_MAX = 100_000;

    public static final int DEFAULT_TRIES = JobSettings.DEFAULT_TRIES;

    static final int MACHINES_MAX = 200;
    private static final int TRIES_MAX = 100;

    public JobOrder {
        require(count >= 1 && count <= COUNT_MAX, "a job has 1 to " + COUNT_MAX + " tasks");
        require(machines >= 1 && machines <= MACHINES_MAX, "a job has 1 to " + MACHINES_MAX + " VMs at once");
        require(tries >= 1 && tries <= TRIES_MAX, "a task is tried 1 to " + TRIES_MAX + " times");
        require(!command.isBlank(), "a job needs a command");
        require(
                plan.arguments().isEmpty() || plan.arguments().size() == count,
                "--count is " + count + ", but there are " + plan.arguments().size() + " arguments; leave --count out");
    }

    /** A job that knows none of its owner's folders. */
    public JobOrder(
            String id,
            int count,
            String command,
            String each,
            int machines,
            int tries,
            long microsMax,
            boolean away,
            Rent machine,
            long sinceMillis,
            TaskPlan plan,
            JobPolicy policy,
            Filter filter) {
        this(
                id,
                count,
                command,
                each,
                machines,
                tries,
                microsMax,
                away,
                machine,
                sinceMillis,
                plan,
                policy,
                filter,
                Submission.NONE);
    }

    /** A job with fixed tries and without repeats. */
    public JobOrder(
            String id,
            int count,
            String command,
            String each,
            int machines,
            int tries,
            long microsMax,
            boolean away,
            Rent machine,
            long sinceMillis,
            TaskPlan plan) {
        this(
                id,
                count,
                command,
                each,
                machines,
                tries,
                microsMax,
                away,
                machine,
                sinceMillis,
                plan,
                JobPolicy.NONE,
                Filter.NONE);
    }

    /** A job of bare commands. */
    public JobOrder(
            String id,
            int count,
            String command,
            String each,
            int machines,
            int tries,
            long microsMax,
            boolean away,
            Rent machine,
            long sinceMillis) {
        this(id, count, command, each, machines, tries, microsMax, away, machine, sinceMillis, TaskPlan.NONE);
    }

    JobOrder withLimit(long micros) {
        return with(micros, machine, plan, submission);
    }

    JobOrder numbered(long number) {
        return with(microsMax, machine, plan, submission.numbered(number));
    }

    /** The order without its arguments and its VMs' user data, which can be large. Enough to list the job and to match offers. */
    JobOrder brief() {
        return with(microsMax, machine.withoutUserData(), plan.withoutArguments(), submission);
    }

    /** Equal for jobs that the same offers suit. */
    String demand() {
        return (away + " " + machine.withoutUserData().withAllow(List.of())).intern();
    }

    private JobOrder with(long micros, Rent vm, TaskPlan tasks, Submission origin) {
        return new JobOrder(
                id,
                count,
                command,
                each,
                machines,
                tries,
                micros,
                away,
                vm,
                sinceMillis,
                tasks,
                policy,
                filter,
                origin);
    }

    /** The order as the scheduler takes it. A pool starts without VMs, and judges the exits of its command itself. */
    JobSettings settings(boolean isPool, long seed, long tickMillis) {
        List<Option> options = Stream.of(Option.values())
                .filter(option -> switch (option) {
                    case REROUTE -> !isPool;
                    case SPARE_TRIES -> policy.defaultTries();
                    case REPEAT_FAILED -> policy.repeatFailed();
                    case REPEAT_SLOW -> policy.repeatSlow();
                    case EXTEND -> microsMax < Long.MAX_VALUE || plan.taskSeconds() > 0;
                    case DETACH -> away;
                    case QUEUE -> policy.queue();
                })
                .toList();
        return new JobSettings(
                count,
                isPool ? 0 : machines,
                tries,
                microsMax,
                machine.seconds(),
                policy.verify(),
                seed,
                tickMillis,
                options);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** A task's line of {@code --args-from}, or an empty text. */
    public String argument(int task) {
        return plan.arguments().isEmpty() ? "" : plan.arguments().get(task);
    }

    /**
     * Why the tasks may not get the number or argument that their owner means; they would then all compute the same, and count as
     * done. Only new commands are checked, so that a stored job goes on.
     */
    public Optional<String> misplacement() {
        String line = command + each;
        if (line.contains("\0")) {
            return Optional.of("a command cannot hold the character NUL; send such data with --in");
        }
        boolean readsVariable = line.matches("(?s).*OMERTA_(TASK\\b|ARG).*");
        if (!readsVariable && command.matches("(?s).*(?<!\\$)\\{i}.*")) {
            return Optional.of(
                    "{i} is replaced only in --each. In the command, write $OMERTA_TASK for the task's number;"
                            + " if {i} belongs to a program's text, send that as a file");
        }
        if (!readsVariable && plan.arguments().isEmpty() && count > 1 && !each.isEmpty() && !each.contains("{i}")) {
            return Optional.of(
                    "--each has no {i}, so it would add the same to every task; write {i} for the task's number,"
                            + " or move the text into the command");
        }
        String unquoted = line.strip().replaceAll("(?s)\\\\.|'[^']*'|\"[^\"]*\"", "_");
        if (!plan.arguments().isEmpty()
                && !line.contains("OMERTA_ARG")
                && (line.endsWith("\n") || unquoted.matches("(?s).*(\n|(^|[\\s;])#).*"))) {
            return Optional.of(
                    "the command has several lines or a comment, so an appended argument may miss its program;"
                            + " write \"$OMERTA_ARG\" where it belongs");
        }
        return Optional.empty();
    }

    /** The shell's line of a task. */
    String line(int task) {
        String line = each.isEmpty() ? command : command + " " + each.replace("{i}", Integer.toString(task));
        return plan.arguments().isEmpty() || line.contains("OMERTA_ARG") ? line : line + " \"$OMERTA_ARG\"";
    }

    /** Whether a task should give the same outputs under both orders. Sizes, limits and providers do not matter. */
    boolean computesTheSame(JobOrder other, int task) {
        return computation(task).equals(other.computation(task));
    }

    private List<Object> computation(int task) {
        return List.of(
                line(task),
                argument(task),
                plan.ownFolder(),
                plan.outputs(),
                plan.environment(),
                plan.setup(),
                plan.checkpoint(),
                machine.image(),
                machine.architecture(),
                machine.userData(),
                machine.allow());
    }

    void write(Path file) throws IOException {
        DurableFile.writePrivate(file, StoredJob.bytes(this));
    }

    /** The size of its file. */
    long bytes() throws IOException {
        return StoredJob.bytes(this).length;
    }

    static JobOrder read(Path file) throws IOException {
        return StoredJob.read(file);
    }
}
