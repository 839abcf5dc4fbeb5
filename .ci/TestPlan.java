import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code java .ci/TestPlan.java PARTS K/N}, in a checkout: prints what shard K of N runs, as lines of a step, a tab and a source file.
 * The steps are {@code checks} (without a file), {@code quick}, {@code integration} and {@code scheduled}, and the last two with the
 * ending {@code -background}.
 */
final class TestPlan {
    private static final List<String> PARTS = List.of("quick", "checks", "integration", "scheduled");
    private static final Pattern TEST_SOURCE =
            Pattern.compile("[^/]+(?:/[^/]+)?/src/test/java/(.*(?:Test|IT)\\.java)");
    private static final Pattern CONCRETE_CLASS = Pattern.compile("(?m)^(public )?(final )?class ");
    private static final Pattern SHARD = Pattern.compile("([1-9][0-9]{0,2})/([1-9][0-9]{0,2})");
    private static final double UNRECORDED_SECONDS = 1;

    /** What a shard takes whole. */
    private record Unit(List<String> lines, double seconds) {}

    private final Map<String, String> nameBySource = new TreeMap<>();
    private final Map<String, Double> recordedSeconds = new HashMap<>();

    private TestPlan() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(""))) {
            for (Path file : files.toList()) {
                Matcher source = TEST_SOURCE.matcher(file.toString());
                if (source.matches()
                        && CONCRETE_CLASS.matcher(Files.readString(file)).find()) {
                    nameBySource.put(file.toString(), source.group(1));
                }
            }
        }
        for (String row : lines("test-times.tsv")) {
            int lastTab = row.lastIndexOf('\t');
            recordedSeconds.put(row.substring(0, lastTab), Double.valueOf(row.substring(lastTab + 1)));
        }
    }

    public static void main(String[] arguments) throws IOException {
        List<String> parts = List.of(arguments[0].split(",", -1));
        if (!PARTS.containsAll(parts)) {
            refuse("\"" + arguments[0] + "\" is no list of parts; the parts are " + String.join(",", PARTS));
        }
        Matcher shard = SHARD.matcher(arguments[1]);
        if (!shard.matches() || Integer.parseInt(shard.group(1)) > Integer.parseInt(shard.group(2))) {
            refuse("\"" + arguments[1] + "\" is no shard; write K/N with 1 <= K <= N <= 999, such as 2/3");
        }
        shard(new TestPlan().units(Set.copyOf(parts)), Integer.parseInt(shard.group(1)), Integer.parseInt(shard.group(2)))
                .forEach(System.out::println);
    }

    private List<Unit> units(Set<String> parts) throws IOException {
        Predicate<String> isIntegration = listed("integration-tests.txt");
        Predicate<String> isScheduled = listed("scheduled-tests.txt");
        Predicate<String> hasScheduledTests = listed("partly-scheduled-tests.txt");
        Predicate<String> isBackground = listed("background-tests.txt");
        List<Unit> units = new ArrayList<>();
        List<String> quickTier = new ArrayList<>();
        nameBySource.forEach((source, name) -> {
            boolean hasMore = hasScheduledTests.test(name);
            String part = isScheduled.test(name) || (hasMore && parts.contains("scheduled"))
                    ? "scheduled"
                    : isIntegration.test(name) ? "integration" : "quick";
            if (part.equals("quick")) {
                quickTier.add("quick\t" + source);
            } else if (parts.contains(part)) {
                units.add(unit(List.of(part + (isBackground.test(name) ? "-background\t" : "\t") + source)));
            }
        });
        if (parts.contains("quick")) {
            units.add(unit(quickTier));
        }
        if (parts.contains("checks")) {
            units.add(unit(List.of("checks\t")));
        }
        return units;
    }

    private Unit unit(List<String> lines) {
        return new Unit(
                lines,
                lines.stream()
                        .mapToDouble(line -> recordedSeconds.getOrDefault(line, UNRECORDED_SECONDS))
                        .sum());
    }

    /** The longest unit goes first, each to the shard that has least so far. */
    private static List<String> shard(List<Unit> units, int number, int count) {
        double[] seconds = new double[count];
        List<String> lines = new ArrayList<>();
        for (Unit unit : units.stream()
                .sorted(Comparator.comparingDouble(Unit::seconds).reversed())
                .toList()) {
            int least = 0;
            for (int i = 1; i < count; i++) {
                least = seconds[i] < seconds[least] ? i : least;
            }
            seconds[least] += unit.seconds();
            if (least == number - 1) {
                lines.addAll(unit.lines());
            }
        }
        return lines.stream().sorted().toList();
    }

    /** The lists have Surefire's patterns. One that matches nothing is refused, since a renamed class would change its part unseen. */
    private Predicate<String> listed(String file) throws IOException {
        List<Predicate<String>> patterns = new ArrayList<>();
        for (String line : lines(file)) {
            Predicate<String> pattern = Pattern.compile(line.replace(".", "\\.")
                            .replace("**/", "(.+/)?")
                            .replace("*", "[^/]*"))
                    .asMatchPredicate();
            if (nameBySource.values().stream().noneMatch(pattern)) {
                refuse(".ci/" + file + ": no test class matches " + line + "; correct or remove that line");
            }
            patterns.add(pattern);
        }
        return name -> patterns.stream().anyMatch(pattern -> pattern.test(name));
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(Path.of(".ci", file)).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    private static void refuse(String message) {
        System.err.println(".ci/run: " + message);
        System.exit(3);
    }
}
