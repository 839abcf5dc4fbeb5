package io.omerta.sim.network.protocol;

import io.omerta.protocol.explore.setup.Cast;
import io.omerta.protocol.explore.setup.ValueReader;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.text.NearestMatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds what a scenario names of a protocol, and reports what is not there. */
final class ProtocolNames {
    private final TransactionSpec transaction;
    private final List<String> roles;

    ProtocolNames(TransactionSpec transaction) {
        this.transaction = transaction;
        this.roles = transaction.model().actors().stream().map(ActorModel::name).toList();
    }

    /** Does something, and reports at a key why it cannot be done. */
    void reporting(Fields fields, Key<?> key, Runnable action) {
        try {
            action.run();
        } catch (IllegalArgumentException e) {
            fields.problem(key, String.valueOf(e.getMessage()), "");
        }
    }

    /** Who plays each role, in declared order; one node where nothing is said. */
    Map<String, Seats> roles(Fields fields, Key<Map<String, Seats>> key) {
        Map<String, Seats> given = fields.find(key);
        Map<String, Seats> seats = new LinkedHashMap<>();
        for (String role : roles) {
            Seats written = given == null ? null : given.get(role);
            seats.put(role, written == null ? new Seats.Drawn(1) : written);
        }
        if (given != null) {
            for (String role : given.keySet()) {
                if (!roles.contains(role)) {
                    fields.problem(key, "the protocol has no role \"" + role + "\"", NearestMatch.hint(role, roles));
                }
            }
        }
        int nodes = fields.reading().names().nodes();
        long drawn = seats.values().stream()
                .mapToLong(each -> each instanceof Seats.Drawn of ? of.count() : 0)
                .sum();
        if (nodes >= 0 && drawn > nodes) {
            fields.problem(
                    key,
                    "a session needs " + drawn + " nodes for its roles; there are " + nodes,
                    "use more nodes, or smaller numbers in workload.roles");
        }
        return seats;
    }

    /** The answers to native functions, all of which need one. */
    Map<String, Value> answers(Fields fields, Key<Map<String, String>> key, Cast cast) {
        Map<String, String> given = fields.find(key);
        Map<String, Value> answers = new LinkedHashMap<>();
        List<String> natives = new ArrayList<>();
        for (NativeModel function : transaction.model().natives()) {
            if (function.asksForRevision()) {
                continue;
            }
            natives.add(function.name());
            String text = given == null ? null : given.get(function.name());
            if (text == null) {
                fields.problem(
                        key,
                        "the protocol calls the native function " + function.name()
                                + ", which has no configured answer",
                        "add answers: {" + function.name() + ": ...}, a "
                                + function.result().notation());
            } else {
                reporting(
                        fields,
                        key,
                        () -> answers.put(
                                function.name(),
                                new ValueReader(cast, text).value(function.name(), function.result())));
            }
        }
        if (given != null) {
            for (String name : given.keySet()) {
                if (!natives.contains(name)) {
                    fields.problem(
                            key,
                            "the protocol has no native function \"" + name + "\"",
                            natives.isEmpty() ? "it has none" : NearestMatch.hint(name, natives));
                }
            }
        }
        return answers;
    }

    List<Lie> lies(Fields fields, Key<List<LieSchema.Draft>> key) {
        List<String> messages =
                transaction.model().messages().stream().map(MessageModel::name).toList();
        List<Lie> lies = new ArrayList<>();
        for (LieSchema.Draft draft : fields.get(key)) {
            for (String message : draft.lie().told().messages()) {
                if (!messages.contains(message)) {
                    fields.reading()
                            .problem(
                                    draft.span(),
                                    "the protocol has no message \"" + message + "\"",
                                    NearestMatch.hint(message, messages));
                }
            }
            if (draft.file().isEmpty()) {
                lies.add(draft.lie());
                continue;
            }
            Program other = ProgramText.read(draft.file(), draft.span(), fields.reading(), new LinkedHashMap<>());
            if (other != null) {
                List<String> others = other.transaction().model().actors().stream()
                        .map(ActorModel::name)
                        .toList();
                if (!others.containsAll(roles)) {
                    fields.reading()
                            .problem(
                                    draft.span(),
                                    draft.file() + " has the roles " + String.join(", ", others)
                                            + ", but the nodes that run it may need " + String.join(", ", roles),
                                    "");
                }
                lies.add(new Lie.Run(draft.lie().told(), other));
            }
        }
        return lies;
    }
}
