package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Client;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.JobRequests.SubmitJob;
import io.omerta.node.api.Routes;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.JobFleet;
import io.omerta.node.rent.consumer.Members;
import io.omerta.node.rent.consumer.WishReader;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.swarm.Job;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.Jobs;
import io.omerta.node.swarm.KeptJob;
import io.omerta.node.swarm.Submission;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The owner's commands about jobs of many tasks. */
final class SwarmCommands {
    private static final String QUEUE_HINT = "; with --queue the job waits for an offer";

    private final ConsumerService tenant;
    private final Jobs jobs;
    private final WishReader wishes;
    private final JobViews views;
    private final Members members;

    SwarmCommands(ConsumerService tenant, Jobs jobs, Members members) {
        this.tenant = tenant;
        this.jobs = jobs;
        this.wishes = new WishReader(tenant);
        this.members = members;
        this.views = new JobViews(members);
    }

    Routes routes(JobInputs inputs) {
        return new Routes()
                .lasting(
                        SubmitJob.class,
                        (request, client) -> inputs.packing(request, client, packed -> submit(packed, client)))
                .lasting(JobRequests.RetryJob.class, (request, client) -> {
                    KeptJob job = find(request.id());
                    SubmitJob changed = JobChanges.apply(job.order(), request.changes());
                    return inputs.packing(changed, client, packed -> retry(job, request, packed, client));
                })
                .lasting(
                        JobRequests.HoldJob.class,
                        (request, client) -> hold(find(request.id()), Long.MAX_VALUE, client))
                .prompt(
                        JobRequests.ViewJob.class,
                        request -> views.of(find(request.id()), request.ends(), request.lines()))
                .prompt(JobRequests.ListJobs.class, request -> views.list(jobs.all(), Integer.MAX_VALUE))
                .prompt(JobRequests.ListJobEnds.class, request -> views.list(jobs.all(), 0))
                .prompt(
                        JobRequests.JobOutcome.class,
                        request -> JobViews.outcome(
                                find(request.id()).view(0, Long.MAX_VALUE).ends()))
                .prompt(JobRequests.EndJob.class, request -> end(find(request.id())))
                .prompt(JobRequests.ForgetJob.class, request -> forget(find(request.id())));
    }

    private @Nullable JsonNode submit(SubmitJob request, Client client) throws IOException {
        JobOrder order = order(request, QUEUE_HINT);
        requirePlacement(order);
        return begun(jobs.begin(order, inputs(request, order)), request, client);
    }

    private @Nullable JsonNode begun(KeptJob job, SubmitJob request, Client client) throws IOException {
        return request.held() ? hold(job, 0, client) : views.of(job, 0, 0);
    }

    /** Answers, and ends the job when the client disconnects. A node that stops has closed its jobs before, so they go on. */
    private @Nullable JsonNode hold(KeptJob job, long linesFrom, Client client) throws IOException {
        int run = job.retries();
        try (SocketChannel channel = client.channel()) {
            client.done(views.of(job, Integer.MAX_VALUE, linesFrom).put("held", true));
            while (channel.read(ByteBuffer.allocate(1)) >= 0) {
                // Nothing follows a request.
            }
        } catch (IOException disconnected) {
            // As after an orderly close.
        }
        job.endRun(run);
        return null;
    }

    /**
     * Checks a request for a job against the images and offers, before any money is locked.
     *
     * @param hint follows the message that no offer suits
     */
    JobOrder order(SubmitJob request, String hint) throws IOException {
        requireOwnNetwork(request, "");
        JobOrder order = read(
                request, String.format(Locale.ROOT, "%08x", new SecureRandom().nextInt()), System.currentTimeMillis());
        requireOffer(order, hint);
        requireAffordable(order, 0);
        return order;
    }

    /** @param stored what a job of release 0.5 may have been given, without effect */
    private static void requireOwnNetwork(SubmitJob request, String stored) {
        if (!request.machine().network().equals(stored)) {
            throw new RentException(
                    "\"machine.network\": the VMs of a job or pool have a network of their own; leave it out");
        }
    }

    private static void requirePlacement(JobOrder order) throws RentException {
        Optional<String> problem = order.misplacement();
        if (problem.isPresent()) {
            throw new RentException(problem.get());
        }
    }

    private void requireOffer(JobOrder order, String hint) throws IOException {
        Wish wish = wishes.readForAnyProvider(order.machine());
        EgressRules.of(wish.allow());
        tenant.image(wish);
        long providers =
                order.machine().from().stream().map(Members::shortId).distinct().count();
        if (providers == 1 && order.policy().verify() > 0) {
            throw new RentException(
                    "--verify needs two providers, and --from names only one; name another, or leave --verify out");
        }
        if (!order.policy().queue()) {
            members.requireIn();
            Wish named = wishes.read(order.machine());
            List<Offer> offers = tenant.offers();
            Wish bounded = Offer.bound(named, offers, tenant.ownPrice());
            long suiting =
                    offers.stream().filter(offer -> offer.wouldSuit(bounded)).count();
            if (suiting == 0) {
                throw tenant.noOffer(
                        Offer.noneSuits(offers, named, tenant.ownPrice()).getMessage() + hint);
            }
            if (suiting == 1 && order.policy().verify() > 0) {
                throw new RentException(
                        "--verify needs two providers, and only one has a matching offer; wait for another with --queue, or leave --verify out");
            }
        }
    }

    /** A queued job that has cost nothing waits for a cheaper offer. */
    private void requireAffordable(JobOrder order, long spentMicros) {
        if (order.microsMax() < Long.MAX_VALUE && !(order.policy().queue() && spentMicros == 0)) {
            JobFleet.requireAffordable(tenant, order, spentMicros);
        }
    }

    private JobOrder read(SubmitJob request, String id, long sinceMillis) {
        boolean queues = request.policy().queue();
        List<String> from = request.machine().from().stream() // ids that are understood while nobody can be reached
                .map(provider -> queues
                        ? wishes.idEvenIfOffline(provider)
                        : wishes.provider(provider).toHex())
                .toList();
        // The command of any other job is there to write its results.
        boolean outlivesCommand = queues || request.away();
        List<String> resultFolders = Stream.concat(request.resultFolders().stream(), Stream.of(request.out()))
                .filter(folder -> !folder.isEmpty())
                .toList();
        try {
            return new JobOrder(
                    id,
                    request.count(),
                    request.line(),
                    request.each(),
                    request.machines(),
                    request.tries(),
                    request.microsMax(),
                    request.away(),
                    request.machine().withFrom(from),
                    sinceMillis,
                    request.plan(),
                    request.policy(),
                    request.filter(),
                    new Submission(0, outlivesCommand ? request.out() : "", request.sources(), resultFolders));
        } catch (IllegalArgumentException e) {
            throw new RentException(String.valueOf(e.getMessage()), e);
        }
    }

    private @Nullable Path inputs(SubmitJob request, JobOrder order) throws IOException {
        Wish wish = wishes.readForAnyProvider(order.machine());
        Path inputs = request.inputs() == null ? null : Path.of(request.inputs());
        long room = wish.size().scratchBytes() > 0
                ? wish.size().scratchBytes()
                : wish.size().memoryBytes();
        if (inputs != null && 2 * Files.size(inputs) > room) {
            throw new RentException(
                    "--in: a VM holds the " + (Files.size(inputs) >> 20) + " MiB of inputs twice, and has only "
                            + (room >> 20) + " MiB; ask for a larger --disk, or use --exclude");
        }
        return inputs;
    }

    private @Nullable JsonNode retry(KeptJob job, JobRequests.RetryJob request, SubmitJob changed, Client client)
            throws IOException {
        requireOwnNetwork(changed, job.brief().machine().network());
        JobOrder order = read(changed, job.id(), job.brief().sinceMillis());
        if (!order.command().equals(job.brief().command())
                || !order.each().equals(job.brief().each())) {
            requirePlacement(order);
        }
        if (request.changes().containsKey("machine") || request.changes().containsKey("policy")) {
            requireOffer(order, QUEUE_HINT);
        }
        requireAffordable(order, job.cost().microsWithFees());
        return begun(jobs.retry(job, order, inputs(changed, order), request.storedInputs()), changed, client);
    }

    private KeptJob find(String id) {
        List<KeptJob> meant = jobs.all().stream()
                .filter(job -> !id.isEmpty() && job.id().startsWith(id.toLowerCase(Locale.ROOT)))
                .toList();
        if (meant.size() != 1) {
            throw new RentException(
                    meant.isEmpty()
                            ? "no job has an id that begins with \"" + id + "\"; \"omerta swarm list\" shows all"
                            : "\"" + id + "\" is the beginning of " + meant.size() + " jobs' ids");
        }
        return meant.get(0);
    }

    private ObjectNode end(KeptJob job) throws IOException {
        job.end();
        return views.of(job, 0, Long.MAX_VALUE);
    }

    private ObjectNode forget(KeptJob job) throws IOException {
        if (job.state() == Job.State.RUNNING) {
            throw new RentException(
                    "the job " + job.id() + " is not over; \"omerta swarm end " + job.id() + "\" ends it");
        }
        jobs.forget(job);
        return JsonNodeFactory.instance.objectNode();
    }
}
