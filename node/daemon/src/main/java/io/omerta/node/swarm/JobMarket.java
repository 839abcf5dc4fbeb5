package io.omerta.node.swarm;

import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Asks for offers and rents VMs for a job. Each call blocks, and reports its outcome to the job. For use by several threads. */
final class JobMarket {
    private static final int ANSWERS_MAX = 3;

    private final Job job;
    private final Fleet fleet;
    private final ProviderRecords records;
    private final Map<String, PeerId> keys = new ConcurrentHashMap<>();
    private final Queue<JobAction.Rent> unreserved = new ConcurrentLinkedQueue<>();
    private volatile List<String> offering = List.of();
    private volatile String step = "";
    private volatile String turns = "";

    JobMarket(Job job, Fleet fleet, ProviderRecords records) {
        this.job = job;
        this.fleet = fleet;
        this.records = records;
    }

    void askOffers() {
        List<Fleet.Place> places = List.of();
        try {
            places = fleet.places();
        } catch (IOException | RuntimeException e) {
            job.tell("the offers cannot be read: " + e.getMessage());
        }
        places.forEach(place -> keys.put(ProviderRecords.id(place.provider()), place.provider()));
        ProviderOrder order = records.preference().order();
        List<VmOffer> rated = records.offers(places);
        long failedMembers = records.failedMembers();
        List<VmOffer> offers = order.rank(rated, VmOffer.VIEW, fleet.nowMillis(), failedMembers)
                .all(ThreadLocalRandom.current()::nextInt);
        offering = offers.stream().map(VmOffer::provider).toList();
        job.report(new JobEvent.Offers(offers, order, failedMembers));
        turns = waitAt(fleet, job.awaited(), places);
    }

    /** Waits for a turn at some of the places, and returns what the first few that keep a queue have answered. */
    static String waitAt(Fleet fleet, List<String> providers, List<Fleet.Place> places) {
        List<String> answers = new ArrayList<>();
        for (Fleet.Place place : places) {
            String id = ProviderRecords.id(place.provider());
            String answer = providers.contains(id) ? fleet.waitAt(place.provider()) : "";
            if (!answer.isEmpty()) {
                answers.add(id + ": " + answer);
            }
        }
        return answers.stream().sorted().limit(ANSWERS_MAX).collect(Collectors.joining("; "));
    }

    /** What the providers at which the job waits have answered, or an empty text. */
    String turns() {
        return turns;
    }

    /** To be called as soon as a rental is decided, before {@link #rent}. */
    void expect(JobAction.Rent order) {
        unreserved.add(order);
    }

    /** The providers whose offers still show a VM as free that the job is about to rent. */
    List<String> reserving() {
        return unreserved.stream().map(JobAction.Rent::provider).toList();
    }

    void rent(JobAction.Rent order) {
        String provider = order.provider();
        AtomicBoolean isCounted = new AtomicBoolean(true);
        Runnable reserved = () -> {
            if (isCounted.getAndSet(false)) {
                unreserved.remove(order);
            }
        };
        Fleet.Machine machine;
        try {
            machine = fleet.rent(Objects.requireNonNull(keys.get(provider)), order.microsMax(), line -> {
                if (!job.wantsVms()) {
                    throw new UncheckedIOException(new IOException("it is no longer needed"));
                }
                if (fleet.saysReserved(line)) {
                    reserved.run();
                }
                if (line.startsWith(CachedInputs.NEWS)) {
                    job.tell(provider + ": " + line);
                }
                step = provider + ": " + line;
            });
        } catch (IOException | RuntimeException e) {
            job.report(new JobEvent.NotRented(
                    provider, e instanceof Fleet.NoMoneyException, String.valueOf(e.getMessage())));
            return;
        } finally {
            reserved.run();
        }
        job.rented(machine);
    }

    /** The providers of the latest offers. */
    List<String> offering() {
        return offering;
    }

    /** What was last said of a VM that is being rented: on a slow line the first takes minutes. */
    String step() {
        return step;
    }
}
