package io.omerta.reports.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.reports.SampleRun;
import io.omerta.reports.chart.ChartContext;
import io.omerta.reports.chart.ChartData;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReportPageTest {
    private static final String SVG = "<svg role=\"img\"></svg>";

    private static final ReportPage.Figure FIGURE = new ReportPage.Figure(SVG, "");

    /** A page without its scripts and styles, which no result can change. */
    private static String page(RunResult result) {
        String html = ReportPage.html(
                result, result.charts().stream().map(chart -> FIGURE).toList());
        for (String source : ReportPage.PAGE.scripts()) {
            assertTrue(html.contains("<script>" + source + "</script>"));
            html = html.replace("<script>" + source + "</script>", "");
        }
        for (String style : ReportPage.PAGE.styles()) {
            html = html.replace(style, "");
        }
        return html;
    }

    private static List<String> attribute(String html, String name) {
        return Pattern.compile(" " + name + "=\"([^\"]*)\"")
                .matcher(html)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** A result in which every text holds the same attack. */
    private static RunResult hostile(String text) {
        Chart chart = new Chart.Lines(
                text,
                text,
                text,
                new Chart.Axis(text, text, false),
                new Chart.Axis(text, text, false),
                List.of(),
                false);
        RunResult.Manifest manifest = new RunResult.Manifest(
                text,
                false,
                text,
                text,
                text,
                1,
                1,
                1,
                List.of(text),
                text,
                text,
                List.of(new RunResult.ReplicationTrace(0, 1, 1, text)),
                Map.of(text, text),
                Map.of(text, text));
        return new RunResult(
                text,
                text,
                text,
                RunResult.Completion.COMPLETE,
                manifest,
                text,
                List.of(new Verdict(text, text, text, Outcome.VIOLATED, text, text, text)),
                List.of(new Metric(text, text, text, List.of(), new Estimate(1, 0, 2, 0.95, text, 3))),
                List.of(new Table(text, text, text, List.of(text), List.of(List.of(text)))),
                List.of(chart),
                List.of(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<script>alert(1)</script>",
                "\" onclick=\"alert(1)",
                "' onclick='alert(1)",
                "</style><img src=x>"
            })
    void nothingInAResultBecomesMarkup(String attack) {
        String html = page(hostile(attack));
        String markup = String.join("\n", tags(html));
        assertFalse(markup.contains("<script"), markup);
        assertFalse(markup.contains("<img"), markup);
        // In attribute values quotes are references, so an attribute of its own would show as one.
        assertFalse(markup.contains("onclick=\"") || markup.contains("onclick='"), markup);
        assertTrue(html.contains("alert(1)") || html.contains("src=x"), "the text itself must be shown");
    }

    private static List<String> tags(String html) {
        return Pattern.compile("<[a-z/][^>]*>")
                .matcher(html)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void thePageStopsGrowingWithTheReplications() {
        String html = ReportPage.html(
                SampleRun.interrupted(IntStream.range(0, 1_500).boxed().toList()), List.of());

        assertTrue(html.contains("<th scope=\"row\">999</th>") && !html.contains("<th scope=\"row\">1000</th>"));
        assertTrue(html.contains("replications; manifest.json has all"));
    }

    @Test
    void titleWithAScriptComesOutAsText() {
        assertTrue(
                page(hostile("<script>alert(1)</script>")).contains("<h1>&lt;script&gt;alert(1)&lt;/script&gt;</h1>"));
    }

    @Test
    void dataOfAFigureCannotEndItsElement() {
        RunResult result = hostile("</script><script>alert(1)</script>");
        Chart chart = result.charts().get(0);
        String data = ChartData.json(chart, ChartContext.alone(chart));
        String html = ReportPage.html(result, List.of(new ReportPage.Figure(SVG, data)));

        assertTrue(data.contains("</script>"), data);
        assertEquals(
                1 + ReportPage.PAGE.scripts().size(),
                tags(html).stream().filter(tag -> tag.startsWith("<script")).count());
    }

    @Test
    void onlyTheScriptsOfThePageMayRun() throws NoSuchAlgorithmException {
        String html = ReportPage.html(SampleRun.withVerdicts(List.of()), List.of());
        String policy = html.substring(html.indexOf("default-src"), html.indexOf("\">", html.indexOf("default-src")));

        assertFalse(policy.contains("script-src 'unsafe-inline'") || policy.contains("unsafe-eval"), policy);
        for (String source : ReportPage.PAGE.scripts()) {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(source.getBytes(StandardCharsets.UTF_8));
            String hash = Base64.getEncoder().encodeToString(digest);
            assertTrue(policy.contains("'sha256-" + hash + "'"), policy);
        }
    }

    @Test
    void theAnswerAndItsFigureComeBeforeEverythingElse() {
        String html = page(SampleRun.result());

        assertTrue(html.indexOf("class=\"answer\"") < html.indexOf("<figure"));
        assertTrue(html.indexOf("<figure") < html.indexOf("id=\"unexpected\""));
        assertTrue(html.indexOf("id=\"unexpected\"") < html.indexOf("id=\"about\""));
        assertTrue(html.indexOf("id=\"about\"") < html.indexOf("id=\"metrics\""));
        assertTrue(html.indexOf("id=\"metrics\"") < html.indexOf("id=\"reproduce\""));
    }

    @Test
    void aPropertyThatHeldInEveryVariantIsOneLine() {
        List<Verdict> verdicts = new ArrayList<>();
        for (String variant : List.of("one", "two", "three")) {
            verdicts.add(new Verdict(
                    variant + "/lost", "always", variant + ": nothing is lost", Outcome.HELD, "0 lost", "", ""));
        }
        String html = page(SampleRun.withVerdicts(verdicts));

        assertTrue(html.contains("<th scope=\"row\">nothing is lost<"), html);
        assertTrue(html.contains("<summary>in all 3</summary><ul><li>one: 0 lost</li>"), html);
    }

    @Test
    void pageLoadsNothing() {
        String html = page(SampleRun.result());
        assertEquals(List.of(), attribute(html, "src"));
        assertTrue(attribute(html, "href").stream().allMatch(href -> href.startsWith("#")));
        assertFalse(html.contains("@import") || html.contains("url("), "the style sheet loads something");
        assertFalse(html.contains("<link"));
    }

    @Test
    void everyEntryOfTheContentsLeadsToAPart() {
        String html = page(SampleRun.result());
        List<String> ids = attribute(html, "id");
        List<String> targets = attribute(html, "href");
        assertEquals(7, targets.size());
        targets.forEach(target -> assertTrue(ids.contains(target.substring(1)), target));
    }

    @Test
    void idsAreUnique() {
        List<String> ids = new ArrayList<>(attribute(page(SampleRun.result()), "id"));
        assertEquals(ids.stream().distinct().toList(), ids);
    }

    @Test
    void elementsAreClosedInOrder() {
        List<String> open = new ArrayList<>();
        Pattern tag = Pattern.compile("<(/?)([a-z0-9]+)[^>]*>");
        tag.matcher(page(SampleRun.result()).replace("<!doctype html>", ""))
                .results()
                .forEach(match -> {
                    if (match.group(2).equals("meta")) {
                        return;
                    }
                    if (match.group(1).isEmpty()) {
                        open.add(match.group(2));
                    } else {
                        assertEquals(open.remove(open.size() - 1), match.group(2));
                    }
                });
        assertEquals(List.of(), open);
    }

    @Test
    void estimateIsShownWithItsIntervalUnitAndCount() {
        String html = page(SampleRun.result());
        assertTrue(html.contains(">73.1 ± 2.4</td><td>s</td><td class=\"number\">8</td>"), html);
    }

    @Test
    void missingEstimateIsADashThatExplainsItself() {
        assertTrue(
                page(SampleRun.result()).contains("<span title=\"not observed\" aria-label=\"not observed\">–</span>"));
    }

    @Test
    void violatedPropertiesComeFirst() {
        String html = page(SampleRun.result());
        assertTrue(html.indexOf("stays below 60 s") < html.indexOf("finds an honest peer again"));
        assertTrue(html.indexOf("finds an honest peer again") < html.indexOf("neither made nor lost"));
    }

    @Test
    void manyPropertiesThatHeldAreFoldedUpAndOthersAreNot() {
        RunResult few = withVerdicts(20);
        RunResult many = withVerdicts(21);

        assertFalse(page(few).contains("properties held</summary>"));
        assertTrue(page(many).contains("<summary>21 properties held</summary>"));
        assertTrue(page(many).indexOf("it is bad") < page(many).indexOf("21 properties held"));
    }

    /** So many that held, and one that was violated. */
    private static RunResult withVerdicts(int held) {
        List<Verdict> verdicts = new ArrayList<>();
        for (int i = 0; i < held; i++) {
            verdicts.add(new Verdict("good-" + i, "always", "it is good", Outcome.HELD, "", "", ""));
        }
        verdicts.add(new Verdict("bad", "always", "it is bad", Outcome.VIOLATED, "", "", ""));
        return SampleRun.withVerdicts(verdicts);
    }

    @Test
    void aLongListInACellIsFoldedUp() {
        Table table = new Table(
                "never",
                "Never",
                "",
                List.of("what"),
                List.of(List.of("a; b; c; d; e; f; g; h"), List.of("a; b; c; d; e; f; g; h; i")));
        String html = page(withTable(table));

        assertTrue(html.contains("a; b; c; d; e; f; g; h</td>"));
        assertTrue(html.contains("<summary>a; 9 in all</summary><ul><li>a</li>"));
    }

    @Test
    void warningsStandBeforeTheFigures() {
        List<String> notes = List.of("Plain.", "Warning: <a>", "Warning: b", "Warning: c", "Warning: d", "Warning: e");

        String html = page(with(List.of(), notes));

        String header = html.substring(html.indexOf("<header>"), html.indexOf("</header>"));
        assertTrue(header.contains("Warning: &lt;a&gt;") && header.contains("Warning: c"), header);
        assertTrue(header.contains("<a href=\"#notes\">2 more in the notes</a>"), header);
        assertFalse(header.contains("Plain.") || header.contains("Warning: d"), header);
        assertTrue(html.contains("<li>Warning: e</li>"));
    }

    private static RunResult withTable(Table table) {
        return with(List.of(table), hostile("text").notes());
    }

    private static RunResult with(List<Table> tables, List<String> notes) {
        RunResult result = hostile("text");
        return new RunResult(
                result.scenario(),
                result.title(),
                result.description(),
                result.completion(),
                result.manifest(),
                result.resolvedScenario(),
                result.verdicts(),
                result.metrics(),
                tables,
                result.charts(),
                notes);
    }

    @Test
    void interruptedRunDoesNotClaimThatItHeld() {
        String html = page(SampleRun.interrupted(List.of(2, 5)));
        String header = html.substring(html.indexOf("<header>"), html.indexOf("</header>"));
        assertTrue(header.contains("</span> interrupted</span>"), header);
        assertFalse(header.contains("badge held"), header);
        assertTrue(header.contains("stopped after 2 of 8 replications"), header);
    }

    @Test
    void runWithoutPropertiesDoesNotClaimThatItHeld() {
        String html = page(SampleRun.withVerdicts(List.of()));
        assertTrue(html.contains("no property checked"));
        assertFalse(html.contains("badge held"));
    }

    @Test
    void emptyPartsAreLeftOut() {
        String html = page(SampleRun.withVerdicts(List.of()));
        assertFalse(
                html.contains("id=\"metrics\"") || html.contains("id=\"figures\"") || html.contains("id=\"notes\""));
    }

    @Test
    void reproductionHoldsCommandHashesAndScenario() {
        String html = page(SampleRun.result());
        assertTrue(html.contains("--seed 42 --replications 8</code>"));
        assertTrue(html.contains("with uncommitted changes"));
        assertTrue(html.contains("preset: residential"));
        assertTrue(html.contains("1,204,113"));
    }

    @Test
    void numberOfDrawingsMustFit() {
        assertThrows(IllegalArgumentException.class, () -> ReportPage.html(SampleRun.result(), List.of(FIGURE)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "12",
                "-3.5",
                "−3.5",
                "1,204",
                "58 ± 2",
                "0.96 [0.91, 0.98]",
                "12 %",
                "1.3×10⁻⁷",
                "1.3e-7",
                "–",
                "> 5"
            })
    void numericCellIsRecognised(String cell) {
        assertTrue(Tables.isNumeric(cell));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Europe", "node 3", "3 nodes", "v1.2", "-", "2026-03-01T10:15"})
    void wordsAreNotNumeric(String cell) {
        assertFalse(Tables.isNumeric(cell));
    }

    @Test
    void theHeaderSaysWhoLostWhatToWhom() {
        RunResult sample = SampleRun.result();
        Highlights loss = new Highlights("", List.of(), List.of(), List.of("a lost 1 cr to b."));
        String page = ReportPage.html(
                new RunResult(
                        sample.scenario(),
                        sample.title(),
                        "",
                        sample.completion(),
                        sample.manifest(),
                        "",
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        loss),
                List.of());

        assertTrue(page.substring(page.indexOf("<header>"), page.indexOf("</header>"))
                .contains(">a lost 1 cr to b.</p>"));
    }
}
