package io.omerta.sim.network.measured;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts of a network, by name. Two names are the same host only if they are equal. Names that differ only in case, accents,
 * punctuation, markup or the format of a number are refused, within a file and between files: they are probably one host, but may not be.
 */
public final class HostNames {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("0*([0-9]{1,18})([.,]0+)?");

    /** Punctuation between digits counts: 10.1.11.1 is not 10.11.1.1. */
    private static final Pattern IGNORED = Pattern.compile(
            "[\\u0300-\\u036f\\p{Cf}*`]|</?[a-z]{1,6}>|&nbsp;|(?<![0-9])[\\s_.+'\\u2019-]|[\\s_.+-](?![0-9])");

    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> indices = new LinkedHashMap<>();
    private final Map<String, String> byOutline = new LinkedHashMap<>();

    /** Hosts that are known to be distinct. */
    public static HostNames of(List<String> names) {
        HostNames hosts = new HostNames();
        names.forEach(hosts::append);
        return hosts;
    }

    private int append(String name) {
        indices.put(name, names.size());
        byOutline.put(outline(name), name);
        names.add(name);
        return names.size() - 1;
    }

    /**
     * The index of a host, which is added if it is new.
     *
     * @throws DataError if the name is empty or another spelling of a known one
     */
    public int add(String name, long line) {
        int index = find(name, line);
        return index < 0 ? append(name) : index;
    }

    /**
     * The index of a host, or -1.
     *
     * @throws DataError as {@link #add}
     */
    public int find(String name, long line) {
        Integer index = indices.get(name);
        if (index != null) {
            return index;
        }
        if (name.isEmpty()) {
            throw new DataError(line, "the name of a host is missing", "fill it in, or remove the row");
        }
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw new DataError(
                    line,
                    "the name " + FileNotes.quote(name) + " has a control character, such as a tab or a line break",
                    "remove it, and check that every quote is closed");
        }
        String other = byOutline.get(outline(name));
        if (other != null) {
            throw new DataError(
                    line,
                    "a host is spelt in two ways, " + FileNotes.quote(name) + " and " + FileNotes.quote(other),
                    "use one spelling in all files, or names that differ more");
        }
        return -1;
    }

    private static String outline(String name) {
        Matcher number = WHOLE_NUMBER.matcher(name);
        return number.matches()
                ? number.group(1)
                : IGNORED.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD))
                        .replaceAll("")
                        .toLowerCase(Locale.ROOT);
    }

    /** In the order in which they were added. */
    public List<String> names() {
        return Collections.unmodifiableList(names);
    }

    public int size() {
        return names.size();
    }
}
