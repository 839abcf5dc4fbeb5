package io.omerta.sim.network.measured;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where a table with a row for each join and each leave has what. */
record EventColumns(int host, int time, int event) {
    private static final Pattern JOIN =
            Pattern.compile("(?i)join(ed)?|add(ed)?|up|on|online|start(ed)?|connect(ed)?|arrive|arrival|login|true");
    private static final Pattern LEAVE = Pattern.compile(
            "(?i)leave|left|removed?|down|off|offline|stop(ped)?|end|disconnect(ed)?|depart(ure)?|logout|fail(ed)?|crash(ed)?|false");
    private static final String TIME = "(event)?(time|timestamp|ts|t|date|datetime|when|at)(utc)?";
    private static final String EVENT = "event|eventtype|type|action|state|status";

    /** Null if the rows are whole sessions. */
    static @Nullable EventColumns of(Sheet sheet) {
        if (!hasEvents(sheet)) {
            return null;
        }
        sheet.requireAligned();
        int event = sheet.column("event", each -> hasWords(sheet, each));
        event = event >= 0 ? event : sheet.column("event", each -> each.is(EVENT));
        int time = sheet.column("time", each -> each.is(TIME));
        int host = -1;
        for (String name : HostTable.NAMES) {
            host = host >= 0 ? host : sheet.column("host", each -> each.is(name));
        }
        if (time < 0) {
            time = only(
                    sheet,
                    sheet.unused().filter(i -> sheet.rows().get(0).field(i).matches("[0-9].*")));
        }
        host = host >= 0 ? host : only(sheet, sheet.unused());
        if (host < 0 || time < 0 || event < 0) {
            throw new DataError(
                    sheet.line(),
                    "an event is a host, a time, and a word such as join or leave; it is not clear which of "
                            + FileNotes.list(Heading.texts(sheet.headings())) + " they are",
                    "choose them with columns: {host: NAME, time: NAME, event: NAME}");
        }
        return new EventColumns(host, time, event);
    }

    private static boolean hasEvents(Sheet sheet) {
        Map<String, String> chosen = sheet.options().columns();
        boolean sessions = Stream.of("start", "end", "duration").anyMatch(chosen::containsKey);
        if (chosen.containsKey("event") || chosen.containsKey("time")) {
            if (sessions) {
                throw new DataError(
                        0,
                        "columns names parts of both sessions and events",
                        "give start with end or duration, or time with event");
            }
            return true;
        }
        List<Heading> headings = sheet.headings();
        if (sessions || (sheet.header() == null && headings.size() != 3)) {
            return false;
        }
        boolean hasWords = headings.stream().anyMatch(each -> hasWords(sheet, each));
        return (hasWords && headings.size() == 3)
                || ((hasWords || headings.stream().anyMatch(each -> each.is(EVENT)))
                        && headings.stream().anyMatch(each -> each.is(TIME))
                        && headings.stream()
                                .noneMatch(each -> each.has(SessionColumns.TIME_WORDS) && !hasWords(sheet, each)));
    }

    private static boolean hasWords(Sheet sheet, Heading heading) {
        int column = sheet.headings().indexOf(heading);
        return sheet.rows().stream()
                .map(row -> row.field(column))
                .allMatch(JOIN.asMatchPredicate().or(LEAVE.asMatchPredicate()));
    }

    private static int only(Sheet sheet, IntStream columns) {
        int[] all = columns.toArray();
        return all.length == 1 ? sheet.use(all[0]) : -1;
    }

    /** Numbers are refused: 0 is a join in some traces and a leave in others. */
    boolean isJoin(Table.Row row) {
        String word = row.field(event);
        boolean joins = JOIN.matcher(word).matches();
        if (!joins && !LEAVE.matcher(word).matches()) {
            throw new DataError(
                    row.line(),
                    "the event " + FileNotes.quote(word) + " is neither a join nor a leave",
                    "write join or leave, add or remove, up or down; remove rows of other events");
        }
        return joins;
    }
}
