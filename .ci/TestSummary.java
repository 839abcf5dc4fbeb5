import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * {@code java TestSummary.java ALLOWED_SKIPS REPORT...}: sums up JUnit reports; fails on an unlisted skip, and on a test
 * class below the current folder that ran twice or never.
 */
final class TestSummary {
    private static final int SLOWEST_SHOWN = 20;
    private static final Pattern CONCRETE_CLASS = Pattern.compile("(?m)^(public )?(final )?class ");

    private final List<String> allowedSkips;
    private final Map<String, Double> secondsByClass = new TreeMap<>();
    private final Map<Path, Set<Path>> tiersBySource = new TreeMap<>();
    private int passed;
    private int failed;
    private int skipped;

    private TestSummary(List<String> allowedSkips) {
        this.allowedSkips = allowedSkips;
    }

    public static void main(String[] arguments) throws Exception {
        TestSummary summary = new TestSummary(Files.readAllLines(Path.of(arguments[0])).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList());
        DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        for (int i = 1; i < arguments.length; i++) {
            Path report = Path.of(arguments[i]).normalize();
            summary.addClass(report, parser.parse(report.toFile()).getDocumentElement());
        }
        summary.checkEachClassRanOnce();
        summary.print();
        System.exit(summary.failed == 0 ? 0 : 1);
    }

    private void checkEachClassRanOnce() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(""))) {
            for (Path file : files.filter(TestSummary::isTestClass).sorted().toList()) {
                int runs = tiersBySource.getOrDefault(file, Set.of()).size();
                if (runs != 1 && CONCRETE_CLASS.matcher(Files.readString(file)).find()) {
                    failed++;
                    System.out.println("Ran " + runs + " times instead of once: " + file);
                }
            }
        }
    }

    /** Examples are projects of their own. */
    private static boolean isTestClass(Path file) {
        return file.toString().matches("[^/]+(/[^/]+)?/src/test/java/.*(Test|IT)\\.java");
    }

    /** @param report in MODULE/target/TIER-reports */
    private void addClass(Path report, Element suite) {
        String source = suite.getAttribute("name").replaceAll("\\$.*", "").replace('.', '/') + ".java";
        tiersBySource
                .computeIfAbsent(report.resolve("../../../src/test/java/" + source).normalize(), any -> new TreeSet<>())
                .add(report.getParent());
        secondsByClass.put(suite.getAttribute("name"), Double.valueOf(suite.getAttribute("time")));
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            addTest((Element) tests.item(i));
        }
    }

    private void addTest(Element test) {
        String name = test.getAttribute("classname") + "." + test.getAttribute("name");
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            String reason = (skip.getAttribute("message") + skip.getTextContent())
                    .strip()
                    .split("\n", 2)[0];
            if (allowedSkips.stream().anyMatch(reason::contains)) {
                skipped++;
            } else {
                failed++;
                System.out.println(
                        "Skipped for a reason that is not in .ci/allowed-skips.txt: " + name + ": " + reason);
            }
        } else if (has(test, "failure") || has(test, "error")) {
            failed++;
            System.out.println("Failed: " + name);
        } else {
            passed++;
        }
    }

    private static boolean has(Element test, String child) {
        return test.getElementsByTagName(child).getLength() > 0;
    }

    private void print() {
        System.out.println("Slowest test classes:");
        secondsByClass.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(SLOWEST_SHOWN)
                .forEach(entry -> System.out.printf("%7.1f s  %s%n", entry.getValue(), entry.getKey()));
        System.out.println(passed + " passed, " + failed + " failed, " + skipped + " skipped");
    }
}
