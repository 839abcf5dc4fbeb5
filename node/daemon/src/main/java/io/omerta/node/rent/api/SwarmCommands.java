package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.WishReader;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.socket.MachineDesk;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.Job;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.Jobs;
import io.omerta.node.swarm.TaskPlan;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The owner's commands about jobs of many tasks. */
final class SwarmCommands {
    private final ConsumerService tenant;
    private final Jobs jobs;
    private final WishReader wishes;

    SwarmCommands(ConsumerService tenant, Jobs jobs, WishReader wishes) {
        this.tenant = tenant;
        this.jobs = jobs;
        this.wishes = wishes;
    }

    JsonNode answer(String command, JsonNode request) throws IOException {
        return switch (command) {
            case "swarm_run", "swarm_submit" -> run(request);
            case "swarm_retry" -> retry(find(request.path("id").asText()), request);
            case "swarm_view" -> view(
                    find(request.path("id").asText()),
                    request.path("ends").asInt(),
                    request.path("lines").asLong());
            case "swarm_list" -> list();
            case "swarm_end" -> end(find(request.path("id").asText()));
            case "swarm_forget" -> forget(find(request.path("id").asText()));
            default -> throw new RentException("this node knows no command \"" + command + "\"");
        };
    }

    /** Checks a request for a job against the images and offers, before any money is locked. */
    JobOrder order(JsonNode request) throws IOException {
        ObjectNode machine = request.path("machine").deepCopy();
        Wish wish = wishes.read(machine);
        ArrayNode from = machine.putArray("from"); // whole ids, which are understood while nobody can be reached
        wish.from().forEach(provider -> from.add(provider.toHex()));
        EgressRules.of(wish.allow());
        tenant.image(wish);
        List<Offer> offers = tenant.offers();
        if (offers.stream().noneMatch(offer -> offer.wouldSuit(wish))) {
            throw Offer.noneSuits(offers, wish);
        }
        try {
            return new JobOrder(
                    String.format(Locale.ROOT, "%08x", new SecureRandom().nextInt()),
                    request.path("count").asInt(),
                    request.path("line").asText(),
                    request.path("each").asText(),
                    request.path("machines").asInt(),
                    request.path("tries").asInt(),
                    request.path("micros_max").asLong(Long.MAX_VALUE),
                    request.path("away").asBoolean(),
                    machine,
                    System.currentTimeMillis(),
                    TaskPlan.of(request.path("plan")));
        } catch (IllegalArgumentException e) {
            throw new RentException(String.valueOf(e.getMessage()), e);
        }
    }

    private ObjectNode run(JsonNode request) throws IOException {
        JobOrder order = order(request);
        Wish wish = wishes.read(order.machine());
        Path inputs = request.has("inputs") ? Path.of(request.path("inputs").asText()) : null;
        long room = wish.size().scratchBytes() > 0
                ? wish.size().scratchBytes()
                : wish.size().memoryBytes();
        if (inputs != null && 2 * Files.size(inputs) > room) {
            throw new RentException(
                    "--in: a VM holds the " + (Files.size(inputs) >> 20) + " MiB of inputs twice, and has only "
                            + (room >> 20) + " MiB; ask for a larger --disk, or use --exclude");
        }
        return view(jobs.begin(order, inputs), 0, 0);
    }

    private ObjectNode retry(Job job, JsonNode request) throws IOException {
        return view(
                jobs.retry(job, request.path("micros_max").asLong(job.order().microsMax())), 0, 0);
    }

    private Job find(String id) {
        List<Job> meant = jobs.all().stream()
                .filter(job -> !id.isEmpty() && job.order().id().startsWith(id.toLowerCase(Locale.ROOT)))
                .toList();
        if (meant.size() != 1) {
            throw new RentException(
                    meant.isEmpty()
                            ? "no job has an id that begins with \"" + id + "\"; \"omerta swarm list\" shows all"
                            : "\"" + id + "\" is the beginning of " + meant.size() + " jobs' ids");
        }
        return meant.get(0);
    }

    private static ObjectNode view(Job job, int endsFrom, long linesFrom) {
        Job.View view = job.view(endsFrom, linesFrom);
        int spareTasks = job.isPool() ? view.waiting() : 0;
        Fleet.Cost cost = job.cost();
        ObjectNode answer = MachineDesk.JSON
                .createObjectNode()
                .put("id", job.order().id())
                .put("state", view.state().name().toLowerCase(Locale.ROOT))
                .put("since", Instant.ofEpochMilli(job.order().sinceMillis()).toString())
                .put("command", job.order().command())
                .put("tasks", view.count() - spareTasks)
                .put("waiting", view.waiting() - spareTasks)
                .put("running", view.running())
                .put("machines", view.machines())
                .put("machines_coming", view.coming())
                .put("waiting_for", view.waitingFor())
                .put("handed_over", view.isHandedOver())
                .put("goes_on_alone", view.isAlone())
                .put("credits_at_most", Amount.text(view.spentMicros()))
                .put("credits", Amount.text(cost.micros()))
                .put("settled", cost.isFinal())
                .put("has_outputs", !job.order().plan().outputs().isEmpty())
                .put("results", job.results().toAbsolutePath().toString())
                .put("lines_ever", view.linesEver());
        ArrayNode ends = answer.putArray("ends");
        view.ends().forEach(end -> ends.addObject()
                .put("task", end.task())
                .put("exit_code", end.exitCode())
                .put("given_up", end.givenUp())
                .put("problem", end.problem())
                .put("begun", end.begun())
                .put("machine", end.machine())
                .put("seconds", Math.round(end.seconds() * 1_000) / 1_000.0));
        ArrayNode lines = answer.putArray("lines");
        view.lines().forEach(lines::add);
        return answer;
    }

    private ObjectNode list() {
        ObjectNode answer = MachineDesk.JSON.createObjectNode();
        ArrayNode list = answer.putArray("jobs");
        jobs.all().forEach(job -> list.add(view(job, 0, Long.MAX_VALUE)));
        return answer;
    }

    private ObjectNode end(Job job) throws IOException {
        job.end();
        return view(job, 0, Long.MAX_VALUE);
    }

    private ObjectNode forget(Job job) throws IOException {
        if (job.state() == Job.State.RUNNING) {
            throw new RentException("the job " + job.order().id() + " is not over; \"omerta swarm end "
                    + job.order().id() + "\" ends it");
        }
        jobs.forget(job.order().id());
        return MachineDesk.JSON.createObjectNode();
    }
}
