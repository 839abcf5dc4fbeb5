package io.omerta.reports.html;

import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Links between the reports in one folder of results: from a cell of a sweep's or suite's table to a run, and back. A run is finished
 * before its summary and may belong to several, so the way back is no part of its result. The newest summary writes it into the page.
 */
public final class ReportLinks {
    /** Name of the page in a run's folder. */
    public static final String PAGE = "index.html";

    /** Where a page has its way back. */
    static final String NO_WAY_BACK = "<p class=\"back\"></p>";

    private static final Pattern WAY_BACK = Pattern.compile("<p class=\"back\">.*?</p>");
    private static final Pattern LINK = Pattern.compile("(\\.\\./)+[A-Za-z0-9._/-]+/index\\.html");

    /** Replaces a file at once. */
    @FunctionalInterface
    public interface PageWriter {
        void write(Path page, String html) throws IOException;
    }

    private ReportLinks() {}

    /** From any run to this one. All are two levels below the folder of results, so the link survives a move of that. */
    public static String to(Path run) {
        int names = run.getNameCount();
        return "../../" + run.getName(names - 2) + "/" + run.getName(names - 1) + "/" + PAGE;
    }

    static boolean isLink(String cell) {
        return LINK.matcher(cell).matches();
    }

    /** Makes each report to which the tables of a summary lead point back to it. */
    public static void leadBack(RunResult summary, Path folder, PageWriter writer) throws IOException {
        String back = new HtmlWriter()
                .open("p", "class", "back")
                .element("a", "← " + summary.scenario(), "href", to(folder))
                .close()
                .finish();
        List<Path> pages = summary.tables().stream()
                .flatMap(table -> table.rows().stream())
                .flatMap(List::stream)
                .filter(ReportLinks::isLink)
                .distinct()
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .toList();
        for (Path page : pages) {
            String before = Files.readString(page);
            String after = with(before, back);
            if (!after.equals(before)) {
                writer.write(page, after);
            }
        }
    }

    /** A page with the way back of the file that it replaces, if there is one. */
    public static String replacing(Path file, String page) throws IOException {
        if (!Files.isRegularFile(file)) {
            return page;
        }
        String old = new String(Files.readAllBytes(file), StandardCharsets.UTF_8); // it may be damaged
        return with(
                page,
                WAY_BACK.matcher(old)
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse(NO_WAY_BACK));
    }

    private static String with(String page, String back) {
        return WAY_BACK.matcher(page).replaceFirst(Matcher.quoteReplacement(back));
    }
}
