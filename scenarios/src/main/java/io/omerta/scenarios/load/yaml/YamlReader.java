package io.omerta.scenarios.load.yaml;

import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.OddSpace;
import io.omerta.sim.schema.text.Problem;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Builds the tree of one document from the parser's events. Aliases stand for what their anchor holds, "&lt;&lt;" merges
 * mappings, and keys of the document that begin with "x-" are left out, so that they can hold what is used several times.
 * Tags are refused.
 */
public final class YamlReader {
    private static final int DEEPEST = 64;

    /** Most values of a tree, those of aliases counted each time: a few lines of aliases can stand for billions. */
    private static final int LARGEST = 1 << 20;

    private static final String MERGE = "<<";

    /** How the keys of a document begin that are left out. */
    public static final String EXTENSION = "x-";

    private final Source source;
    private final Problems problems;
    private final ParserImpl events;
    private int depth;
    private int size;
    private final Map<String, Anchored> anchors = new LinkedHashMap<>();

    private record Anchored(YamlNode node, int size) {}

    /** Ends the reading of a text after a problem that leaves no tree to go on with. */
    private static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private YamlReader(Source source, String text, Problems problems) {
        this.source = source;
        this.problems = problems;
        this.events = new ParserImpl(new StreamReader(text), new LoaderOptions());
    }

    /**
     * Reads a text.
     *
     * @param what what it should hold, for messages, such as "scenario"
     * @return the tree, or null after a problem that leaves none
     */
    public static @Nullable YamlNode read(Source source, String text, String what, Problems problems) {
        if (text.isBlank()) {
            problems.add(Span.whole(source), "the " + what + " is empty", "");
            return null;
        }
        try {
            return new YamlReader(source, text, problems).document(what);
        } catch (MarkedYAMLException e) {
            problems.add(oddSpace(source, text, e).orElseGet(() -> syntaxProblem(source, e)));
        } catch (ReaderException e) {
            int[] characters = text.codePoints().limit(e.getPosition()).toArray();
            int line = 1;
            int column = 1;
            for (int character : characters) {
                column = character == '\n' ? 1 : column + 1;
                line += character == '\n' ? 1 : 0;
            }
            problems.add(
                    new Span(source, line, column, 1),
                    String.format(Locale.ROOT, "character U+%04X is not allowed in YAML", e.getCodePoint()),
                    "");
        } catch (YAMLException e) {
            // The parser says where, but for a few faults.
            problems.add(Span.whole(source), "YAML syntax: " + e.getMessage(), "look for a quote that is not closed");
        } catch (Unreadable e) {
            return null;
        }
        return null;
    }

    /** The last odd space up to a syntax error, if the error is gone with ordinary spaces. */
    private static Optional<Problem> oddSpace(Source source, String text, MarkedYAMLException e) {
        Mark mark = e.getProblemMark();
        if (mark == null || !isWellFormedBeyond(OddSpace.replaced(text), mark.getIndex())) {
            return Optional.empty();
        }
        return IntStream.iterate(mark.getLine() + 1, line -> line > 0, line -> line - 1)
                .mapToObj(line -> OddSpace.in(source, line))
                .flatMap(Optional::stream)
                .findFirst()
                .map(space -> new Problem(
                        space.span(), "YAML does not take " + space.name() + " for a space", "type an ordinary space"));
    }

    private static boolean isWellFormedBeyond(String text, int index) {
        try {
            ParserImpl parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
            Event event = parser.getEvent();
            while (!event.is(Event.ID.StreamEnd) && event.getStartMark().getIndex() <= index) {
                event = parser.getEvent();
            }
            return true;
        } catch (YAMLException e) {
            return false;
        }
    }

    private static Problem syntaxProblem(Source source, MarkedYAMLException e) {
        Mark mark = e.getProblemMark() != null ? e.getProblemMark() : e.getContextMark();
        Span span = mark == null ? Span.whole(source) : new Span(source, mark.getLine() + 1, mark.getColumn() + 1, 1);
        String line = source.line(span.line());
        String indentation =
                line.substring(0, line.length() - line.stripLeading().length());
        int tab = indentation.indexOf('\t');
        if (tab >= 0) {
            return new Problem(
                    new Span(source, span.line(), tab + 1, 1), "a tab is used for indentation", "use spaces");
        }
        String problem = e.getProblem() == null ? "unreadable" : e.getProblem();
        String context = e.getContext() == null ? "" : " " + e.getContext();
        return new Problem(span, "YAML syntax: " + (problem + context).replace('\n', ' '), "");
    }

    private @Nullable YamlNode document(String what) {
        events.getEvent(); // stream start
        if (events.checkEvent(Event.ID.StreamEnd)) {
            problems.add(Span.whole(source), "the " + what + " is empty", "");
            return null;
        }
        events.getEvent(); // document start
        YamlNode root = node();
        events.getEvent(); // document end
        if (!events.checkEvent(Event.ID.StreamEnd)) {
            problems.add(
                    span(events.peekEvent()), "a second document begins here", "a " + what + " is a single document");
            return null;
        }
        return root instanceof YamlNode.Mapping mapping
                ? new YamlNode.Mapping(
                        root.span(),
                        mapping.entries().stream()
                                .filter(entry -> !entry.key().startsWith(EXTENSION))
                                .toList())
                : root;
    }

    private YamlNode node() {
        Event event = events.getEvent();
        Span span = span(event);
        int before = size;
        if (event instanceof AliasEvent alias) {
            Anchored anchored = anchors.get(alias.getAnchor());
            if (anchored == null) {
                throw stop(
                        span,
                        "there is no anchor \"&" + alias.getAnchor() + "\" before this",
                        anchors.isEmpty() ? "" : NearestMatch.hint(alias.getAnchor(), anchors.keySet()));
            }
            grow(anchored.size(), span);
            return anchored.node();
        }
        grow(1, span);
        if (++depth > DEEPEST) {
            throw stop(span, "nested more than " + DEEPEST + " levels deep", "");
        }
        YamlNode node;
        if (event instanceof ScalarEvent scalar) {
            refuseTag(scalar.getTag(), span);
            node = new YamlNode.Scalar(span, scalar.getValue(), scalar.isPlain());
        } else if (event instanceof SequenceStartEvent start) {
            refuseTag(start.getTag(), span);
            List<YamlNode> items = new ArrayList<>();
            while (!events.checkEvent(Event.ID.SequenceEnd)) {
                items.add(node());
            }
            events.getEvent();
            node = new YamlNode.Sequence(span, items);
        } else {
            refuseTag(((MappingStartEvent) event).getTag(), span);
            node = mapping(span);
        }
        depth--;
        if (event instanceof NodeEvent named && named.getAnchor() != null) {
            anchors.put(named.getAnchor(), new Anchored(node, size - before));
        }
        return node;
    }

    private void grow(int by, Span span) {
        size += by;
        if (size > LARGEST) {
            throw stop(span, "with its aliases written out, this has more than " + LARGEST + " values", "");
        }
    }

    /** The mappings that a merge key names; what is given beside it, or earlier, wins. */
    private List<YamlNode.Mapping> merged(YamlNode value) {
        List<YamlNode.Mapping> mappings = new ArrayList<>();
        for (YamlNode each : value instanceof YamlNode.Sequence sequence ? sequence.items() : List.of(value)) {
            if (each instanceof YamlNode.Mapping mapping) {
                mappings.add(mapping);
            } else {
                problems.add(each.span(), "only a mapping can be merged; this is " + each.kind(), "such as <<: *name");
            }
        }
        return mappings;
    }

    private YamlNode mapping(Span span) {
        Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
        List<YamlNode.Mapping> merged = new ArrayList<>();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            YamlNode key = node();
            YamlNode value = node();
            if (!(key instanceof YamlNode.Scalar scalar)) {
                problems.add(key.span(), "a key must be text, not " + key.kind(), "");
                continue;
            }
            if (scalar.plain() && scalar.text().equals(MERGE)) {
                merged.addAll(merged(value));
                continue;
            }
            YamlNode.Entry earlier = entries.get(scalar.text());
            if (earlier != null) {
                problems.add(
                        key.span(),
                        "duplicate key \"" + scalar.text() + "\"",
                        "first given on line " + earlier.keySpan().line());
                continue;
            }
            entries.put(scalar.text(), new YamlNode.Entry(scalar.text(), key.span(), value));
        }
        events.getEvent();
        merged.forEach(mapping -> mapping.entries().forEach(entry -> entries.putIfAbsent(entry.key(), entry)));
        return new YamlNode.Mapping(span, List.copyOf(entries.values()));
    }

    private void refuseTag(@Nullable String tag, Span span) {
        if (tag != null) {
            throw stop(span, "tags are not supported", "remove \"" + tag + "\"");
        }
    }

    private Unreadable stop(Span span, String message, String hint) {
        problems.add(span, message, hint);
        return new Unreadable();
    }

    private Span span(Event event) {
        Mark start = event.getStartMark();
        Mark end = event.getEndMark();
        int lineLength = source.line(start.getLine() + 1)
                .codePointCount(0, source.line(start.getLine() + 1).length());
        int length =
                end.getLine() == start.getLine() ? end.getColumn() - start.getColumn() : lineLength - start.getColumn();
        return new Span(source, start.getLine() + 1, start.getColumn() + 1, Math.max(1, length));
    }
}
