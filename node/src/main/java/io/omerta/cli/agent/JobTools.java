package io.omerta.cli.agent;

import static io.omerta.node.swarm.ResultFiles.copyAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.JobRequests.Sources;
import io.omerta.node.api.JobRequests.SubmitJob;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.Request;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.shell.GuestCommand;
import io.omerta.node.rent.shell.Uninterrupted;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.InputArchive;
import io.omerta.node.swarm.JobFolder;
import io.omerta.node.swarm.LeftOut;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Batch jobs for an agent. A job's whole sum counts against the spending limit until its receipts are final. */
final class JobTools {
    private static final int LISTED_MAX = 20;
    private static final long POLL_MILLIS = 1_000;

    private final Path socket;
    private final MachineTools rentals;
    private final Spending spending;
    private final ResultFiles out;

    JobTools(Path socket, MachineTools rentals, Spending spending, ResultFiles out) {
        this.socket = socket;
        this.rentals = rentals;
        this.spending = spending;
        this.out = out;
    }

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "swarm_run",
                        "Runs a batch job: one command many times, on VMs that it rents, replaces and releases itself. The answer has a table of the results. Read whole streams (TASK.out, TASK.err) and the files in TASK/ with result_read, giving its \"results\" as the run.",
                        false,
                        JobArguments.addTo(
                                new ToolInput()
                                        .text(
                                                "command",
                                                "A line of sh, with -e and pipefail. $OMERTA_TASK is the task's number, from 0.")
                                        .text(
                                                "sum",
                                                "Most credits that the job may cost, such as 2 or 0.5; 0 takes only free VMs."),
                                out.results()),
                        this::run),
                new AgentTool(
                        "swarm_retry",
                        "Runs the failed and unfinished tasks of a job again, and keeps finished tasks and checkpoints. An argument that is left out keeps the job's value, not its default. If an input has changed, give inputs again, or stored_inputs.",
                        false,
                        new ToolInput()
                                .text("job", "Its id, from swarm_run.")
                                .text("sum", "Most credits that the job may cost, including its cost so far.")
                                .optionalText("command", "A new line of sh.")
                                .optionalFlag(
                                        "stored_inputs",
                                        "Use the job's stored inputs although the originals have changed.")
                                .optionalLike(JobArguments.addTo(new ToolInput(), out.results()), "As in swarm_run."),
                        this::run),
                new AgentTool(
                        "swarm_status",
                        "Reports a job's progress and cost, and fetches its results once it is over. Without a job, lists your jobs.",
                        true,
                        new ToolInput()
                                .optionalText("job", "Its id, from swarm_run.")
                                .optionalNumber("wait_seconds", 0, 3_600, "Wait this long for its end (default: 0)."),
                        (arguments, say) -> arguments.has("job")
                                ? follow(mine(arguments), arguments.number("wait_seconds", 0), say)
                                        .toPrettyString()
                                : rentals.withMoney()
                                        .putPOJO("jobs", spending.jobs())
                                        .toPrettyString()),
                new AgentTool(
                        "swarm_end",
                        "Ends a job, releases its VMs and fetches the results so far.",
                        false,
                        new ToolInput().text("job", "Its id, from swarm_run."),
                        (arguments, say) -> report(end(mine(arguments))).toPrettyString()));
    }

    /** Lets a tool see the money that finished jobs have left over. */
    AgentTool afterSettling(AgentTool tool) {
        return new AgentTool(tool.name(), tool.description(), tool.readOnly(), tool.input(), (arguments, say) -> {
            for (String job : spending.openJobs()) {
                try {
                    settle(view(job));
                } catch (RentException forgotten) {
                    spending.jobSettled(job, OptionalLong.empty());
                }
            }
            return tool.action().run(arguments, say);
        });
    }

    private void settle(JsonNode view) throws IOException {
        if (isOver(view)
                && view.path("settled").asBoolean()
                && view.path("machines_coming").asInt() == 0) {
            spending.jobSettled(
                    view.path("id").asText(),
                    OptionalLong.of(MachineTools.micros(view, "credits") + MachineTools.micros(view, "credits_fees")));
        }
    }

    private static boolean isOver(JsonNode view) {
        return !view.path("state").asText().equals("running");
    }

    private JsonNode view(String job) throws IOException {
        return DeskClient.ask(socket, new JobRequests.ViewJob(job, 0, 0));
    }

    private JsonNode end(String job) throws IOException {
        return DeskClient.ask(socket, new JobRequests.EndJob(job));
    }

    private String mine(ToolArguments arguments) throws IOException {
        String job = arguments.text("job");
        if (!spending.jobs().contains(job)) {
            throw new ToolException("you have no job \"" + job + "\"; swarm_status without a job lists yours");
        }
        return job;
    }

    private String run(ToolArguments arguments, Consumer<String> say) throws IOException, InterruptedException {
        Uninterrupted<Submitted> submission = new Uninterrupted<>(() -> submit(arguments));
        try {
            Submitted submitted = submission.await();
            ObjectNode answer = follow(
                    submitted.job(),
                    arguments.flag(BackgroundCalls.ARGUMENT) || arguments.flag("queue") ? 0 : Long.MAX_VALUE,
                    say);
            return (submitted.leftOut().isEmpty() ? answer : submitted.leftOut().addTo(answer)).toPrettyString();
        } catch (InterruptedException | ClosedByInterruptException cancelled) {
            boolean unused = Thread.interrupted();
            settle(end(submission.await().job()));
            throw cancelled;
        }
    }

    private record Submitted(String job, LeftOut leftOut) {}

    private Submitted submit(ToolArguments arguments) throws IOException {
        long micros = MachineTools.credits(arguments, "sum");
        long unused = rentals.leftMicros(); // counts ended VMs with their costs
        ObjectNode order = request(arguments, micros);
        String name = GuestCommand.newName();
        String reservation = "reserved " + name;
        Path archive = socket.resolveSibling("inputs" + name + ".draft").toAbsolutePath();
        try {
            LeftOut leftOut = LeftOut.NONE;
            if (!arguments.texts("inputs").isEmpty()) {
                leftOut = pack(
                        arguments.texts("inputs"),
                        archive,
                        arguments.has("job") ? List.of("job-" + mine(arguments)) : List.of());
                order.put("inputs", archive.toString());
                order.set("sources", Binding.write(Sources.of(out.results(), arguments.texts("inputs"))));
            }
            Request request = arguments.has("job")
                    ? Binding.read(order, JobRequests.RetryJob.class)
                    : Binding.read(order, SubmitJob.class);
            try (DeskClient node = DeskClient.open(socket)) {
                spending.reserveSum(reservation, micros);
                String job = node.ask(request, line -> {}).path("id").asText();
                spending.jobStarted(reservation, job, micros);
                return new Submitted(job, leftOut);
            }
        } catch (RentException refused) {
            spending.dropped(reservation); // not after a broken connection: the job may have started
            throw refused;
        } catch (NoAnswerException e) {
            if (!e.mayTakeEffect()) {
                spending.dropped(reservation);
            }
            throw e;
        } finally {
            Files.deleteIfExists(archive);
        }
    }

    private LeftOut pack(List<String> inputs, Path archive, List<String> excludes) throws IOException {
        for (String input : inputs) {
            Path unused =
                    out.existing(out.results().resolve(input).normalize().toString()); // as the archive resolves it
        }
        return InputArchive.write(archive, out.results(), inputs, excludes, List.of())
                .leftOut();
    }

    private ObjectNode request(ToolArguments arguments, long micros) throws IOException {
        ObjectNode machine = Binding.write(rentals.wish(arguments, List.of(), arguments.number("minutes", 15) * 60)
                .request());
        arguments.texts("providers").forEach(machine.putArray("from")::add); // the node knows names of offline ones too
        if (!arguments.has("job")) {
            return JobArguments.fields(arguments, machine);
        }
        String job = mine(arguments);
        String cost = view(job).path("credits_at_most").asText("0");
        if (micros < Amount.micros(cost)) { // the new sum takes the place of the old one in the agents' limit
            throw new ToolException("the sum includes the job's cost so far, up to " + cost + " credits; raise it");
        }
        ObjectNode retry = JobArguments.changes(arguments, machine).put("id", job);
        return arguments.flag("stored_inputs") ? retry.put("stored_inputs", true) : retry;
    }

    private ObjectNode follow(String job, long seconds, Consumer<String> say) throws IOException, InterruptedException {
        long began = System.nanoTime();
        String said = "";
        JsonNode view = view(job);
        while (!isOver(view) && System.nanoTime() - began < TimeUnit.SECONDS.toNanos(seconds)) {
            String progress = "job " + job + ": " + view.path("ends").size() + " of " + view.path("tasks")
                    + " tasks done. " + view.path("waiting_for").asText();
            if (!progress.equals(said)) {
                say.accept(progress.strip());
                said = progress;
            }
            Thread.sleep(POLL_MILLIS);
            view = view(job);
        }
        return report(view);
    }

    private synchronized ObjectNode report(JsonNode view) throws IOException {
        settle(view);
        String job = view.path("id").asText();
        ObjectNode answer = rentals.withMoney().put("job", job);
        Stream.of("state", "tasks", "running", "machines", "waiting_for", "credits", "settled", "providers")
                .forEach(key -> answer.set(key, view.get(key)));
        if (view.has("waiting_since")) {
            answer.set("waiting_since", view.get("waiting_since"));
        }
        if (isOver(view) && view.path("ends").size() < view.path("tasks").asInt()) {
            String why = view.path("stopped_because").asText();
            answer.put(
                            "unfinished",
                            view.path("tasks").asInt() - view.path("ends").size())
                    .put(
                            "error",
                            (why.isEmpty() ? "the job was ended" : why) + "; swarm_retry runs the unfinished tasks");
        }
        List<JsonNode> failed = view.path("ends")
                .valueStream()
                .filter(end -> end.path("exit_code").asInt() != 0
                        || !end.path("problem").asText().isEmpty())
                .toList();
        answer.put("succeeded", view.path("ends").size() - failed.size()).put("failed", failed.size());
        failed.stream().limit(LISTED_MAX).forEach(answer.putArray("first_failures")::add);
        JsonNode events = view.path("lines");
        events.valueStream().skip(Math.max(0, events.size() - LISTED_MAX)).forEach(answer.putArray("last_events")::add);
        if (isOver(view)) {
            Path folder = out.results().resolve("job-" + job);
            copyAll(
                    new JobFolder(Path.of(view.path("results").asText())),
                    view.path("tasks").asInt(),
                    folder);
            answer.put("results", folder.toString());
        }
        return answer;
    }
}
