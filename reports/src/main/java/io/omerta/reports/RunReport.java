package io.omerta.reports;

import io.omerta.reports.answer.Quantity;
import io.omerta.reports.chart.ChartContext;
import io.omerta.reports.chart.ChartData;
import io.omerta.reports.chart.ChartDrawing;
import io.omerta.reports.chart.Fonts;
import io.omerta.reports.ci.JUnitXml;
import io.omerta.reports.ci.Sarif;
import io.omerta.reports.data.DataTableCsv;
import io.omerta.reports.data.ManifestJson;
import io.omerta.reports.data.MetricsCsv;
import io.omerta.reports.data.ResultFile;
import io.omerta.reports.data.SummaryJson;
import io.omerta.reports.html.ReportLinks;
import io.omerta.reports.html.ReportPage;
import io.omerta.reports.text.FileNames;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.DataTable;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The files of a run directory that are made from its result, and the way back from them. */
@API(status = API.Status.STABLE)
public final class RunReport {
    private static final String XML_DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    private static final String CHARTS = "charts";
    private static final String MISSING = "missing.txt";

    /** What is said where there are no {@link Fonts}. */
    public static final String NO_PICTURES =
            "this computer has no font, so the report's charts are drawn by the browser alone. For SVG and PNG files "
                    + Fonts.REMEDY
                    + ", or copy the run's folder to a computer with one, and run: omerta report RUN_DIR";

    private RunReport() {}

    /**
     * Writes the report page, charts, data files and CI files; files of the same name are replaced. The charts and the
     * page come last, so that a run whose charts cannot be drawn keeps everything else. Only metrics.csv is left as it is
     * where there is one: whoever ran the scenario knows settings that the result does not hold.
     *
     * @param directory an existing directory
     * @throws IllegalArgumentException if the arrays of a chart do not fit each other
     * @throws IOException if a file cannot be written
     */
    public static void write(RunResult result, Path directory) throws IOException {
        writeResult(result, directory);
        writeFromResult(result, directory);
    }

    /** The first step of {@link #write}: what is most dear, since all the rest can be made from it again. */
    public static void writeResult(RunResult result, Path directory) throws IOException {
        write(directory, ResultFile.NAME, ResultFile.text(result));
    }

    /** The rest of {@link #write}. */
    public static void writeFromResult(RunResult result, Path directory) throws IOException {
        writeFromResult(result, directory, true);
    }

    /** @param pictures false to write no SVG and PNG files; the browser still draws the charts of the page */
    public static void writeFromResult(RunResult result, Path directory, boolean pictures) throws IOException {
        write(directory, "scenario.resolved.yaml", result.resolvedScenario());
        write(directory, "trace.sha256", result.manifest().traceSha256() + "\n");
        write(directory, "manifest.json", ManifestJson.text(result));
        write(directory, "summary.json", SummaryJson.text(result));
        if (Files.notExists(directory.resolve(MetricsCsv.NAME))) {
            write(directory, MetricsCsv.NAME, MetricsCsv.text(result));
        }
        for (DataTable table : result.dataTables()) {
            WholeFile.write(directory.resolve(table.name() + ".csv"), stream -> DataTableCsv.write(table, stream));
        }
        write(directory, "junit.xml", JUnitXml.text(result));
        write(directory, "results.sarif", Sarif.text(result));
        String page = ReportPage.html(result, writeCharts(result, directory, pictures), dataFiles(directory));
        write(directory, ReportLinks.PAGE, ReportLinks.replacing(directory.resolve(ReportLinks.PAGE), page));
    }

    /** The tables of a run, and then the files that every run has. */
    private static List<String> dataFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            Stream<String> tables = files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.matches("\\w[\\w.-]*\\.csv(\\.gz)?"))
                    .sorted();
            return Stream.concat(
                            tables,
                            Stream.of(
                                    "summary.json",
                                    "mutants.json",
                                    ResultFile.NAME,
                                    "manifest.json",
                                    "scenario.resolved.yaml",
                                    "junit.xml",
                                    "results.sarif"))
                    .filter(name -> Files.exists(directory.resolve(name)))
                    .toList();
        }
    }

    /** Whether the report in a directory was asked to leave out the pictures of its charts. */
    @API(status = API.Status.INTERNAL)
    public static boolean skippedPictures(RunResult result, Path directory) {
        return !result.charts().isEmpty() && !Files.isDirectory(directory.resolve(CHARTS));
    }

    /**
     * Reads the result that {@link #write} has left in a run directory.
     *
     * @throws IllegalArgumentException if there is none or it is damaged; the message is one line for people
     * @throws IOException if the file cannot be read
     */
    public static RunResult read(Path directory) throws IOException {
        return ResultFile.read(directory.resolve(ResultFile.NAME));
    }

    private static List<ReportPage.Figure> writeCharts(RunResult result, Path directory, boolean pictures)
            throws IOException {
        List<String> names =
                FileNames.unique(result.charts().stream().map(Chart::id).toList(), "chart");
        List<ReportPage.Figure> figures = new ArrayList<>();
        if (names.isEmpty()) {
            return figures;
        }
        List<ChartContext.Placed> drawn = ChartContext.of(
                result.charts(),
                Quantity.variants(result.metrics()),
                result.highlights().stretches());
        if (!pictures) {
            return undrawn(drawn);
        }
        Path charts = Files.createDirectories(directory.resolve(CHARTS));
        if (!Fonts.areThere()) {
            write(charts, MISSING, NO_PICTURES + "\n");
            return undrawn(drawn);
        }
        Files.deleteIfExists(charts.resolve(MISSING));
        for (int i = 0; i < names.size(); i++) {
            Chart chart = drawn.get(i).chart();
            ChartContext context = drawn.get(i).context();
            ChartDrawing drawing = ChartDrawing.of(chart, context);
            String svg = drawing.svg("chart-" + names.get(i));
            figures.add(new ReportPage.Figure(svg, ChartData.json(chart, context), CHARTS + "/" + names.get(i)));
            write(charts, names.get(i) + ".svg", XML_DECLARATION + svg + "\n");
            byte[] png = drawing.png();
            WholeFile.write(charts.resolve(names.get(i) + ".png"), stream -> stream.write(png));
        }
        return figures;
    }

    private static List<ReportPage.Figure> undrawn(List<ChartContext.Placed> charts) {
        return charts.stream()
                .map(placed -> ReportPage.Figure.undrawn(
                        placed.chart().title(), ChartData.json(placed.chart(), placed.context())))
                .toList();
    }

    private static void write(Path directory, String name, String text) throws IOException {
        WholeFile.write(directory.resolve(name), text);
    }
}
