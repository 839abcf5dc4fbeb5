package io.omerta.sim.network.measured;

import io.omerta.sim.schema.text.NearestMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name of a column or attribute, taken apart: "Avg RTT (ms)", "avg_rtt_ms" and "avgRttMs" have the same words and unit.
 *
 * @param text as written
 * @param words in lower case, without units
 * @param unit null unless it has exactly one; in "60 s average" the unit is not that of the column
 */
public record Heading(
        String text, List<String> words, @Nullable Unit unit) {
    private static final Pattern TOKEN = Pattern.compile("[\\p{L}\\p{N}]+(?i:/s(ec)?\\b)?|%");
    private static final Pattern HUMP = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})|/");
    private static final Pattern GLUED = Pattern.compile("(?i)(rtt|delay|latency)(ms|us|ns)\\b");
    private static final Pattern PER_SECOND = Pattern.compile("(?i)(bits?|bytes?)[ _](per[ _])?s(ec|econd)?\\b");
    private static final Pattern GENITIVE = Pattern.compile("(?i)(?<=\\p{L})['\u2019]s\\b");
    private static final Pattern BRACKETED_US = Pattern.compile("[(\\[] *us *[)\\]]");
    private static final String WORDS_OF_TIMES = "(?i)in|min|max|p\\d+|one|way|round|trip";

    public static Heading of(String text) {
        String spaced = GLUED.matcher(GENITIVE.matcher(text).replaceAll("")).replaceAll("$1 $2");
        String plain = PER_SECOND.matcher(spaced).replaceAll("$1/s");
        List<String> words = new ArrayList<>();
        TOKEN.matcher(plain)
                .results()
                .forEach(token -> words.addAll(
                        Unit.of(token.group()) == null ? List.of(HUMP.split(token.group())) : List.of(token.group())));
        // Beside a delay, or alone, "min" is a minimum.
        boolean hasMinutes =
                new Heading(text, lower(words), null).has("start|end|from|until|duration|length|uptime|time");
        List<String> others = new ArrayList<>();
        List<Unit> units = new ArrayList<>();
        boolean isDoubtful = false;
        for (int i = 0; i < words.size(); i++) {
            Unit unit = words.get(i).equalsIgnoreCase("min") && !hasMinutes ? null : Unit.of(words.get(i));
            if (unit == null) {
                others.add(words.get(i));
            } else {
                units.add(unit);
                isDoubtful |= (i > 0 && Numbers.isQuantity(words.get(i - 1))) || mayBePlace(text, words, i);
            }
        }
        return new Heading(text, lower(others), units.size() == 1 && !isDoubtful ? units.get(0) : null);
    }

    /** "us" is also a country, as in "Latency US" and "rtt_us_east". It is a unit as "(us)", or after words that name only a time. */
    private static boolean mayBePlace(String text, List<String> words, int index) {
        String word = words.get(index);
        if (!word.equalsIgnoreCase("us") || BRACKETED_US.matcher(text).find()) {
            return false;
        }
        boolean standsOut = word.equals("US") && (words.size() == 1 || !text.equals(text.toUpperCase(Locale.ROOT)));
        boolean isEnd = index == 0 ? words.size() > 1 : words.get(index - 1).matches("(?i)from|to");
        return standsOut
                || isEnd
                || words.stream()
                        .filter(other -> !other.equals(word) && !other.matches(WORDS_OF_TIMES))
                        .map(other -> new Heading(other, lower(List.of(other)), null))
                        .anyMatch(other -> Stream.of(Role.values()).noneMatch(role -> role.isNameOf(other)));
    }

    private static List<String> lower(List<String> words) {
        return words.stream()
                .map(word -> word.toLowerCase(Locale.ROOT))
                .filter(word -> !word.equals("in"))
                .toList();
    }

    /** Whether one of its words matches a regular expression. */
    public boolean has(String regex) {
        return words.stream().anyMatch(Pattern.compile(regex).asMatchPredicate());
    }

    /** Whether all its words, joined, match a regular expression. */
    public boolean is(String regex) {
        return String.join("", words).matches(regex);
    }

    /** Whether a scenario means it by a name, which may leave out the unit. */
    public boolean isCalled(String name) {
        Heading wanted = of(name);
        return text.equalsIgnoreCase(name)
                || (!words.isEmpty()
                        && words.equals(wanted.words)
                        && (wanted.unit == null || wanted.unit.equals(unit)));
    }

    public boolean namesDelay() {
        return has("delays?|rtts?|latency|latencies|ping|owd|trip|roundtrip");
    }

    public boolean namesLoss() {
        return has("loss|packetloss|lossrate|plr|drops?|dropped|droprate");
    }

    public boolean namesRate() {
        return has("bandwidth|bandwidthup|bandwidthdown|bw|capacity|speed|throughput|upload|download|uplink|downlink")
                || is("(bit|data|link)?rate")
                || (unit != null && unit.kind() == Unit.Kind.RATE);
    }

    /** Whether a user would expect its values to change the network. */
    public boolean shapesNetwork() {
        return namesDelay() || namesLoss() || namesRate() || has("weight|cost|jitter");
    }

    /**
     * The one heading of a kind, or -1.
     *
     * @param what such as "the loss"
     * @throws DataError if there are several
     */
    public static int only(List<Heading> headings, Predicate<Heading> test, String what, long line, String remedy) {
        List<Heading> found = headings.stream().filter(test).toList();
        if (found.size() > 1) {
            throw new DataError(line, what + " could be any of " + FileNotes.list(texts(found)), remedy);
        }
        return found.isEmpty() ? -1 : headings.indexOf(found.get(0));
    }

    /**
     * The heading that a scenario names.
     *
     * @throws DataError if there is none, or several
     */
    public static int called(List<Heading> headings, String name, long line) {
        boolean exact = texts(headings).contains(name);
        int index = only(
                headings,
                each -> exact ? each.text.equals(name) : each.isCalled(name),
                FileNotes.quote(name),
                line,
                "rename one of them");
        if (index < 0) {
            throw new DataError(
                    line,
                    "there is no column or attribute " + FileNotes.quote(name) + " among "
                            + FileNotes.list(texts(headings), 20),
                    NearestMatch.hint(name, texts(headings)));
        }
        return index;
    }

    public static List<String> texts(List<Heading> headings) {
        return headings.stream().map(Heading::text).toList();
    }
}
