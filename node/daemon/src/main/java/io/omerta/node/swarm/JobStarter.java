package io.omerta.node.swarm;

import io.omerta.protocol.job.JobQueue;
import io.omerta.protocol.job.JobQueue.Entry;
import io.omerta.protocol.job.JobQueue.Verdict;
import io.omerta.protocol.job.VmOffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Drives the {@link JobQueue}: asks for offers once for all stored jobs, starts some, and tells the others why they wait. */
final class JobStarter {
    private record Offers(List<Fleet.Place> places, List<VmOffer> all, String whyNone) {}

    private JobStarter() {}

    /**
     * Returns whether a job waits only for another to take its VM.
     *
     * @param jobs those that are not over, in order
     */
    static boolean round(List<KeptJob> jobs, KeptJob.Shared shared) {
        // The stages come first, or a rental that is reserved meanwhile would be in neither them nor the offers.
        List<Entry> entries = new ArrayList<>(jobs.stream().map(KeptJob::entry).toList());
        if (entries.stream().allMatch(entry -> entry.stage() == JobQueue.Stage.RUNNING)) {
            jobs.forEach(job -> job.waitFor(""));
            return false;
        }
        Fleets.Survey survey = shared.fleets().survey();
        Map<String, Offers> byDemand = new HashMap<>();
        for (int i = 0; i < jobs.size(); i++) {
            KeptJob job = jobs.get(i);
            Offers offers = byDemand.computeIfAbsent(entries.get(i).demand(), unused -> offers(survey, job, shared));
            entries.set(i, entries.get(i).with(offers.all()));
        }
        List<Verdict> verdicts = JobQueue.decide(entries);
        Map<List<Object>, String> turns = new HashMap<>(); // a thousand equal jobs ask once
        for (int i = 0; i < jobs.size(); i++) {
            KeptJob job = jobs.get(i);
            Entry entry = entries.get(i);
            if (verdicts.get(i) == Verdict.START) {
                start(job);
            } else if (entry.offers().isEmpty() && entry.stage() != JobQueue.Stage.RUNNING) {
                job.waitFor(Objects.requireNonNull(byDemand.get(entry.demand())).whyNone());
            } else if (verdicts.get(i) == Verdict.TAKEN) {
                List<Fleet.Place> places =
                        Objects.requireNonNull(byDemand.get(entry.demand())).places();
                job.waitFor(why(Verdict.TAKEN)
                        + turns.computeIfAbsent(
                                List.of(entry.demand(), entry.microsMax(), entry.useless()),
                                unused -> waitForTurn(job.fleet(), entry, places)));
            } else {
                job.waitFor(why(verdicts.get(i)));
            }
        }
        return verdicts.contains(Verdict.BEHIND)
                && (verdicts.contains(Verdict.START)
                        || entries.stream().anyMatch(entry -> entry.stage() == JobQueue.Stage.SEEKING));
    }

    private static String waitForTurn(Fleet fleet, Entry entry, List<Fleet.Place> places) {
        String answers = JobMarket.waitAt(fleet, entry.awaited(fleet.nowMillis()), places);
        return answers.isEmpty() ? "" : "; " + answers;
    }

    private static Offers offers(Fleets.Survey survey, KeptJob job, KeptJob.Shared shared) {
        try {
            Fleets.Supply supply = survey.of(job.brief());
            return new Offers(
                    supply.places(),
                    supply.places().stream().map(shared.records()::offer).toList(),
                    supply.whyNone());
        } catch (IOException | RuntimeException e) {
            return new Offers(List.of(), List.of(), "the offers cannot be read: " + e.getMessage());
        }
    }

    private static void start(KeptJob job) {
        try {
            job.start();
        } catch (IOException | RuntimeException e) {
            job.waitFor("the job cannot start, and the node keeps trying: " + e.getMessage());
        }
    }

    private static String why(Verdict verdict) {
        return switch (verdict) {
            case LOADED, START, NO_OFFER -> "";
            case NO_OTHER_PROVIDER -> JobQueue.SECOND_PROVIDER;
            case TOO_DEAR -> "the spending limit pays for no minute of any suitable VM;"
                    + " the job waits for a cheaper offer, or you can end it and retry with a higher --sum";
            case TAKEN -> "all suitable VMs are taken; the job waits until their consumers release one, and this node's"
                    + " earlier jobs come first";
            case BEHIND -> "another job of this node gets the next VM first; \"omerta swarm list\" shows the order, and"
                    + " \"omerta swarm end\" removes a job from it";
            case NO_ROOM -> "this node runs as many jobs as it can hold (an estimated "
                    + (JobQueue.LOADED_BYTES_MAX >> 20) + " MiB of them, or " + JobQueue.STALLED_MAX
                    + " without a VM); the job starts when one of them is over";
        };
    }
}
