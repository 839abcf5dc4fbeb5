package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobRequests.Sources;
import io.omerta.node.api.JobRequests.SubmitJob;
import io.omerta.node.rent.RentException;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.Submission;
import java.util.Map;

/** Applies the fields of a retry to the order of its job. */
final class JobChanges {
    private JobChanges() {}

    /** The request that would submit the changed job. A list is replaced, and variables are added. */
    static SubmitJob apply(JobOrder order, Map<String, JsonNode> changes) {
        Submission submission = order.submission();
        ObjectNode request = Binding.write(new SubmitJob(
                order.command(),
                order.each(),
                order.count(),
                order.machines(),
                order.tries(),
                order.microsMax(),
                order.away(),
                order.machine(),
                order.plan(),
                order.policy(),
                null,
                null,
                order.filter(),
                changes.containsKey("inputs") ? Sources.NONE : submission.sources(),
                submission.out(),
                submission.resultFolders(),
                false));
        merge(request, request.objectNode().setAll(changes));
        SubmitJob changed = Binding.read(request, SubmitJob.class);
        if (changed.count() != order.count()) {
            throw new RentException("the job " + order.id() + " has " + order.count() + " tasks, not " + changed.count()
                    + "; for other tasks, start a new job");
        }
        return changed;
    }

    private static void merge(ObjectNode target, JsonNode changes) {
        changes.forEachEntry((key, value) -> {
            if (value.isObject() && target.get(key) instanceof ObjectNode part) {
                merge(part, value);
            } else {
                target.set(key, value);
            }
        });
    }
}
