package io.omerta.reports.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.reports.Browser;
import io.omerta.reports.GappedCharts;
import io.omerta.reports.SampleRun;
import io.omerta.reports.chart.ChartContext;
import io.omerta.reports.chart.ChartData;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InteractionTest {
    private static final Chart.Axis TIME = Chart.Axis.linear(Chart.VIRTUAL_TIME, "s");

    /** Charts of every kind, that of traffic once for each variant. */
    private static RunResult result() {
        RunResult sample = SampleRun.result();
        double[] at = {0, 1, 2, 3, 4};
        List<Chart> charts = new ArrayList<>();
        charts.add(new Chart.Lines(
                "reached",
                "Reached <b>nodes</b>",
                "How many",
                TIME,
                Chart.Axis.linear("share", ""),
                List.of(
                        Chart.Series.line("few", at, new double[] {0, 0.2, 0.5, 0.9, 0.95}),
                        Chart.Series.line("many", at, new double[] {0, 0.5, 0.9, 0.99, 1})),
                false));
        for (String variant : List.of("few", "many")) {
            charts.add(new Chart.StackedAreas(
                    variant + "-traffic",
                    "Traffic (" + variant + ")",
                    "",
                    TIME,
                    Chart.Axis.linear("messages", "1/s"),
                    List.of("ping", "pong"),
                    at,
                    new double[][] {{1, 2, 3, 2, 1}, {1, 1, 1, 1, 1}}));
        }
        charts.addAll(sample.charts());
        return with(charts);
    }

    private static RunResult with(List<Chart> charts) {
        RunResult sample = SampleRun.result();
        return new RunResult(
                sample.scenario(),
                sample.title(),
                sample.description(),
                sample.completion(),
                sample.manifest(),
                sample.resolvedScenario(),
                sample.verdicts(),
                sample.metrics(),
                sample.tables(),
                charts,
                sample.notes(),
                new Highlights(List.of("reached"), List.of(new Highlights.Stretch("partition", 1, 2))));
    }

    private static List<String> said(String actions, Path folder) throws Exception {
        return said(result(), actions, folder);
    }

    private static List<String> said(RunResult result, String actions, Path folder) throws Exception {
        List<ReportPage.Figure> figures =
                ChartContext.of(result.charts(), List.of(), result.highlights().stretches()).stream()
                        .map(placed -> new ReportPage.Figure(
                                "<svg role=\"img\"></svg>", ChartData.json(placed.chart(), placed.context())))
                        .toList();
        return Browser.said(Browser.after(
                ReportPage.html(result, figures),
                "document.documentElement.style.scrollBehavior = 'auto';"
                        + "const frame = () => new Promise(requestAnimationFrame);"
                        + "const shown = async (figure) => { figure.scrollIntoView(); await until(() => figure.querySelector('.live')); await frame(); return figure; };"
                        + "const button = (where, text) => [...where.querySelectorAll('button')].find(b => b.textContent === text);"
                        + actions,
                folder));
    }

    @Test
    void faultsOfOneNameThatTouchAreShadedOnce(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("crash 100 151", "loss 120 130", "crash 300 310"),
                said(
                        "const crashes = [...Array(50).keys()].map(i => ({label: 'crash', from: 100 + i, until: 100.1 + i}));"
                                + "plots.bands({bbox: {left: 50, width: 500}, valToPos: (x) => x}, [{label: 'before', from: 0, until: 10},"
                                + " ...crashes, {label: 'loss', from: 120, until: 130}, {label: 'crash', from: 300, until: 310}])"
                                + ".forEach(band => say(band.label + ' ' + band.left + ' ' + band.right));",
                        folder));
    }

    @Test
    void anInstantHasALineUpToItsName(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("instant: true", "period: false"),
                said(
                        "const ctx = document.createElement('canvas').getContext('2d');"
                                + "const shades = [{label: 'instant', from: 60, until: 60}, {label: 'period', from: 180, until: 220}];"
                                + "plots.shade({ctx, bbox: {left: 0, top: 40, width: 300, height: 100}, valToPos: (x) => x}, {shades});"
                                + "shades.forEach(each => say(each.label + ': '"
                                + " + [30, 130].every(y => ctx.getImageData(each.from, y, 1, 1).data[3] === 255)));",
                        folder));
    }

    @Test
    void withoutTheScriptNoDrawingIsCutOffOnAWideScreen(@TempDir Path folder) throws Exception {
        RunResult result = result();
        List<ReportPage.Figure> figures = result.charts().stream()
                .map(any -> new ReportPage.Figure("<svg style=\"min-width:512px\" width=\"100%\"></svg>", ""))
                .toList();
        String page = ReportPage.html(result, figures).replace("<script>", "<script type=\"text/plain\">");

        assertEquals(
                List.of(figures.size() + " drawings, 0 cut off"),
                Browser.said(Browser.after(
                        page,
                        "const all = [...document.querySelectorAll('.chart')];"
                                + "say(all.length + ' drawings, ' + all.filter(each => each.scrollWidth > each.clientWidth).length + ' cut off');",
                        folder)));
    }

    @Test
    void aStackHasAGapWhereNothingWasObserved(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("[null,1,0]", "[null,3,0]"),
                said(
                        "plots.columns({kind: 'areas', at: [1, 2, 3], series: [{name: 'a', y: [null, 1, 0]}, {name: 'b', y: [null, 2, 0]}]},"
                                + " {hidden: new Set()}).lines.forEach(line => say(JSON.stringify(line.y)));",
                        folder));
    }

    @Test
    void boxesSayWhatTheirScaleIs(@TempDir Path folder) throws Exception {
        Chart boxes = new Chart.Boxes(
                "reached",
                "Delays",
                "",
                "region",
                Chart.Axis.logarithmic("delay", "ms"),
                List.of("near", "far"),
                new double[][] {{2, 3, 4, 5, 6}, {30, 40, 50, 60, 700}});

        assertEquals(
                List.of("delay (ms), from 2 to 700, logarithmic"),
                said(
                        with(List.of(boxes)),
                        "say((await shown(document.querySelector('figure'))).querySelector('.live .axis').textContent);",
                        folder));
    }

    /** A number that has lost its first digits is read as another one. */
    @Test
    void longNumbersAtTheAxesAreWholeAndApart(@TempDir Path folder) throws Exception {
        double[] large = {0, 1e9, 2e9, 3e9, 4e9};
        Chart chart = new Chart.Lines(
                "reached",
                "Large",
                "",
                Chart.Axis.linear("coins", ""),
                Chart.Axis.linear("coins", ""),
                List.of(Chart.Series.line("a", large, large)),
                false);
        assertEquals(
                List.of("2 ends", "0 cut", "0 touch"),
                said(
                        with(List.of(chart)),
                        "const figure = await shown(document.querySelector('figure')); figure.style.width = '520px';"
                                + "button(figure, 'log').click(); await frame(); await frame();"
                                + "const drawn = new Map(); CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {"
                                + " const size = this.measureText(text); drawn.set(x + ' ' + y, {text, y, room: this.canvas.width,"
                                + " left: x - size.actualBoundingBoxLeft, right: x + size.actualBoundingBoxRight}); };"
                                + "button(figure, 'log').click(); await frame(); const all = [...drawn.values()];"
                                + "say(all.filter(a => a.text === '4,000,000,000').length + ' ends');"
                                + "say(all.filter(a => a.left < 0 || a.right > a.room).length + ' cut');"
                                + "say(all.filter(a => all.some(b => a.y === b.y && a.left < b.left && b.left < a.right)).length + ' touch');",
                        folder));
    }

    @Test
    void aFigureTellsItsValuesToPointerAndKeys(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("2 s", "many: 0.9", "few: 0.5", "3 s many: 0.99 few: 0.9", "3 s"),
                said(
                        "const figure = await shown(document.querySelector('figure')); const over = figure.querySelector('.u-over');"
                                + "const box = over.getBoundingClientRect();"
                                + "over.dispatchEvent(new MouseEvent('mousemove', {bubbles: true, clientX: box.left + box.width / 2, clientY: box.top + 20}));"
                                + "await frame(); const hint = figure.querySelector('.hint');"
                                + "[...hint.children].forEach(line => say(line.textContent));"
                                + "const live = figure.querySelector('.live'); live.focus();"
                                + "const key = (name) => live.dispatchEvent(new KeyboardEvent('keydown', {key: name, bubbles: true}));"
                                + "key('ArrowRight'); await frame(); say([...hint.children].map(line => line.textContent).join(' '));"
                                // Dragging across the second half shows that half.
                                + "const mouse = (type, part, at) => (at || over).dispatchEvent(new MouseEvent(type, {bubbles: true, button: 0, movementX: 9, clientX: box.left + box.width * part, clientY: box.top + 20}));"
                                + "mouse('mousemove', 0.5); mouse('mousedown', 0.5); mouse('mousemove', 0.99); mouse('mouseup', 0.99, document);"
                                + "await frame(); mouse('mousemove', 0.5); await frame(); say(hint.firstChild.textContent);",
                        folder));
    }

    @Test
    void linesAreHiddenAndScalesChosenForAllPanelsOfAFigure(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("2 panels", "true", "false", "true true", "not: share", "variant,series"),
                said(
                        "const first = await shown(document.querySelector('figure'));"
                                + "const matrix = await shown(document.querySelector('.matrix')); say(matrix.querySelectorAll('.u-over').length + ' panels');"
                                + "const entry = button(matrix, 'ping'); say(entry.getAttribute('aria-pressed'));"
                                + "entry.click(); say(entry.getAttribute('aria-pressed'));"
                                + "button(first, 'complement').click();"
                                + "say(button(first, 'complement').getAttribute('aria-pressed') + ' ' + button(first, 'log').getAttribute('aria-pressed'));"
                                + "say(first.querySelector('.axis').textContent);"
                                + "let taken = ''; document.execCommand = () => { taken = document.activeElement.value || document.querySelector('textarea').value; return true; };"
                                + "button(matrix, 'copy as CSV').click(); say(taken.split(',').slice(0, 2).join(','));",
                        folder));
    }

    @Test
    void whatIsCopiedIsNotComputedByASpreadsheet(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("'=1+1,'@a,'-2+3,\"'+f(1,2)\",-1e-7,-5 ms,-,a=b"),
                said("say(tools.csv([['=1+1', '@a', '-2+3', '+f(1,2)', -1e-7, '-5 ms', '-', 'a=b']]));", folder));
    }

    @Test
    void tablesAreSortedAndSearchedAndNothingIsMarkup(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("true", "true", "true", "0"),
                said(
                        "const table = document.querySelector('#metrics table'); const heading = table.querySelectorAll('thead button')[1];"
                                + "const values = () => [...table.tBodies[0].rows].map(row => parseFloat(row.cells[1].textContent.replace(/,/g, ''))).filter(x => !isNaN(x));"
                                + "heading.click(); say(values().every((x, i, all) => i === 0 || all[i - 1] <= x));"
                                + "heading.click(); say(values().every((x, i, all) => i === 0 || all[i - 1] >= x));"
                                + "for (const figure of document.querySelectorAll('figure')) await shown(figure);"
                                + "say([...document.querySelectorAll('figure')].every(figure => figure.querySelector('.live')));"
                                + "say(document.querySelectorAll('figure b').length);",
                        folder));
    }

    private static Chart drops(String variant, double... counts) {
        return new Chart.Bars(
                variant + "-drops",
                "Drops (" + variant + ")",
                "",
                "reason",
                Chart.Axis.linear("messages", ""),
                List.of("loss", "crash", "partition"),
                List.of("dropped"),
                new double[][] {counts},
                new double[0][],
                new double[0][]);
    }

    @Test
    void eachPanelTellsItsOwnNumbersAndWhatItLeavesOut(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("1,234,568", "None at crash, partition.", "123,456", "None at loss, partition.", "caption: "),
                said(
                        with(List.of(drops("few", 1_234_567.8, 0, 0), drops("many", 0, 123_456, 0))),
                        "const figure = await shown(document.querySelector('.matrix'));"
                                + "figure.querySelectorAll('.live').forEach(live => { say(live.querySelector('.number').textContent); say(live.lastChild.textContent); });"
                                + "say('caption: ' + figure.querySelector('figcaption').textContent);",
                        folder));
    }

    @Test
    void aValueBetweenTwoGapsIsSeenAndTicksDiffer(@TempDir Path folder) throws Exception {
        Chart chart = new Chart.Lines(
                "gaps",
                "Gaps",
                "",
                Chart.Axis.linear("nodes", ""),
                Chart.Axis.linear("delay", "ms"),
                List.of(Chart.Series.line(
                        "a", new double[] {0, 1, 2, 3, 4}, new double[] {500.01, 500.02, Double.NaN, 500.05, Double.NaN
                        })),
                false);

        assertEquals(
                List.of("true", "true"),
                said(
                        with(List.of(chart)),
                        "const figure = await shown(document.querySelector('figure')); let plot; const draw = plots.draw;"
                                + "plots.draw = (part, look) => (plot = draw(part, look)); button(figure, 'log').click(); button(figure, 'log').click(); await frame();"
                                + "const pixel = plot.ctx.getImageData(plot.valToPos(3, 'x', true), plot.valToPos(500.05, 'y', true), 1, 1).data;"
                                + "say(pixel[2] - pixel[0] > 100);"
                                + "const ticks = plot.axes[1]._values; say(new Set(ticks).size === ticks.length);",
                        folder));
    }

    @Test
    void everyKindOfFigureShowsAndExportsWhatIsMissingOrPartial(@TempDir Path folder) throws Exception {
        List<String> said = said(
                with(GappedCharts.all()),
                "document.execCommand = () => say(document.querySelector('textarea').value.split('\\n').slice(2).map(row => row.split(',').slice(-3)).join(' | '));"
                        + "for (const figure of document.querySelectorAll('figure')) { await shown(figure);"
                        + " say(figure.querySelector('.remark').textContent.replace(/[×–○*] /g, '')); button(figure, 'copy as CSV').click();"
                        + " const marks = figure.querySelector('table'); if (marks) say(/7\\*.*–/.test(marks.textContent)); }",
                folder);

        String remark = "No value: at 2. From only some replications or cases: at 1 " + GappedCharts.AMONG + ".";
        String cells = "1,3,0.67 | ,,";
        assertEquals(
                List.of(
                        remark, cells, remark, cells, remark, cells, "true", remark, cells, "true", remark, cells,
                        "true"),
                said);
    }

    /** Gives {@code plot}, and {@code pixel(x, y)} of its canvas, after a button of the first figure was pressed. */
    private static String pressed(String label) {
        return "const figure = await shown(document.querySelector('figure')); let plot; const draw = plots.draw;"
                + "plots.draw = (part, look) => (plot = draw(part, look)); button(figure, '" + label
                + "').click(); await frame(); await frame();"
                + "const pixel = (x, y) => plot.ctx.getImageData(x, y, 1, 1).data;";
    }

    @Test
    void aLineHasACrossWhereItHasNoValueAndARingWhereItIsPartial(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("cross true", "ring true", "a: no value"),
                said(
                        with(GappedCharts.all().subList(0, 1)),
                        pressed("log")
                                + "const cross = pixel(plot.valToPos(2, 'x', true), plot.bbox.top + plot.bbox.height - 8); say('cross ' + (cross[2] - cross[0] > 100));"
                                + "say('ring ' + (pixel(plot.valToPos(1, 'x', true), plot.valToPos(7, 'y', true))[0] > 200));"
                                + "figure.querySelector('.live').dispatchEvent(new KeyboardEvent('keydown', {key: 'End'})); await frame();"
                                + "say(figure.querySelector('.hint').lastChild.textContent);",
                        folder));
    }

    @Test
    void aBandThatReachesAllIsCutAtTheEdgeOfItsComplement(@TempDir Path folder) throws Exception {
        Chart.Series share = Chart.Series.banded(
                "a", new double[] {0, 1}, new double[] {0.99, 0.99}, new double[] {0.95, 0.95}, new double[] {1, 1});
        Chart chart =
                new Chart.Lines("reached", "Share", "", TIME, Chart.Axis.linear("share", ""), List.of(share), false);

        assertEquals(
                List.of("true", "Intervals that reach 1 end at the edge."),
                said(
                        with(List.of(chart)),
                        pressed("complement")
                                + "const band = pixel(plot.valToPos(0.43, 'x', true), plot.bbox.top + plot.bbox.height - 5); say(band[2] - band[0] > 100);"
                                + "say(figure.querySelector('.remark').textContent);",
                        folder));
    }

    @Test
    void aChartOverTimeBeginsWithTheRunEvenIfItsLinesBeginLater(@TempDir Path folder) throws Exception {
        double[] at = {3, 4};
        Chart chart = new Chart.Lines(
                "reached",
                "Late",
                "",
                TIME,
                Chart.Axis.linear("ledgers", ""),
                List.of(Chart.Series.line("a", at, at)),
                false);

        assertEquals(
                List.of("0 4"),
                said(
                        with(List.of(chart)),
                        pressed("log") + "say(plot.scales.x.min + ' ' + plot.scales.x.max);",
                        folder));
    }

    @Test
    void theLineOfAnInstantStrikesThroughNoName(@TempDir Path folder) throws Exception {
        assertEquals(
                List.of("2 names, 0 struck"),
                said(
                        "const ctx = document.createElement('canvas').getContext('2d'); const names = []; const lines = [];"
                                + "ctx.fillText = (text, x, y) => names.push({x, y, width: ctx.measureText(text).width});"
                                + "ctx.fillRect = (x, y, width, height) => lines.push({x, y, width, height});"
                                + "plots.shade({ctx, bbox: {left: 0, top: 40, width: 300, height: 100}, valToPos: (x) => x},"
                                + " {shades: [{label: 'partition', from: 60, until: 200}, {label: 'double spend', from: 80, until: 80}]});"
                                + "say(names.length + ' names, ' + names.filter(a => lines.some(b => b.x < a.x + a.width && a.x < b.x + b.width"
                                + " && b.y < a.y && a.y - 9 < b.y + b.height)).length + ' struck');",
                        folder));
    }

    @Test
    void aTableIsSortedByValueAndExportedAsNumbers(@TempDir Path folder) throws Exception {
        RunResult sample = SampleRun.result();
        Table points = new Table(
                "points",
                "Points",
                "",
                List.of("report", "interval", "t90", "outcome"),
                List.of(
                        List.of("../../a/b/index.html", "2 s", "–", "held"),
                        List.of(
                                "../../a/c/index.html",
                                "1 min",
                                "1,470 ± 120 (in 2 of 3; 71 % unfinished)",
                                "violated"),
                        List.of("../../a/d/index.html", "500 ms", "9.5 [9, 11]×10⁻⁶", "held")));
        RunResult result = new RunResult(
                sample.scenario(),
                sample.title(),
                "",
                sample.completion(),
                sample.manifest(),
                "",
                List.of(),
                List.of(),
                List.of(points),
                List.of(),
                List.of(),
                Highlights.NONE);

        assertEquals(
                List.of(
                        "500 ms,2 s,1 min",
                        "500 ms,1 min,2 s",
                        "1 min,500 ms,2 s",
                        "interval,interval unit,t90,t90 low,t90 high,t90 observed in,t90 of replications,t90 unfinished share,outcome",
                        "60000,ms,1470,1350,1590,2,3,0.71,violated",
                        "500,ms,0.0000095,0.000009,0.000011,,,,held",
                        "2000,ms,,,,,,,held",
                        "1 violated"),
                said(
                        result,
                        "const part = document.getElementById('table-points');"
                                + "['interval', 't90', 't90'].forEach(name => { button(part, name).click(); say([...part.querySelectorAll('tbody tr')].map(row => row.cells[1].textContent)); });"
                                + "document.execCommand = () => say(document.querySelector('textarea').value); button(part, 'copy as CSV').click();"
                                + "say(part.querySelectorAll('.badge.violated').length + ' violated');",
                        folder));
    }
}
