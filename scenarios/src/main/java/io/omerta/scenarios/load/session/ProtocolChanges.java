package io.omerta.scenarios.load.session;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.language.check.CheckedProtocol;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.Severity;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NamedFiles;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares other texts in the files of the shipped transactions, such as to do without one of their defences. */
public final class ProtocolChanges {
    /** With {@code isFile}, the text is the name of a file that is replaced as a whole. */
    private record Change(ShippedTransactions transaction, String text, String other, boolean isFile) {}

    /**
     * The transactions that nodes take part in.
     *
     * @param changes that a scenario makes to their files
     * @param models their meaning, in the order of their ids
     */
    public record Changed(ChangedTransactions changes, List<ProtocolModel> models) {}

    /** In the order of their ids. */
    static final List<ShippedTransactions> TRANSACTIONS = List.of(ShippedTransactions.values());

    private static final int LONGEST_TEXT = 10_000;
    public static final int LONGEST_FILE = 1 << 20;

    private static final Map<List<Change>, Changed> CHECKED = Collections.synchronizedMap(new RecentlyUsed<>(8));

    private static final Key<ShippedTransactions> TRANSACTION = Key.required(
            "transaction", new ChoiceSchema<>(byId()), "The transaction whose file or imports contain the text.");
    private static final Key<String> REPLACE = Key.optional(
            "replace",
            text("a text of the protocol file", "message.amount > 0"),
            "required without \"file\"",
            "A text that occurs exactly once; spaces and line ends do not matter. In a file that several transactions"
                    + " import it changes for all of them.");
    private static final Key<String> WITH = Key.optional(
            "with",
            text("the text in its place", "\"\""),
            "required without \"file\"",
            "What takes its place; \"\" to leave it out.");

    private static final Key<String> FILE = Key.optional(
            "file",
            TextSchema.free("the path of a protocol file", "01_attestation.omt"),
            "none",
            "A changed copy of the transaction's file, or of an import with the same file name.");

    public static final SchemaNode<Changed> SCHEMA = new ListSchema<>(
                    "changes",
                    ObjectSchema.of("a change", List.of(TRANSACTION, REPLACE, WITH, FILE), ProtocolChanges::change)
                            .withAlternatives(List.of(
                                    new ObjectSchema.Alternative(List.of(REPLACE, WITH), List.of()),
                                    new ObjectSchema.Alternative(List.of(FILE), List.of()))),
                    0,
                    100)
            .refine(ProtocolChanges::changed);

    private ProtocolChanges() {}

    private static Map<String, ShippedTransactions> byId() {
        Map<String, ShippedTransactions> byId = new LinkedHashMap<>();
        TRANSACTIONS.forEach(transaction -> byId.put(transaction.id(), transaction));
        return byId;
    }

    private static Change change(Fields fields) {
        String path = fields.find(FILE);
        if (path == null) {
            return new Change(fields.get(TRANSACTION), fields.get(REPLACE), fields.get(WITH), false);
        }
        String text = fields.reading()
                .files()
                .read(
                        path,
                        new NamedFiles.Wanted("protocol", "protocol file", LONGEST_FILE, ""),
                        fields.span(FILE),
                        fields.reading());
        return new Change(
                fields.get(TRANSACTION),
                path.substring(path.lastIndexOf('/') + 1),
                Objects.requireNonNullElse(text, ""),
                true);
    }

    /** The meaning of changes that are known to compile. */
    public static Changed checked(ChangedTransactions changes) {
        return new Changed(
                changes,
                TRANSACTIONS.stream()
                        .map(transaction -> !changes.equals(ChangedTransactions.NONE)
                                ? Objects.requireNonNull(
                                        changes.check(transaction).model(), transaction.id())
                                : ShippedModels.of(transaction))
                        .toList());
    }

    private static SchemaNode<String> text(String noun, String example) {
        return TextSchema.free(noun, example).refine((text, node, reading) -> {
            if (text.length() > LONGEST_TEXT) {
                reading.problem(
                        node.span(), "a change of a protocol file has at most " + LONGEST_TEXT + " characters", "");
                return null;
            }
            return text;
        });
    }

    private static @Nullable Changed changed(List<Change> changes, YamlNode node, Reading reading) {
        Changed known = CHECKED.get(changes);
        if (known != null) {
            return known;
        }
        ChangedTransactions changed = ChangedTransactions.NONE;
        int before = reading.problems().count();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            try {
                changed = change.isFile()
                        ? changed.withFile(change.transaction(), change.text(), change.other())
                        : changed.with(change.transaction(), change.text(), change.other());
            } catch (IllegalArgumentException elsewhere) {
                reading.problem(span(node, i, REPLACE), String.valueOf(elsewhere.getMessage()), "");
            }
        }
        if (reading.problems().count() > before) {
            return null;
        }
        List<ProtocolModel> models = new ArrayList<>();
        for (ShippedTransactions transaction : TRANSACTIONS) {
            if (changes.isEmpty()) {
                models.add(ShippedModels.of(transaction));
                continue;
            }
            CheckedProtocol checked = changed.check(transaction);
            ProtocolModel model = checked.model();
            if (model == null) {
                reading.problem(
                        span(node, lastOf(changes, transaction), WITH),
                        "with this, transaction " + transaction.id() + " has an error: " + firstError(checked),
                        "");
                return null;
            }
            models.add(model);
        }
        Changed checked = new Changed(changed, List.copyOf(models));
        CHECKED.put(List.copyOf(changes), checked);
        return checked;
    }

    private static int lastOf(List<Change> changes, ShippedTransactions transaction) {
        for (int i = changes.size() - 1; i > 0; i--) {
            if (changes.get(i).transaction() == transaction) {
                return i;
            }
        }
        return 0;
    }

    private static String firstError(CheckedProtocol checked) {
        for (Diagnostic diagnostic : checked.diagnostics()) {
            if (diagnostic.severity() == Severity.ERROR) {
                return diagnostic.span() + ": " + diagnostic.message();
            }
        }
        return "";
    }

    private static Span span(YamlNode node, int item, Key<?> key) {
        YamlNode change =
                node instanceof YamlNode.Sequence sequence ? sequence.items().get(item) : node;
        YamlNode.Entry entry = change instanceof YamlNode.Mapping mapping ? mapping.find(key.name()) : null;
        return entry == null ? change.span() : entry.value().span();
    }
}
