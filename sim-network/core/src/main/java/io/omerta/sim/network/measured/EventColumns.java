package io.omerta.sim.network.measured;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where a table with a row for each join and each leave has what. */
record EventColumns(int host, int time, int event) {
    private static final Pattern JOIN =
            Pattern.compile("(?i)join(ed)?|add(ed)?|up|on|online|start(ed)?|connect(ed)?|arrive|arrival|login|true");
    private static final Pattern LEAVE = Pattern.compile(
            "(?i)leave|left|removed?|down|off|offline|stop(ped)?|end|disconnect(ed)?|depart(ure)?|logout|fail(ed)?|crash(ed)?|false");

    /** Null if the rows are whole sessions. */
    static @Nullable EventColumns of(Sheet sheet) {
        TableOptions options = sheet.options();
        boolean events = options.names(Role.TIME) || options.names(Role.EVENT);
        boolean sessions = Stream.of(Role.START, Role.END, Role.DURATION).anyMatch(options::names);
        if (!events && !sessions) {
            events = sheet.named(Role.TIME) >= 0;
            sessions = sheet.named(Role.START) >= 0;
            events &= !sessions || sheet.named(Role.EVENT) >= 0;
        }
        if (events && sessions) {
            throw new DataError(
                    sheet.line(),
                    "the rows may be sessions or events; the columns are "
                            + FileNotes.list(Heading.texts(sheet.headings())),
                    "set either " + options.naming(Role.START, Role.END) + " or "
                            + options.naming(Role.TIME, Role.EVENT));
        }
        if (!events) {
            return null;
        }
        int[] columns = sheet.require(Role.HOST, Role.TIME, Role.EVENT);
        return new EventColumns(columns[0], columns[1], columns[2]);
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
