package io.omerta.protocol.job;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Repeats a sample of the tasks, and at least one from each provider, at another provider. Two equal outputs outvote a third.
 * Its provider leaves the job at once, but is blamed only if the task then proves deterministic. Providers that collude defeat this.
 */
final class Verification {
    /** Limits the extra runs of a job whose tasks are not deterministic. */
    private static final int UNDECIDED_PROBES_MAX = 3;

    private static final int OUTPUTS_MAX = 3;

    /** Votes that have moved between providers with a checkpoint may not be independent, so three are not always enough. */
    private static final int VOTES_MAX = 6;

    /** Four more than a vote needs. A task with two equally likely outputs passes them one time in 16. */
    private static final int EQUAL_OUTPUTS_TO_BLAME = 6;

    private final Board board;
    private final BitSet selected;

    /** Providers with a result that another one has reproduced. */
    private final Set<String> confirmed = new TreeSet<>();

    /** The tasks that were selected to test a provider. */
    private final Map<String, List<Task>> probes = new TreeMap<>();

    Verification(Board board) {
        this.board = board;
        this.selected = sample(board.settings);
    }

    /** Selection sampling (Knuth, Algorithm 3.4.2 S) with SplitMix64, so that the share is exact. */
    private static BitSet sample(JobSettings settings) {
        BitSet sample = new BitSet();
        long wanted = Math.round(settings.verifyShare() * settings.tasks());
        for (int task = 0; wanted > 0; task++) {
            long z = settings.seed() + (task + 1) * 0x9e3779b97f4a7c15L;
            z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
            z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
            if (Math.floorMod(z ^ (z >>> 31), settings.tasks() - task) < wanted) {
                sample.set(task);
                wanted--;
            }
        }
        return sample;
    }

    boolean isOn() {
        return board.settings.verifyShare() > 0;
    }

    private List<TaskResult> votes(Task task) {
        return board.votes(task).valid();
    }

    private List<TaskResult> majority(Task task) {
        return board.votes(task).majority();
    }

    private static long outputs(List<TaskResult> votes) {
        return votes.stream().map(TaskResult::digest).distinct().count();
    }

    /** For a task that has succeeded at least once. */
    boolean wantsRun(Task task) {
        if (!isOn()) {
            return false;
        }
        Votes all = board.votes(task);
        List<TaskResult> votes = all.valid();
        if (all.varies() || votes.size() >= VOTES_MAX + (all.outvoted().isEmpty() ? 0 : EQUAL_OUTPUTS_TO_BLAME)) {
            return false;
        }
        int equal = all.majority().size();
        if (equal > 0) {
            return all.testsDeterminism() && equal < EQUAL_OUTPUTS_TO_BLAME;
        }
        if (votes.size() > 1) {
            return outputs(votes) < OUTPUTS_MAX;
        }
        if (task.lastAttempt > votes.get(0).attempt() && task.lastAttempt == task.restoredAttempt) {
            selected.set(task.number); // its check had begun before a crash or a retry
        }
        votes.get(0).authors().forEach(author -> probe(author, task));
        return selected.get(task.number);
    }

    private void probe(String provider, Task task) {
        if (board.provider(provider).offer.record().isOnProbation()) {
            selected.set(task.number);
        } else if (!confirmed.contains(provider)) {
            List<Task> open = probes.computeIfAbsent(provider, unused -> new ArrayList<>());
            open.removeIf(probe -> !majority(probe).isEmpty());
            if (!open.contains(task)
                    && open.size() < UNDECIDED_PROBES_MAX
                    && open.stream().noneMatch(Task::isActive)) {
                open.add(task);
                selected.set(task.number);
            }
        }
    }

    /** Counts a task's votes after a new one; true if a provider is outvoted by it. */
    boolean outvotes(Task task) {
        if (!isOn()) {
            return false;
        }
        List<TaskResult> votes = votes(task);
        List<TaskResult> majority = majority(task);
        confirm(task);
        if (majority.isEmpty() && outputs(votes) > 1) {
            board.say("task " + task.number + ": the outputs of " + names(votes) + " differ");
        }
        for (TaskResult vote : votes) {
            // After a checkpoint from elsewhere, nobody can tell whose fault it is.
            if (!majority.isEmpty()
                    && !majority.get(0).digest().equals(vote.digest())
                    && vote.resumedFrom().isEmpty()) {
                task.results.set(task.results.indexOf(vote), vote.as(TaskResult.Kind.OUTVOTED, ""));
                exclude(board.provider(vote.provider()), task, majority);
                return true;
            }
        }
        if (majority.size() >= EQUAL_OUTPUTS_TO_BLAME) {
            blame(task);
        }
        return false;
    }

    /** Only a task's first vote speaks for its provider: the others can tell from their attempt numbers that they are checks. */
    private void confirm(Task task) {
        votes(task).stream()
                .limit(1)
                .filter(majority(task)::contains)
                .flatMap(TaskResult::authors)
                .forEach(confirmed::add);
    }

    /** All tasks run the same command, so one whose output varies casts doubt on the others. */
    private void blame(Task task) {
        boolean isDeterministic = board.tasks.stream().map(board::votes).noneMatch(Votes::varies);
        for (TaskResult vote : board.votes(task).outvoted()) {
            Provider provider = board.provider(vote.provider());
            if (isDeterministic) {
                task.results.set(task.results.indexOf(vote), vote.as(TaskResult.Kind.WRONG, ""));
                board.rate(provider, ProviderRecord.WRONG_RESULT);
                board.say(provider.name() + ": a wrong result is recorded, since " + EQUAL_OUTPUTS_TO_BLAME
                        + " other runs of task " + task.number + " agree");
            } else {
                board.say(provider.name() + " is not blamed, since another task of the job is not deterministic");
            }
        }
    }

    private void exclude(Provider provider, Task task, List<TaskResult> majority) {
        provider.isOutvoted = true;
        board.say(provider.name() + " is outvoted by " + names(majority) + " on task " + task.number
                + "; all its tasks run again elsewhere, and this one is repeated to see if its output varies");
        long published = board.tasks.stream()
                .filter(each -> each.end != null && each.end.provider().equals(provider.id))
                .count();
        if (published > 0) {
            board.say("warning: results that " + provider.name()
                    + " delivered before the retry are kept and may be wrong: " + published + "; tasks.csv names them");
        }
    }

    /** Discards the VMs, checkpoints and confirmations of outvoted providers. */
    void recount() {
        if (!isOn()) {
            return;
        }
        List.copyOf(board.vms.values()).stream()
                .filter(vm -> vm.provider.isOutvoted)
                .forEach(board::release);
        confirmed.clear();
        for (Task task : board.tasks) {
            if (task.checkpointBy.stream().anyMatch(board::isOutvoted)) {
                board.stopAttempts(task);
                task.checkpointBy.clear();
                board.save(task);
            }
            if (task.results.size() > 1) {
                confirm(task);
            }
        }
    }

    /** The result to publish, for a task that has one. A check that was due and has not passed fails the task. */
    TaskResult verdict(Task task) {
        List<TaskResult> results = board.results(task);
        List<TaskResult> votes = votes(task);
        if (votes.isEmpty()) { // the latest of those that got furthest
            return results.stream()
                    .min(Comparator.comparing(TaskResult::kind).thenComparingInt(result -> -result.attempt()))
                    .orElseThrow();
        }
        List<TaskResult> majority = majority(task);
        if (!majority.isEmpty()) {
            return majority.get(0);
        }
        String doubt = isOn() ? doubt(task, votes) : "";
        return doubt.isEmpty() ? votes.get(0) : votes.get(0).as(TaskResult.Kind.FAILED, doubt);
    }

    private String doubt(Task task, List<TaskResult> votes) {
        if (board.votes(task).varies()) {
            return "mismatch: its output varies from run to run, so nobody is blamed; make the task deterministic";
        } else if (outputs(votes) > 1) {
            return "mismatch: the outputs of " + names(votes) + " differ; "
                    + (outputs(votes) < OUTPUTS_MAX
                            ? "no third provider has decided"
                            : "the task may not be deterministic");
        } else if (selected.get(task.number) || votes.size() > 1) {
            return "not verified: no second provider has completed it";
        }
        return votes.get(0).authors().allMatch(confirmed::contains)
                ? ""
                : "not verified: no result of its provider has been confirmed by another";
    }

    void report() {
        if (!isOn()) {
            return;
        }
        long agreed =
                board.tasks.stream().filter(task -> !majority(task).isEmpty()).count();
        board.say("verified at a second provider: " + agreed + " of " + board.tasks.size() + " tasks");
    }

    private String names(List<TaskResult> results) {
        return results.stream()
                .map(TaskResult::provider)
                .distinct()
                .map(id -> board.provider(id).name())
                .collect(Collectors.joining(" and "));
    }
}
