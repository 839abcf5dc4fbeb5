package io.omerta.sim.network.measured;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.NamedFiles.Wanted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads when hosts were online: a row for each session, for each join and leave, or a row for each host with a count and that many pairs of times. */
public final class SessionTable {
    public static final Wanted FILE = new Wanted("churn", "table of sessions", 256 << 20, "");

    /** The origin that stands for the earliest start in the file. */
    public static final String FIRST = "first";

    /** 1990 in Unix time. No trace in relative time begins after twenty years. */
    private static final long EARLIEST_UNIX_NANOS = 631_152_000 * VirtualTime.SECOND;

    /** The end of a session that no event ends. */
    private static final long OPEN = EventKernel.MAX_TIME_NANOS;

    /** Of the heap, for a row and the session or event that is made of it. */
    private static final int ROW_BYTES = Table.ROW_BYTES + 70;

    private static final String EXAMPLE = "such as: host_1, 0, 3600";

    /** A time that a host was there, nanoseconds from the beginning of the recording. */
    public record Session(long fromNanos, long untilNanos) {}

    /**
     * One host of a trace.
     *
     * @param line of its earliest session
     * @param sessions in the order of time; none if it is never online
     */
    public record History(String host, long line, List<Session> sessions) {}

    private record Entry(long from, long until, long line) {}

    private record Event(long time, boolean joins, int host, long line) {}

    private final Sheet sheet;
    private final FileNotes notes;
    private final Timestamps times = new Timestamps();
    private final HostNames names = new HostNames();
    private final List<List<Entry>> entries = new ArrayList<>();

    private SessionTable(Sheet sheet, FileNotes notes) {
        this.sheet = sheet;
        this.notes = notes;
    }

    /**
     * The hosts of a trace, in the order of the file.
     *
     * @param origin the time of the file that becomes 0, or {@link #FIRST}; null for 0 in relative times and the first in others
     * @throws DataError if the table is ambiguous or its sessions overlap
     */
    public static List<History> read(String text, TableOptions options, @Nullable String origin, FileNotes notes) {
        OtherFormats.refuseJson(text, "host,start,end", "host_1,0,3600");
        HeapLimit.of(text).require(HeapLimit.rows(text), "row", ROW_BYTES, 0);
        return HeapLimit.reading(text, () -> parse(text, options, origin, notes));
    }

    private static List<History> parse(String text, TableOptions options, @Nullable String origin, FileNotes notes) {
        Sheet sheet = new Sheet(text, Layout.SESSIONS, options, notes);
        if (sheet.rows().isEmpty()) {
            throw new DataError(0, "the table has no sessions", EXAMPLE);
        }
        SessionTable table = new SessionTable(sheet, notes);
        EventColumns events = EventColumns.of(sheet);
        Values starts =
                events != null ? table.readEvents(events) : table.hasCounts() ? table.readCounted() : table.readRows();
        return table.histories(table.origin(origin, starts));
    }

    /** The layout of .avt availability traces. */
    private boolean hasCounts() {
        return sheet.header() == null
                && sheet.options().columns().isEmpty()
                && sheet.headings().size() > 3
                && isCounted(sheet.rows().get(0));
    }

    private static boolean isCounted(Table.Row row) {
        long numbers = row.fields().stream().skip(2).filter(Numbers::isQuantity).count();
        return numbers % 2 == 0 && row.field(1).equals(String.valueOf(numbers / 2));
    }

    private Values readCounted() {
        Values values = sheet.times("time", Heading.of(""));
        for (Table.Row row : sheet.rows()) {
            if (!isCounted(row)) {
                throw new DataError(
                        row.line(),
                        "the count " + FileNotes.quote(row.field(1)) + " is not the number of sessions that follow",
                        "such as: host_1 2 0 60 90 120");
            }
            List<Entry> own = entriesOf(row, 0);
            for (int i = 1; i <= Integer.parseInt(row.field(1)); i++) {
                own.add(entry(
                        row,
                        times.instant(row.field(2 * i), values, row.line()),
                        times.instant(row.field(2 * i + 1), values, row.line())));
            }
        }
        notes.say("each a host, a count and pairs of start and end; " + values.description());
        return values;
    }

    private Values readRows() {
        SessionColumns columns = SessionColumns.of(sheet);
        Heading first = sheet.headings().get(columns.start());
        Heading last = sheet.headings().get(columns.last());
        Values starts = sheet.times("start", first);
        Values lasts = sheet.times(columns.isDuration() ? "duration" : "end", last);
        for (Table.Row row : sheet.rows()) {
            long from = times.instant(row.field(columns.start()), starts, row.line());
            String cell = row.field(columns.last());
            long until = columns.isDuration()
                    ? from + Timestamps.length(cell, lasts, row.line())
                    : times.instant(cell, lasts, row.line());
            entriesOf(row, columns.host()).add(entry(row, from, until));
        }
        notes.say("host from "
                + FileNotes.quote(sheet.headings().get(columns.host()).text()) + ", " + starts.description() + ", "
                + lasts.description());
        sheet.noteUnused(each -> each.has("state|status|type|event|available"), "every row counts as a time online");
        return starts;
    }

    /** A host whose first event is a leave was online from the start; one whose last is a join stays online. */
    private Values readEvents(EventColumns columns) {
        Values values = sheet.times("time", sheet.headings().get(columns.time()));
        List<Event> events = new ArrayList<>();
        for (Table.Row row : sheet.rows()) {
            events.add(new Event(
                    times.instant(row.field(columns.time()), values, row.line()),
                    columns.isJoin(row),
                    names.add(row.field(columns.host()), row.line()),
                    row.line()));
        }
        events.sort(Comparator.comparingLong(Event::time));
        names.names().forEach(name -> entries.add(new ArrayList<>()));
        long start = isAbsolute(events.get(0).time()) ? events.get(0).time() : 0;
        int repeated = 0;
        for (Event event : events) {
            List<Entry> own = entries.get(event.host());
            if (own.isEmpty() && !event.joins()) {
                own.add(new Entry(start, OPEN, event.line()));
            }
            if (event.joins() == (!own.isEmpty() && own.get(own.size() - 1).until() == OPEN)) {
                repeated++;
            } else if (event.joins()) {
                own.add(new Entry(event.time(), OPEN, event.line()));
            } else {
                Entry open = own.remove(own.size() - 1);
                own.add(new Entry(open.from(), event.time(), open.line()));
            }
        }
        notes.say("joins and leaves from "
                + FileNotes.quote(sheet.headings().get(columns.event()).text()) + ", host from "
                + FileNotes.quote(sheet.headings().get(columns.host()).text()) + ", " + values.description()
                + "; hosts keep their last state");
        if (repeated > 0) {
            notes.warn(FileNotes.count(repeated, "event") + " ignored: the host had already joined or left");
        }
        sheet.noteUnused(each -> false, "");
        return values;
    }

    private boolean isAbsolute(long firstNanos) {
        return times.form() != Timestamps.Form.NUMBER || firstNanos >= EARLIEST_UNIX_NANOS;
    }

    private List<Entry> entriesOf(Table.Row row, int column) {
        int host = names.add(row.field(column), row.line());
        if (host == entries.size()) {
            entries.add(new ArrayList<>());
        }
        return entries.get(host);
    }

    private static Entry entry(Table.Row row, long from, long until) {
        if (until < from) {
            throw new DataError(
                    row.line(),
                    "a session needs a host, a start and a later end; this is "
                            + FileNotes.quote(String.join(", ", row.fields())),
                    EXAMPLE + "; for lengths set columns: {duration: NAME}");
        }
        return new Entry(from, until, row.line());
    }

    private long origin(@Nullable String given, Values starts) {
        long first = entries.stream()
                .flatMap(List::stream)
                .mapToLong(Entry::from)
                .min()
                .orElse(0);
        boolean absolute = isAbsolute(first);
        long origin = absolute || FIRST.equals(given) ? first : 0;
        if (given != null && !given.equals(FIRST)) {
            try {
                origin = new Timestamps().instant(given, starts, 0);
            } catch (DataError e) {
                throw new DataError(0, "origin: " + e.getMessage(), e.remedy());
            }
        }
        if (absolute) {
            notes.say((times.form() == Timestamps.Form.NUMBER
                            ? "Unix times"
                            : times.form() == Timestamps.Form.DATE ? "dates, taken as UTC," : "dates")
                    + " counted from " + Instant.EPOCH.plusNanos(origin));
        } else if (origin > 0) {
            notes.say("times counted from " + VirtualTime.format(origin));
        }
        return origin;
    }

    private List<History> histories(long origin) {
        List<History> histories = new ArrayList<>();
        int dropped = 0;
        for (List<Entry> all : entries) {
            String host = names.names().get(histories.size());
            List<Entry> own = all.stream()
                    .filter(each -> each.until() > Math.max(origin, each.from()))
                    .sorted(Comparator.comparingLong(Entry::from))
                    .toList();
            dropped += all.size() - own.size();
            for (int i = 1; i < own.size(); i++) {
                if (own.get(i).from() < own.get(i - 1).until()) {
                    throw new DataError(
                            own.get(i).line(),
                            FileNotes.quote(host) + " has overlapping sessions",
                            "merge this session with that of line "
                                    + own.get(i - 1).line());
                }
            }
            histories.add(new History(
                    host,
                    own.isEmpty() ? 0 : own.get(0).line(),
                    own.stream()
                            .map(each -> new Session(
                                    Math.max(0, each.from() - origin),
                                    each.until() == OPEN ? OPEN : each.until() - origin))
                            .toList()));
        }
        if (histories.stream().allMatch(each -> each.sessions().isEmpty())) {
            throw new DataError(
                    sheet.line(),
                    "every session is empty or ends before the origin",
                    "check the keys origin and columns");
        }
        if (dropped > 0) {
            notes.say(FileNotes.count(dropped, "session") + " dropped: empty, or over before the origin");
        }
        return histories;
    }
}
