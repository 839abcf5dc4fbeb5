package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.RentException;
import io.omerta.node.swarm.JobOrder;

/** Applies the fields of a retry to the order of its job. */
final class JobChanges {
    private JobChanges() {}

    /** The request that would submit the changed job. A list is replaced, and variables are added. */
    static JsonNode apply(JobOrder order, JsonNode changes) {
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("count", order.count())
                .put("line", order.command())
                .put("each", order.each())
                .put("machines", order.machines())
                .put("tries", order.tries())
                .put("micros_max", order.microsMax())
                .put("away", order.away());
        request.set("machine", order.machine().deepCopy());
        request.set("plan", order.plan().toJson());
        request.set("policy", order.policy().toJson());
        request.set("filter", order.filter().deepCopy());
        request.setAll(order.submission().toJson());
        if (changes.has("inputs")) {
            request.remove("sources"); // those of the old inputs
        }
        merge(request, changes);
        if (request.path("count").asInt() != order.count()) {
            throw new RentException("the job " + order.id() + " has " + order.count() + " tasks, not "
                    + request.path("count") + "; for other tasks, start a new job");
        }
        return request;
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
