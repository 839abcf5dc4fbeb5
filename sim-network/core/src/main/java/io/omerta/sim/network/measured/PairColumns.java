package io.omerta.sim.network.measured;

import java.util.List;
import java.util.function.Predicate;

/** The columns in which a table of pairs has the two ends. */
public record PairColumns(int from, int to) {
    private static final String WHAT =
            "(node|host|region|city|site|server|router|peer|ip|addr|address|as|asn)?(id|name)?";
    private static final String FROM = WHAT + "(from|source|src|origin|sender)" + WHAT;
    private static final String TO = WHAT + "(to|target|destination|dst|dest|receiver)" + WHAT;
    private static final String OTHER_QUANTITY =
            "distance|dist|length|hops?|ttl|jitter|mdev|std|stddev|stdev|sd|variance|timestamp|ts|date|epoch|year|count|probes|samples|sent|received|rcvd|id|index|seq|size|lat|lon|latitude|longitude";
    private static final String EXTREME = "min|minimum|max|maximum|best|worst|p[0-9]+";

    private static boolean isFrom(Heading heading) {
        return heading.is(FROM + "|(node|host)[1a]");
    }

    private static boolean isTo(Heading heading) {
        return heading.is(TO + "|(node|host)[2b]");
    }

    /** Whether a row names both ends. "node_1, node_2" does not if the rows below have such names: then it is a link. */
    public static boolean namesEnds(Table.Row row, List<Table.Row> below) {
        if (row.fields().stream().anyMatch(Numbers::isQuantity)) {
            return false;
        }
        List<Heading> headings = Sheet.headings(row);
        return headings.stream().anyMatch(PairColumns::isFrom)
                && headings.stream().anyMatch(PairColumns::isTo)
                && (headings.stream().anyMatch(each -> each.is(FROM) || each.shapesNetwork())
                        || (!below.isEmpty()
                                && !stem(below.get(0).field(0))
                                        .equals(stem(row.field(row.field(0).isEmpty() ? 1 : 0)))));
    }

    private static String stem(String name) {
        return name.replaceFirst("([0-9]+|.)$", "");
    }

    /** The two ends: by name, or else the first two columns after any index. */
    public static PairColumns ends(Sheet sheet, FileNotes notes) {
        sheet.requireAligned();
        int from = end(sheet, "from", "from|source|src", PairColumns::isFrom);
        int to = end(sheet, "to", "to|target|destination|dst", PairColumns::isTo);
        if (from < 0 && to < 0) {
            int[] ends = UnnamedEnds.of(sheet, notes);
            from = sheet.use(ends[0]);
            to = sheet.use(ends[1]);
        }
        if (from < 0
                || to < 0
                || from == to
                || Math.max(from, to) >= sheet.headings().size()) {
            throw new DataError(
                    sheet.line(),
                    "two columns must name the ends of each pair; there are "
                            + FileNotes.list(Heading.texts(sheet.headings())),
                    "choose them with columns: {from: NAME, to: NAME}");
        }
        notes.say("ends from " + FileNotes.quote(sheet.headings().get(from).text()) + " and "
                + FileNotes.quote(sheet.headings().get(to).text()));
        return new PairColumns(from, to);
    }

    /** "src" goes before "src_city". */
    private static int end(Sheet sheet, String role, String plain, Predicate<Heading> test) {
        int column = sheet.column(role, each -> each.is(plain));
        return column >= 0 ? column : sheet.column(role, test);
    }

    /** The headings that are most plainly the typical delay: neither another quantity nor an extreme. */
    public static List<Heading> delays(List<Heading> headings) {
        List<Heading> possible = headings.stream()
                .filter(each -> mayBeDelay(each) && !each.has(EXTREME))
                .toList();
        List<Predicate<Heading>> tests = List.of(
                each -> each.is("delay|rtt|latency"),
                each -> each.namesDelay() || each.is("avg|average|mean|median"),
                each -> each.unit() != null);
        return tests.stream()
                .map(test -> possible.stream().filter(test).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    static boolean mayBeDelay(Heading heading) {
        Unit unit = heading.unit();
        return !heading.text().isEmpty()
                && !heading.has(OTHER_QUANTITY)
                && !heading.namesLoss()
                && !heading.namesRate()
                && (unit == null || (unit.kind() == Unit.Kind.TIME && unit.size() <= Unit.SECOND.size()));
    }
}
