package io.omerta.protocol.transaction;

import io.omerta.protocol.language.check.CheckedProtocol;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.language.syntax.Parser;
import io.omerta.protocol.language.tree.Declaration;
import io.omerta.protocol.language.tree.Name;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The shipped transactions with other texts in some places, such as without a guard, to see what the guard is for. A change
 * to a file that several of them import holds for all of them. Immutable.
 */
@API(status = API.Status.STABLE)
public final class ChangedTransactions {
    /** As they are shipped. */
    public static final ChangedTransactions NONE = new ChangedTransactions(new TreeMap<>());

    private static final int PLACES_SHOWN = 3;

    /** The texts, by the names of their files. */
    private final Map<String, String> changed;

    private final ImportSource imports = new ImportSource() {
        @Override
        public Optional<Source> find(List<String> path) {
            return ShippedTransactions.imports().find(path).map(ChangedTransactions.this::current);
        }

        @Override
        public Optional<Source> transaction(String id) {
            return ShippedTransactions.imports().transaction(id).map(ChangedTransactions.this::current);
        }
    };

    private ChangedTransactions(Map<String, String> changed) {
        this.changed = changed;
    }

    /**
     * These transactions with one more change.
     *
     * @param transaction in whose file, or in a file that it imports, the text stands
     * @param text occurs exactly once; its layout does not matter
     * @param other what takes its place; empty to leave it out
     * @throws IllegalArgumentException if the text occurs never or more than once; the message says what is there
     */
    public ChangedTransactions with(ShippedTransactions transaction, String text, String other) {
        Map<String, Source> files = new LinkedHashMap<>();
        collect(current(transaction.source()), files);
        LaidOutText wanted = LaidOutText.of(text);
        List<Span> places = places(wanted, files);
        if (places.isEmpty()) {
            throw new IllegalArgumentException(
                    "transaction " + transaction.id() + " does not hold this text" + nearest(wanted, files));
        }
        if (places.size() > 1) {
            throw new IllegalArgumentException("transaction " + transaction.id() + " holds this text " + places.size()
                    + " times, at " + listed(places) + "; give more of what stands around the one that is meant");
        }
        Span place = places.get(0);
        String before = place.source().text();
        return replaced(place.source(), before.substring(0, place.start()) + other + before.substring(place.end()));
    }

    /**
     * These transactions with another text for a whole file.
     *
     * @param fileName without folders, of the transaction's own file or one that it imports; any other name means its own
     */
    public ChangedTransactions withFile(ShippedTransactions transaction, String fileName, String text) {
        Map<String, Source> files = new LinkedHashMap<>();
        collect(current(transaction.source()), files);
        return replaced(
                files.values().stream()
                        .filter(file -> file.name().endsWith("/" + fileName))
                        .findFirst()
                        .orElseGet(transaction::source),
                text);
    }

    private ChangedTransactions replaced(Source file, String text) {
        Map<String, String> next = new TreeMap<>(changed);
        next.put(file.name(), text);
        return new ChangedTransactions(next);
    }

    /** Whether a transaction's file, or one that it imports, is changed. */
    public boolean touch(ShippedTransactions transaction) {

        Map<String, Source> files = new LinkedHashMap<>();
        if (!changed.isEmpty()) {
            collect(current(transaction.source()), files);
        }
        return changed.keySet().stream().anyMatch(files::containsKey);
    }

    /** A transaction as it is now, which may have errors. */
    public CheckedProtocol check(ShippedTransactions transaction) {
        return Checker.check(current(transaction.source()), imports);
    }

    /** Finds the files as they are now. */
    @API(status = API.Status.INTERNAL)
    public ImportSource imports() {
        return imports;
    }

    /** Names of the changed files. */
    public List<String> files() {
        return List.copyOf(changed.keySet());
    }

    private Source current(Source shipped) {
        String text = changed.get(shipped.name());
        return text == null ? shipped : Source.of(shipped.name(), text);
    }

    /** Whether the same files have the same texts. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ChangedTransactions that && changed.equals(that.changed);
    }

    @Override
    public int hashCode() {
        return changed.hashCode();
    }

    private void collect(Source file, Map<String, Source> files) {
        if (files.putIfAbsent(file.name(), file) != null) {
            return;
        }
        for (Declaration declaration : Parser.parse(file).file().declarations()) {
            if (declaration instanceof Declaration.Imports clause) {
                imports.find(clause.path().stream().map(Name::text).toList())
                        .ifPresent(imported -> collect(imported, files));
            }
        }
    }

    private static List<Span> places(LaidOutText wanted, Map<String, Source> files) {
        List<Span> places = new ArrayList<>();
        for (Source file : files.values()) {
            for (MatchResult found : wanted.in(file.text())) {
                places.add(file.span(found.start(), found.end()));
            }
        }
        return places;
    }

    /** Where the most of its beginning is, and what follows there instead. */
    private static String nearest(LaidOutText wanted, Map<String, Source> files) {
        for (int count = wanted.tokens().size() - 1; count > 0; count--) {
            List<Span> places = places(wanted.beginning(count), files);
            if (!places.isEmpty()) {
                Span place = places.get(0);
                Source source = place.source();
                List<String> after =
                        LaidOutText.of(source.text().substring(place.end())).tokens();
                return "; " + place + " begins like it, but where it has \""
                        + wanted.tokens().get(count) + "\" there is \"" + (after.isEmpty() ? "" : after.get(0)) + "\"";
            }
        }
        return "";
    }

    private static String listed(List<Span> places) {
        return places.stream().limit(PLACES_SHOWN).map(Span::toString).collect(Collectors.joining(", "))
                + (places.size() > PLACES_SHOWN ? ", ..." : "");
    }
}
