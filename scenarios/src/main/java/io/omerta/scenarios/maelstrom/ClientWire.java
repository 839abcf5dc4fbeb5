package io.omerta.scenarios.maelstrom;

import io.omerta.scenarios.program.Dialect;
import io.omerta.scenarios.program.Excerpt;
import io.omerta.sim.history.Call;
import io.omerta.sim.history.Operation;
import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.history.Values;
import io.omerta.sim.network.client.Request;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The requests of Maelstrom's clients, and what their replies mean. */
final class ClientWire implements Dialect.Wire {
    private static final int NOTICES_MAX = 20;

    private final MaelstromWorkload workload;
    private final boolean isDrawn;
    private final Availability availability;
    private final Function<List<Operation>, List<Observation>> measure;

    /** By client. As in Maelstrom, each counts its {@code msg_id} from 1. */
    private final Map<Integer, List<Request>> sent = new HashMap<>();

    private final Map<String, Notice> notices = new LinkedHashMap<>();

    /** @param isDrawn false if the scenario lists the operations, which then need not be a fair sample of each kind */
    ClientWire(
            MaelstromWorkload workload,
            boolean isDrawn,
            Availability availability,
            Function<List<Operation>, List<Observation>> measure) {
        this.availability = availability;
        this.workload = workload;
        this.isDrawn = isDrawn;
        this.measure = measure;
    }

    @Override
    public Message request(Request request) {
        List<Request> own = sent.computeIfAbsent(request.client(), client -> new ArrayList<>());
        own.add(request);
        Call call = request.call();
        return new Message(
                call.op(),
                "{\"type\":" + Values.json(call.op()) + field("key", call.key()) + field("from", call.expected())
                        + field(argument(call), call.value()) + ",\"msg_id\":" + own.size() + "}");
    }

    private static String field(String name, @Nullable Object value) {
        return value == null ? "" : ",\"" + name + "\":" + Values.json(value);
    }

    private String argument(Call call) {
        return switch (workload) {
            case ECHO, UNIQUE_IDS -> "echo";
            case BROADCAST -> "message";
            case G_SET -> "element";
            case G_COUNTER, PN_COUNTER -> "delta";
            case LIN_KV -> call.is(Call.CAS) ? "to" : "value";
        };
    }

    /** The field of the reply that has the result; empty if there is none. */
    private String result(Call call) {
        return switch (call.op()) {
            case "echo" -> "echo";
            case Call.GENERATE -> "id";
            case Call.READ -> workload == MaelstromWorkload.BROADCAST ? "messages" : "value";
            default -> "";
        };
    }

    @Override
    public @Nullable Reply reply(int client, String carried) {
        Letter letter = Letter.of("", "", carried);
        Members body = letter.members();
        List<Request> own = sent.getOrDefault(client, List.of());
        long number = body.whole("in_reply_to", 0);
        if (number < 1 || number > own.size()) {
            warn("a message to a client was ignored, since its in_reply_to is not the msg_id of a request", letter);
            return null;
        }
        Request request = own.get((int) number - 1);
        Call call = request.call();
        if (body.text("type").equals("error")) {
            long code = body.whole("code", -1);
            if (code == ErrorCodes.KEY_DOES_NOT_EXIST && call.is(Call.READ) && call.key() != null) {
                return new Reply(request.id(), Outcome.OK, null);
            }
            return new Reply(request.id(), ErrorCodes.DEFINITE.contains(code) ? Outcome.FAILED : Outcome.UNKNOWN, null);
        }
        String field = result(call);
        boolean isCounter = workload == MaelstromWorkload.G_COUNTER || workload == MaelstromWorkload.PN_COUNTER;
        String flaw = new ReplySchema(call.op(), field, isCounter).flaw(body);
        if (!flaw.isEmpty()) {
            warn("Maelstrom refuses a reply to " + call.op() + " that " + flaw + ", so it is no success", letter);
            return new Reply(request.id(), Outcome.UNKNOWN, null);
        }
        return new Reply(
                request.id(), Outcome.OK, field.isEmpty() ? acknowledged(call) : value(body.value(field), letter));
    }

    private static @Nullable Object acknowledged(Call call) {
        return call.is(Call.CAS) ? true : null;
    }

    /** Maelstrom accepts null, which is how Go writes an empty list, and a list with repetitions. */
    private @Nullable Object value(@Nullable Object given, Letter letter) {
        if (workload == MaelstromWorkload.BROADCAST && given instanceof List<?> listed) {
            List<?> distinct = listed.stream().distinct().toList();
            if (distinct.size() < listed.size()) {
                warn("a read listed a message twice, which counts as once", letter);
            }
            return distinct;
        }
        boolean isList = workload == MaelstromWorkload.BROADCAST || workload == MaelstromWorkload.G_SET;
        return given == null && isList ? List.of() : given;
    }

    private void warn(String rule, Letter example) {
        if (notices.size() < NOTICES_MAX) {
            notices.putIfAbsent(rule, Notice.warning(rule, rule + "; the first was " + Excerpt.of(example.body())));
        }
    }

    @Override
    public List<Observation> observations(List<Operation> history) {
        return measure.apply(history);
    }

    /** Maelstrom passes a run only if each kind of operation succeeds in it. */
    @Override
    public Check weighed(Check check, List<Operation> history) {
        Map<String, Boolean> succeeded = new TreeMap<>();
        history.stream()
                .filter(each -> !each.isProbe())
                .forEach(each -> succeeded.merge(each.call().op(), each.isOk(), Boolean::logicalOr));
        succeeded.values().removeIf(Boolean::booleanValue);
        return isDrawn && check.exercised() && !succeeded.isEmpty()
                ? check.idle("no " + String.join(" and no ", succeeded.keySet()) + " succeeded")
                : check;
    }

    @Override
    public Optional<Check> check(List<Operation> history, long setupNanos) {
        return availability.check(history, setupNanos);
    }

    @Override
    public List<Notice> notices(List<Operation> history, long setupNanos) {
        List<Notice> all = new ArrayList<>(notices.values());
        availability.notice(history, setupNanos).ifPresent(all::add);
        return all;
    }
}
