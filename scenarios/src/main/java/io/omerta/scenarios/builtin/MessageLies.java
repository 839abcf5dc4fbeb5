package io.omerta.scenarios.builtin;

import io.omerta.protocol.language.model.FieldModel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.agents.adversary.Twist;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** All that a node can do to its messages, as the compiled transactions declare them; each as YAML of a departure. */
final class MessageLies {
    private static final int DEPTH_MAX = 4;
    private static final List<String> DONE_TO_ANY = List.of(
            "{type: withhold%s}", "{type: delay%s, by: 40 s}", "{type: replay%s}", "{type: flood%s, copies: 3}");

    /** What is done to lists decides who is counted, and is tried more often than what is done to anything else. */
    private static final int LISTS = 4;

    /** A message with few fields is lied in as often as one with many. */
    private static final int EACH = 60;

    private final Set<String> lies = new LinkedHashSet<>();
    private final Set<String> ofLists = new LinkedHashSet<>();

    private MessageLies() {}

    /** Each message with the names of its fields. */
    static List<String> signatures(List<TransactionSpec> transactions) {
        return transactions.stream()
                .flatMap(each -> each.model().messages().stream())
                .map(message -> message.name()
                        + message.body().fields().stream()
                                .map(FieldModel::name)
                                .collect(Collectors.joining(", ", "(", ")")))
                .toList();
    }

    /** Some are there several times. */
    static List<String> in(List<TransactionSpec> transactions) {
        List<String> all = new ArrayList<>();
        for (TransactionSpec transaction : transactions) {
            transaction.model().messages().forEach(message -> all.addAll(in(message)));
        }
        return all;
    }

    /** Each number that a message states by itself, far too large. Within a statement it would only spoil a signature. */
    static List<String> boasts(List<TransactionSpec> transactions) {
        return ofFields(transactions, Twist.MORE, type -> type == Type.Scalar.UINT || type == Type.Scalar.DURATION);
    }

    /** Genuine statements of another session: in one field of a message, or in all that have such. */
    static List<String> carried(List<TransactionSpec> transactions) {
        return ofFields(
                transactions,
                Twist.CARRIED,
                type -> type == Type.Scalar.HASH
                        || (type instanceof Type.ListOf list ? list.element() : type) instanceof Type.RecordOf);
    }

    private static List<String> ofFields(List<TransactionSpec> transactions, Twist twist, Predicate<Type> fits) {
        Set<String> all = new LinkedHashSet<>();
        for (TransactionSpec transaction : transactions) {
            for (MessageModel message : transaction.model().messages()) {
                List<String> each = message.body().fields().stream()
                        .filter(field -> !MessageModel.isSession(field) && fits.test(field.type()))
                        .map(field -> alter(", messages: [" + message.name() + "]", field.name(), twist))
                        .toList();
                all.addAll(each);
                if (!each.isEmpty()) {
                    all.add(String.join(", ", each));
                }
            }
        }
        return List.copyOf(all);
    }

    private static List<String> in(MessageModel message) {
        MessageLies own = new MessageLies();
        String selection = ", messages: [" + message.name() + "]";
        DONE_TO_ANY.forEach(form -> own.lies.add(String.format(Locale.ROOT, form, selection)));
        own.collect(message.body().fields(), selection, "", 1);
        List<String> weighted = new ArrayList<>(own.lies);
        for (int i = 0; i < LISTS; i++) {
            weighted.addAll(own.ofLists);
        }
        int once = weighted.size();
        for (int i = 0; weighted.size() < EACH; i++) {
            weighted.add(weighted.get(i % once));
        }
        return weighted;
    }

    private void collect(List<FieldModel> fields, String selection, String prefix, int depth) {
        for (FieldModel field : fields) {
            if (depth == 1 && (MessageModel.isSession(field) || field.name().equals(MessageModel.SIGNATURE_FIELD))) {
                continue; // the host refuses the one, and the other is made anew
            }
            String path = prefix + field.name();
            Type type = field.type();
            Type part = type instanceof Type.ListOf list ? list.element() : type;
            if (type instanceof Type.ListOf) {
                add(selection, path, Twist.REPEATED);
                add(selection, path, Twist.SHORTER);
                add(selection, path, Twist.NOTHING);
            } else if (!(type instanceof Type.RecordOf)) {
                add(selection, path, Twist.ANOTHER);
                if (type == Type.Scalar.UINT || field.optional()) {
                    add(selection, path, Twist.NOTHING);
                }
            }
            if (part instanceof Type.RecordOf record && depth < DEPTH_MAX) {
                collect(record.record().fields(), selection, path + ".", depth + 1);
            }
        }
    }

    private void add(String selection, String path, Twist twist) {
        (twist == Twist.REPEATED || twist == Twist.SHORTER ? ofLists : lies).add(alter(selection, path, twist));
    }

    private static String alter(String selection, String path, Twist twist) {
        return "{type: alter" + selection + ", field: " + path + ", twist: "
                + twist.name().toLowerCase(Locale.ROOT) + "}";
    }
}
