package io.omerta.protocol.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which of a node's stored jobs get a {@link Scheduler}. Jobs that can use the same provider start one at a time, in their
 * order. A job that cannot start holds up no other.
 */
public final class JobQueue {
    /** The estimated memory of all loaded jobs. A single job may exceed it. */
    public static final long LOADED_BYTES_MAX = 160L << 20;

    /** Loaded jobs without a VM. Each has threads, and may pay for rentals that fail. */
    public static final int STALLED_MAX = 32;

    /** Why a queued job with {@code --verify} waits while only one provider has run its tasks. */
    public static final String SECOND_PROVIDER =
            "waiting for a second provider to check the results, until one makes an offer;"
                    + " to do without, end the job and retry it with --verify 0";

    /** What a job is doing. */
    public enum Stage {
        /** It has no scheduler, and needs a VM to get further. */
        STORED,
        /** It has no scheduler, and has results or lost attempts to judge, with or without a VM. */
        DUE,
        /** It has no VM, and takes the next free one. */
        SEEKING,
        /** Only a new offer can help it, so its scheduler can be dropped. */
        DORMANT,
        /** It has no VM, and its last rental was refused or a provider is paused. */
        REFUSED,
        /** It has no VM, and waits for a pause or a deadline to pass. */
        STALLED,
        /** It has VMs, or is renting some. */
        RUNNING
    }

    /** Whether a job starts, or why not. */
    public enum Verdict {
        LOADED,
        START,
        NO_OFFER,
        /** The only offers are from providers that have already run its tasks. */
        NO_OTHER_PROVIDER,
        TOO_DEAR,
        TAKEN,
        /** Another job gets the next VM. */
        BEHIND,
        /** The loaded jobs are at {@link #LOADED_BYTES_MAX} or {@link #STALLED_MAX}. */
        NO_ROOM
    }

    /**
     * A job that is not over.
     *
     * @param demand equal for jobs that ask the same providers for the same VMs
     * @param offers that suit the demand
     * @param microsMax the most that its shortest rental may cost
     * @param useless providers that can take none of its waiting tasks
     * @param reserving providers whose offers do not show its latest rental yet
     */
    public record Entry(
            Stage stage,
            String demand,
            List<VmOffer> offers,
            long microsMax,
            List<String> useless,
            List<String> reserving,
            long memoryBytes) {
        public Entry with(List<VmOffer> latest) {
            return new Entry(stage, demand, latest, microsMax, useless, reserving, memoryBytes);
        }

        /** For a job whose verdict is {@link Verdict#TAKEN}: the providers at which it waits for its turn. */
        public List<String> awaited(long nowMillis) {
            return affordable().stream()
                    .filter(offer -> !offer.record().isPaused(nowMillis))
                    .map(VmOffer::provider)
                    .toList();
        }

        private boolean isLoaded() {
            return stage != Stage.STORED && stage != Stage.DUE;
        }

        private List<VmOffer> useful() {
            return offers.stream()
                    .filter(offer -> !useless.contains(offer.provider()))
                    .toList();
        }

        private List<VmOffer> affordable() {
            return useful().stream()
                    .filter(offer -> offer.leastMicros() <= microsMax)
                    .toList();
        }
    }

    private final Set<String> claimed = new TreeSet<>();

    /** By demand, the providers that a refused job could use: what they refuse to it they would refuse to its equals. */
    private final Map<String, Set<String>> refused = new TreeMap<>();

    private long loadedBytes;
    private int stalled;

    private JobQueue() {}

    /**
     * A verdict for each job.
     *
     * @param jobs in the order of their submission, with stages from before the offers were asked for
     */
    public static List<Verdict> decide(List<Entry> jobs) {
        JobQueue queue = new JobQueue();
        jobs.stream().filter(Entry::isLoaded).forEach(queue::count);
        List<Verdict> verdicts = new ArrayList<>();
        for (Entry job : jobs) {
            Verdict verdict = job.isLoaded() ? Verdict.LOADED : queue.judge(job);
            if (verdict == Verdict.START) {
                queue.count(job);
            }
            if (verdict == Verdict.START || job.stage == Stage.SEEKING || job.stage == Stage.DORMANT) {
                job.affordable().forEach(offer -> queue.claimed.add(offer.provider()));
            } else if (job.stage == Stage.REFUSED) {
                Set<String> providers = queue.refused.computeIfAbsent(job.demand, unused -> new TreeSet<>());
                job.affordable().forEach(offer -> providers.add(offer.provider()));
            }
            verdicts.add(verdict);
        }
        return verdicts;
    }

    private void count(Entry job) {
        claimed.addAll(job.reserving);
        loadedBytes += job.memoryBytes;
        stalled += job.stage == Stage.RUNNING ? 0 : 1;
    }

    private Verdict judge(Entry job) {
        Verdict verdict = job.stage == Stage.DUE ? Verdict.START : byOffers(job);
        boolean hasRoom =
                stalled < STALLED_MAX && (loadedBytes == 0 || loadedBytes + job.memoryBytes <= LOADED_BYTES_MAX);
        return verdict == Verdict.START && !hasRoom ? Verdict.NO_ROOM : verdict;
    }

    private Verdict byOffers(Entry job) {
        if (job.offers.isEmpty()) {
            return Verdict.NO_OFFER;
        }
        List<VmOffer> affordable = job.affordable();
        if (affordable.isEmpty()) {
            return job.useful().isEmpty() ? Verdict.NO_OTHER_PROVIDER : Verdict.TOO_DEAR;
        }
        List<VmOffer> free =
                affordable.stream().filter(offer -> offer.free() > 0).toList();
        if (free.isEmpty()) {
            return Verdict.TAKEN;
        }
        Set<String> refusing = refused.getOrDefault(job.demand, new TreeSet<>());
        return free.stream().map(VmOffer::provider).allMatch(id -> claimed.contains(id) || refusing.contains(id))
                ? Verdict.BEHIND
                : Verdict.START;
    }
}
