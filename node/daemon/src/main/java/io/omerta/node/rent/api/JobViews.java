package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.rent.consumer.Members;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.Job;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.KeptJob;
import io.omerta.node.swarm.TaskEnd;
import io.omerta.node.wallet.Amount;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Jobs as the local API shows them. Jobs and ends are converted one at a time while the answer is sent, since all would not fit the heap. */
final class JobViews {
    private static final int FAILURES_SHOWN = 20;

    private final Members members;

    JobViews(Members members) {
        this.members = members;
    }

    private static <T> Iterator<ObjectNode> lazily(List<T> all, Function<T, @Nullable ObjectNode> convert) {
        return new Iterator<>() {
            private final Iterator<T> rest = all.iterator();
            private @Nullable ObjectNode next;

            @Override
            public boolean hasNext() {
                while (next == null && rest.hasNext()) {
                    next = convert.apply(rest.next());
                }
                return next != null;
            }

            @Override
            public ObjectNode next() {
                ObjectNode taken = Objects.requireNonNull(hasNext() ? next : null);
                next = null;
                return taken;
            }
        };
    }

    ObjectNode list(List<KeptJob> jobs, int endsFrom) {
        return JsonNodeFactory.instance.objectNode().putPOJO("jobs", lazily(jobs, job -> {
            try {
                return of(job, endsFrom, Long.MAX_VALUE);
            } catch (UncheckedIOException deletedMeanwhile) {
                return null;
            }
        }));
    }

    /** For the owner's page: how many tasks have ended, also without a result, how many have failed, and the first of those. */
    static ObjectNode outcome(List<TaskEnd> ends) {
        List<TaskEnd> failed = ends.stream().filter(end -> !end.succeeded()).toList();
        ObjectNode answer =
                JsonNodeFactory.instance.objectNode().put("done", ends.size()).put("failed", failed.size());
        ArrayNode failures = answer.putArray("failures");
        failed.stream()
                .limit(FAILURES_SHOWN)
                .forEach(end -> failures.addObject()
                        .put("task", end.task())
                        .put("exit_code", end.exitCode())
                        .put("problem", end.problem()));
        return answer;
    }

    ObjectNode of(KeptJob job, int endsFrom, long linesFrom) {
        Job.View view = job.view(endsFrom, linesFrom);
        JobOrder order = view.ends().isEmpty() ? job.brief() : job.order();
        int spareTasks = job.isPool() ? view.waiting() : 0;
        Fleet.Cost cost = job.cost();
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("id", order.id())
                .put("state", view.state().name().toLowerCase(Locale.ROOT))
                .put("since", Instant.ofEpochMilli(order.sinceMillis()).toString())
                .put("command", order.command())
                .put("image", order.machine().image())
                .put("tasks", view.count() - spareTasks)
                .put("done", job.done())
                .put("waiting", view.waiting() - spareTasks)
                .put("running", view.running())
                .put("machines", view.machines())
                .put("machines_coming", view.coming())
                .put("waiting_for", members.annotate(view.waitingFor()))
                .put("stopped_because", members.annotate(job.stoppedBecause()))
                .put("handed_over", view.isHandedOver())
                .put("goes_on_alone", view.isAlone())
                .put("credits_at_most", Amount.text(view.spentMicros()))
                .put("credits", Amount.text(cost.micros()))
                .put("credits_fees", Amount.text(cost.feesMicros()))
                .put("settled", cost.isFinal())
                .put("has_outputs", !order.plan().outputs().isEmpty())
                .put("results", job.results().toAbsolutePath().toString())
                .put("out", order.submission().out())
                .put("writing_out", job.isDelivering())
                .put("lines_ever", view.linesEver());
        KeptJob.Wait wait = job.waiting();
        if (wait != null && wait.why().equals(view.waitingFor())) {
            answer.put("waiting_since", Instant.ofEpochMilli(wait.sinceMillis()).toString());
        }
        answer.set("filter", Binding.write(order.filter()));
        order.submission().resultFolders().forEach(answer.putArray("result_folders")::add);
        answer.set("sources", Binding.write(order.submission().sources()));
        answer.putPOJO("ends", lazily(view.ends(), end -> members.identify(end.toJson(order), "provider")));
        ArrayNode providers = answer.putArray("providers");
        job.providers()
                .forEach(each -> members.identify(providers.addObject().put("provider", each.provider()), "provider")
                        .put("tasks", each.tasks())
                        .put("failures", each.failures())
                        .put("wrong", each.wrong())
                        .put("notices", each.notices())
                        .put("median_seconds", each.medianMillis() / 1e3)
                        .put("credits", Amount.text(cost.byProvider().getOrDefault(each.provider(), 0L))));
        view.lines().stream().map(members::annotate).forEach(answer.putArray("lines")::add);
        return answer;
    }
}
