import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * {@code java .ci/TestSummary.java FOLDER REPORT...}, in a checkout: sums up JUnit reports against {@code FOLDER/plan.tsv}, which
 * {@code TestPlan} printed. It fails on an unlisted skip, and on a class that did not run exactly as planned. It names the classes that
 * have outgrown their recorded times, and writes the table with this run's times to {@code FOLDER/test-times.tsv}.
 *
 * <p>A <i>run</i> is a line of the plan: a step, a tab and a source file.
 */
final class TestSummary {
    private static final int SLOWEST_SHOWN = 20;
    private static final int PROBLEM_CHARACTERS = 300;
    private static final double UNRECORDED_SECONDS = 1;
    private static final double OUTGROWN_FACTOR = 2;
    private static final double OUTGROWN_SECONDS = 20;

    private final List<String> allowedSkips = lines(Path.of(".ci/allowed-skips.txt"));
    private final List<String> partlyScheduled = lines(Path.of(".ci/partly-scheduled-tests.txt"));
    private final Map<String, Double> recordedSeconds = new TreeMap<>();
    private final Map<String, Double> secondsByRun = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private int passed;
    private int skipped;

    private TestSummary() throws IOException {
        for (String row : lines(Path.of(".ci/test-times.tsv"))) {
            int lastTab = row.lastIndexOf('\t');
            recordedSeconds.put(row.substring(0, lastTab), Double.valueOf(row.substring(lastTab + 1)));
        }
    }

    public static void main(String[] arguments) throws Exception {
        TestSummary summary = new TestSummary();
        DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        for (int i = 1; i < arguments.length; i++) {
            Path report = Path.of(arguments[i]).normalize();
            summary.addClass(report, parser.parse(report.toFile()).getDocumentElement());
        }
        summary.compareWith(lines(Path.of(arguments[0], "plan.tsv")));
        summary.printSlowest();
        Path times = Path.of(arguments[0], "test-times.tsv");
        summary.writeTimes(times);
        summary.printOutgrown(times);
        summary.failures.forEach(System.out::println); // last, since a CI service may keep only the end of a log
        System.out.println(summary.passed + " passed, " + summary.failures.size() + " failed, " + summary.skipped + " skipped");
        System.exit(summary.failures.isEmpty() ? 0 : 1);
    }

    /** @param report in MODULE/target/STEP-reports; Maven calls the quick tier's folder "surefire-reports" */
    private void addClass(Path report, Element suite) {
        String step = report.getParent()
                .getFileName()
                .toString()
                .replace("-reports", "")
                .replace("surefire", "quick");
        String source = suite.getAttribute("name").replaceAll("\\$.*", "").replace('.', '/') + ".java";
        NodeList tests = suite.getElementsByTagName("testcase");
        // A class whose @BeforeAll met a false assumption is reported without tests, and without a skip.
        if (tests.getLength() > 0) {
            secondsByRun.merge(
                    step + "\t" + report.resolve("../../../src/test/java/" + source).normalize(),
                    Double.valueOf(suite.getAttribute("time")),
                    Double::sum);
        }
        for (int i = 0; i < tests.getLength(); i++) {
            addTest((Element) tests.item(i), step);
        }
    }

    private void addTest(Element test, String step) {
        String name = test.getAttribute("classname") + "." + test.getAttribute("name");
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            String reason = (skip.getAttribute("message") + skip.getTextContent())
                    .strip()
                    .split("\n", 2)[0];
            if (isAllowedSkip(name, reason, step)) {
                skipped++;
                System.out.println("Skipped: " + name + ": " + reason);
            } else {
                failures.add("Skipped for a reason that is not in .ci/allowed-skips.txt: " + name + ": " + reason);
            }
        } else if (has(test, "failure") || has(test, "error")) {
            failures.add("Failed: " + name + ": " + problem(test));
        } else {
            passed++;
        }
    }

    /** A test may wait for the scheduled part only if its class runs there too. Otherwise nothing would ever run it. */
    private boolean isAllowedSkip(String test, String reason, String step) {
        boolean runsWhenScheduled = !step.startsWith("scheduled")
                && partlyScheduled.stream()
                        .anyMatch(source -> test.startsWith(source.replace('/', '.').replaceAll("java$", "")));
        return (runsWhenScheduled && reason.contains("omerta."))
                || allowedSkips.stream().anyMatch(reason::contains);
    }

    /** Its first line, and where the test met it. */
    private static String problem(Element test) {
        List<String> lines = test.getElementsByTagName(has(test, "failure") ? "failure" : "error")
                .item(0)
                .getTextContent()
                .strip()
                .lines()
                .toList();
        String first = lines.isEmpty() ? "" : lines.get(0);
        return first.substring(0, Math.min(first.length(), PROBLEM_CHARACTERS))
                + lines.stream()
                        .filter(line -> line.contains("at " + test.getAttribute("classname")))
                        .findFirst()
                        .orElse("");
    }

    private static boolean has(Element test, String child) {
        return test.getElementsByTagName(child).getLength() > 0;
    }

    private void compareWith(List<String> plan) {
        plan.stream()
                .filter(run -> run.endsWith(".java") && !secondsByRun.containsKey(run))
                .forEach(run -> failures.add("Planned, but ran no test: " + run));
        secondsByRun.keySet().stream()
                .filter(run -> !plan.contains(run))
                .forEach(run -> failures.add("Ran, but was not planned: " + run));
    }

    private void printSlowest() {
        System.out.println("Slowest test classes:");
        secondsByRun.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(SLOWEST_SHOWN)
                .forEach(entry -> System.out.printf(Locale.ROOT, "%7.1f s  %s%n", entry.getValue(), entry.getKey()));
    }

    private void printOutgrown(Path times) {
        secondsByRun.forEach((run, seconds) -> {
            double expected = recordedSeconds.getOrDefault(run, UNRECORDED_SECONDS) * slowdown(step(run));
            if (seconds > expected * OUTGROWN_FACTOR && seconds > expected + OUTGROWN_SECONDS) {
                System.out.printf(
                        Locale.ROOT,
                        "Outgrew its recorded time, %.0f s instead of %.0f s: %s; make it faster, or copy its line from %s to .ci%n",
                        seconds,
                        expected,
                        run,
                        times);
            }
        });
    }

    /** The median over a step's recorded classes, so that a slow or busy computer names none. */
    private double slowdown(String step) {
        double[] ratios = secondsByRun.keySet().stream()
                .filter(run -> step(run).equals(step) && recordedSeconds.containsKey(run))
                .mapToDouble(run -> secondsByRun.get(run) / recordedSeconds.get(run))
                .sorted()
                .toArray();
        return ratios.length < 3 ? 1 : Math.max(1, ratios[ratios.length / 2]);
    }

    private static String step(String run) {
        return run.substring(0, run.indexOf('\t'));
    }

    /** In the table's own scale: background classes in particular take longer whenever others need the cores. */
    private void writeTimes(Path file) throws IOException {
        Map<String, Double> times = new TreeMap<>(recordedSeconds);
        secondsByRun.forEach((run, seconds) -> times.put(run, seconds / slowdown(step(run))));
        List<String> rows = new ArrayList<>(List.of(
                "# Step, test class and seconds, which balance the shards of .ci/run. Unlisted classes count as 1 s."));
        times.forEach((run, seconds) -> {
            if (seconds >= 2 * UNRECORDED_SECONDS && Files.exists(Path.of(run.substring(run.indexOf('\t') + 1)))) {
                rows.add(run + "\t" + Math.round(seconds));
            }
        });
        Files.write(file, rows);
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
