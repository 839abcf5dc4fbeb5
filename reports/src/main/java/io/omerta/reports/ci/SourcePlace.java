package io.omerta.reports.ci;

import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a scenario says what a verdict is about, as code hosts find it.
 *
 * @param uri of the file, relative to the root of its repository
 * @param line from 1
 */
record SourcePlace(String uri, int line) {
    /** Where results are said to be when no scenario file is among the inputs. */
    private static final String RESOLVED_SCENARIO = "scenario.resolved.yaml";

    private static final Pattern EXPECTATION = Pattern.compile("expect\\[([0-9]+)]");

    /** The evidence of a verdict on a mutant: file, line and perhaps column. */
    private static final Pattern PLACE = Pattern.compile("(.+?):([0-9]{1,9})(:[0-9]+)?");

    static SourcePlace of(RunResult result, Verdict verdict) {
        Matcher place = PLACE.matcher(verdict.evidence());
        boolean isPlaced = verdict.kind().equals("mutant") && place.matches();
        String name = isPlaced ? place.group(1) : scenarioFile(result, verdict);
        try {
            Path file = Path.of(name).toAbsolutePath().normalize();
            return new SourcePlace(
                    uri(fromRoot(file, name)), isPlaced ? Integer.parseInt(place.group(2)) : line(file, verdict.id()));
        } catch (InvalidPathException foreign) {
            return new SourcePlace(uri(name), 1);
        }
    }

    /** The file that a verdict is about: of a suite, the one that its replay runs, or that has the name it begins with. */
    private static String scenarioFile(RunResult result, Verdict verdict) {
        List<String> files = result.manifest().inputs().keySet().stream()
                .filter(name -> name.endsWith(".yaml") || name.endsWith(".yml"))
                .toList();
        String scenario = verdict.id().substring(0, Math.max(0, verdict.id().indexOf('/')));
        String replayed = namedIn(verdict.replay(), files);
        if (replayed == null) {
            replayed = files.stream()
                    .filter(name -> stem(name).equals(scenario))
                    .findFirst()
                    .orElse(namedIn(result.manifest().replayCommand(), files));
        }
        return replayed != null ? replayed : files.isEmpty() ? RESOLVED_SCENARIO : files.get(0);
    }

    /** The file that a command runs, and not one whose name is a part of that. */
    private static @Nullable String namedIn(String command, List<String> files) {
        return files.stream()
                .filter(command::contains)
                .max(Comparator.comparingInt(String::length))
                .orElse(null);
    }

    private static String stem(String file) {
        return file.replaceFirst(".*[/\\\\]", "").replaceFirst("\\.ya?ml$", "");
    }

    private static String fromRoot(Path file, String name) {
        if (!Files.exists(file)) {
            return name; // drawn again on another machine
        }
        for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve(".git"))) {
                return folder.relativize(file).toString();
            }
        }
        Path here = Path.of("").toAbsolutePath();
        return file.startsWith(here) ? here.relativize(file).toString() : name;
    }

    /** The line with the identifier; of an expectation without one, the line on which it begins. */
    private static int line(Path file, String verdict) {
        List<String> lines;
        try {
            lines = Files.isRegularFile(file) ? Files.readAllLines(file, StandardCharsets.UTF_8) : List.of();
        } catch (IOException unreadable) {
            return 1; // the run is over, and its results do not depend on this file any more
        }
        String id = verdict.replaceFirst(".*[/:]", "");
        Matcher unnamed = EXPECTATION.matcher(id);
        if (unnamed.matches()) {
            return lineOfExpectation(lines, Integer.parseInt(unnamed.group(1)));
        }
        Pattern named = Pattern.compile("\\bid: *[\"']?" + Pattern.quote(id) + "[\"']? *([,}#]|$)");
        for (int i = 0; i < lines.size(); i++) {
            if (named.matcher(lines.get(i)).find()) {
                return i + 1;
            }
        }
        return 1;
    }

    private static int lineOfExpectation(List<String> lines, int wanted) {
        int begin = 0;
        while (begin < lines.size() && !lines.get(begin).startsWith("expect:")) {
            begin++;
        }
        int indent = -1;
        int seen = 0;
        for (int i = begin + 1; i < lines.size(); i++) {
            String text = lines.get(i).stripLeading();
            int width = lines.get(i).length() - text.length();
            if (text.startsWith("-") && (indent < 0 || width == indent)) {
                indent = width;
                if (seen++ == wanted) {
                    return i + 1;
                }
            }
        }
        return Math.min(begin + 1, Math.max(1, lines.size()));
    }

    /** A path as a relative reference (RFC 3986), each segment percent-encoded. */
    private static String uri(String path) {
        return URLEncoder.encode(path.replace('\\', '/'), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }
}
