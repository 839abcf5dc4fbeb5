package io.omerta.scenarios.paper;

import io.omerta.reports.WholeFile;
import io.omerta.reports.chart.ChartContext;
import io.omerta.reports.chart.ChartDrawing;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Brings the measured parts of a Markdown page up to date. HTML comments say where each comes from; {@code
 * docs/economy.md} has their syntax. A run is named {@code SCENARIO/VARIANT}.
 */
public final class Paper {
    private static final Pattern FOLDER = Pattern.compile("<!-- scenarios: (.+) -->");
    private static final Pattern REPLICATIONS = Pattern.compile("<!-- replications: (\\d+) -->");
    private static final Pattern COLUMNS = Pattern.compile("<!-- columns: (.+) -->");
    private static final Pattern ROW = Pattern.compile("\\|.*<!-- run: (\\S+) -->[^|]*\\|");
    private static final Pattern VALUE = Pattern.compile("(<!-- value: (\\S+) (\\S+) -->)[^<]*(<!-- end -->)");
    private static final Pattern FIGURE =
            Pattern.compile("!\\[.*]\\(([\\w-][\\w/-]*\\.png)\\) <!-- figure: (\\S+) (.+) -->");
    private static final Pattern MARK = Pattern.compile("<!--\\s*(scenarios|replications|columns|run|value|figure):");

    private final Path page;
    private final Studies studies;

    /** Whether marks are only checked, so that a mistake shows before any time is spent. */
    private final boolean isDry;

    private Path folder;
    private List<String> overrides = List.of();
    private List<String> columns = List.of();

    private Paper(Path page, Studies studies, boolean isDry) {
        this.page = page;
        this.studies = studies;
        this.isDry = isDry;
        this.folder = page.resolveSibling("");
    }

    /**
     * Checks the marks of a page without running anything.
     *
     * @throws InvalidInputException with the line of the first that names no scenario, variant or metric
     */
    public static void check(Path page, Studies studies) throws IOException {
        new Paper(page, studies, true).text();
    }

    /** Runs what the page needs, and rewrites it and its figures. */
    public static void regenerate(Path page, Studies studies) throws IOException {
        check(page, studies);
        new Paper(page, studies, false).text();
        // Read again, since its author may have saved it during the runs.
        replace(page.toRealPath(), new Paper(page, studies, false).text());
    }

    static void replace(Path file, String text) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        WholeFile.write(next, text);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private String text() throws IOException {
        String text;
        try {
            text = TextFile.read(page, "page", TextFile.LONGEST_YAML).text();
        } catch (TextFile.Unreadable e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        if (!MARK.matcher(text).find()) {
            throw new InvalidInputException(page + " marks no table, figure or value; docs/economy.md shows how");
        }
        List<String> lines = new ArrayList<>();
        boolean isCode = false;
        for (String line : text.lines().toList()) {
            isCode ^= line.startsWith("```");
            try {
                lines.add(isCode ? line : line(line));
            } catch (InvalidInputException e) {
                throw new InvalidInputException(page + ":" + (lines.size() + 1) + ": " + e.getMessage(), e);
            }
        }
        String ending = text.contains("\r\n") ? "\r\n" : "\n";
        return String.join(ending, lines) + ending;
    }

    private String line(String line) throws IOException {
        Matcher mark = FOLDER.matcher(line);
        if (mark.lookingAt()) {
            folder = page.resolveSibling(mark.group(1)).normalize();
        } else if (mark.usePattern(REPLICATIONS).lookingAt()) {
            overrides = List.of("replications=" + mark.group(1));
        } else if (mark.usePattern(COLUMNS).lookingAt()) {
            columns = List.of(mark.group(1).split(" +", -1));
        } else if (mark.usePattern(FIGURE).lookingAt()) {
            figure(
                    page.resolveSibling(mark.group(1)),
                    mark.group(2),
                    List.of(mark.group(3).split(" +", -1)));
        } else if (mark.usePattern(ROW).lookingAt() && !columns.isEmpty()) {
            return mark.group()
                    + columns.stream()
                            .map(column -> " " + value(mark.group(1), column) + " |")
                            .collect(Collectors.joining());
        } else if (MARK.matcher(VALUE.matcher(line).replaceAll("")).find()) {
            throw new InvalidInputException("this mark is incomplete; docs/economy.md shows each kind");
        }
        return VALUE.matcher(line)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + value(found.group(2), found.group(3)) + found.group(4)));
    }

    private Path file(String run) {
        return folder.resolve(run.replaceFirst("/.*", "") + ".yaml");
    }

    private static String variant(String run) {
        return run.replaceFirst("[^/]*/?", "");
    }

    private String value(String run, String text) {
        Column column = Column.parse(file(run), variant(run), text);
        if (isDry) {
            column.check(studies, overrides);
            return "";
        }
        return column.text(studies, overrides);
    }

    /** One line chart of several runs. Runs of one scenario are labelled by variant, and others by scenario. */
    private void figure(Path image, String id, List<String> runs) throws IOException {
        if (isDry) {
            runs.forEach(run -> studies.scenario(file(run), variant(run), overrides));
            return;
        }
        boolean isOneScenario = runs.stream().map(this::file).distinct().count() == 1;
        List<Chart.Series> series = new ArrayList<>();
        for (String run : runs) {
            String label = isOneScenario && runs.size() > 1 ? variant(run) : run.replaceFirst("/.*", "");
            List<Chart.Series> own = lines(run, id).series();
            own.forEach(each -> series.add(each.called(own.size() == 1 ? label : label + ": " + each.name())));
        }
        String first = runs.get(0);
        Chart.Lines like = lines(first, id);
        Chart chart = new Chart.Lines(id, like.title(), like.caption(), like.x(), like.y(), series, like.steps());
        List<Highlights.Stretch> shocks = studies.result(file(first), variant(first), overrides)
                .highlights()
                .stretches();
        ChartContext.Placed placed =
                ChartContext.of(List.of(chart), List.of(), shocks).get(0);
        byte[] png = ChartDrawing.of(placed.chart(), placed.context()).png();
        Files.createDirectories(image.toAbsolutePath().resolveSibling(""));
        WholeFile.write(image, stream -> stream.write(png));
    }

    private Chart.Lines lines(String run, String id) {
        List<Chart.Lines> all = studies.result(file(run), variant(run), overrides).charts().stream()
                .filter(Chart.Lines.class::isInstance)
                .map(Chart.Lines.class::cast)
                .toList();
        return named(all, Chart::id, id);
    }

    static <T> T named(List<T> all, Function<T, String> nameOf, String name) {
        List<String> names = all.stream().map(nameOf).toList();
        if (!names.contains(name)) {
            throw new InvalidInputException("the run has no \"" + name + "\"; " + NearestMatch.hint(name, names));
        }
        return all.get(names.indexOf(name));
    }
}
