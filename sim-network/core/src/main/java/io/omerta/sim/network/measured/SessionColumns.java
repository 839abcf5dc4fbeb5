package io.omerta.sim.network.measured;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Where a table of sessions has what.
 *
 * @param last the column of the end or of the duration
 */
record SessionColumns(int host, int start, int last, boolean isDuration) {
    private static final String START =
            "start|started|starttime|from|begin|began|join|joined|arrival|arrived|came|up|online|first|connect|connected|login";
    private static final String END =
            "end|ended|endtime|until|to|stop|stopped|leave|left|departure|went|down|offline|last|disconnect|disconnected|logout";
    private static final String DURATION = "duration|dur|length|uptime|lifetime|elapsed";

    static final String TIME_WORDS = START + "|" + END + "|" + DURATION;

    static boolean isHeader(Table.Row row, List<Table.Row> below) {
        return Sheet.isWordsAboveNumbers(row, below)
                || (row.fields().stream().noneMatch(Numbers::isQuantity)
                        && row.fields().size() >= 3
                        && Sheet.headings(row).stream()
                                        .filter(each -> each.has(TIME_WORDS))
                                        .count()
                                >= 2);
    }

    static SessionColumns of(Sheet sheet, FileNotes notes) {
        sheet.requireAligned();
        Map<String, String> chosen = sheet.options().columns();
        if (chosen.containsKey("end") && chosen.containsKey("duration")) {
            throw new DataError(0, "columns names both an end and a duration", "remove one of the two");
        }
        int start = sheet.column("start", each -> each.has(START) && !isDuration(each));
        int end = chosen.containsKey("duration") ? -1 : sheet.column("end", each -> each.has(END) && !isDuration(each));
        int last = end >= 0 ? end : sheet.column("duration", SessionColumns::isDuration);
        int host = -1;
        for (String name : HostTable.NAMES) {
            host = host >= 0 ? host : sheet.column("host", each -> each.is(name));
        }
        boolean isDuration = end < 0 && last >= 0;
        int width = sheet.headings().size();
        if (width >= 3
                && start < 0
                && (last < 0 || last == 2)
                && host <= 0
                && IntStream.range(3, width).noneMatch(sheet::hasNumbers)) {
            if (sheet.header() != null && last < 0) {
                notes.warn("the columns "
                        + FileNotes.list(Heading.texts(sheet.headings().subList(0, 3)))
                        + " were taken for host, start and end; confirm that with the key columns");
            }
            return new SessionColumns(sheet.use(0), sheet.use(1), sheet.use(2), isDuration);
        }
        if (host < 0 && sheet.unused().count() == 1) {
            host = sheet.use(sheet.unused().findFirst().orElseThrow());
        }
        if (host < 0 || start < 0 || last < 0) {
            throw new DataError(
                    sheet.line(),
                    "a session is a host, a start, and an end or duration; it is not clear which of "
                            + FileNotes.list(Heading.texts(sheet.headings())) + " they are",
                    "choose them with columns: {host: NAME, start: NAME, end: NAME}, or duration in place of end");
        }
        return new SessionColumns(host, start, last, isDuration);
    }

    private static boolean isDuration(Heading heading) {
        return heading.has(DURATION);
    }
}
