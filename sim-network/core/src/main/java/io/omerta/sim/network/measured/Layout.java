package io.omerta.sim.network.measured;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * One kind of table.
 *
 * @param order the columns of a table without a header
 * @param others further roles that a header may name
 * @param isMatrixHeader whether a row names the hosts of the rows below it
 */
public record Layout(List<Role> order, List<Role> others, BiPredicate<Table.Row, List<Table.Row>> isMatrixHeader) {
    static final Layout DELAYS = new Layout(List.of(Role.FROM, Role.TO, Role.DELAY), List.of(), DelayMatrix::isHeader);
    static final Layout HOSTS = new Layout(
            List.of(Role.HOST, Role.UPLOAD), List.of(Role.DOWNLOAD, Role.BANDWIDTH, Role.LOSS), Layout::never);
    static final Layout SESSIONS = new Layout(
            List.of(Role.HOST, Role.START, Role.END), List.of(Role.DURATION, Role.TIME, Role.EVENT), Layout::never);

    /** The links of an overlay. */
    public static final Layout LINKS = new Layout(List.of(Role.FROM, Role.TO), List.of(), Layout::isAdjacency);

    /** The edges of a topology. */
    public static final Layout EDGES =
            new Layout(DELAYS.order, List.of(Role.LOSS, Role.BANDWIDTH), Layout::isAdjacency);

    private static boolean never(Table.Row row, List<Table.Row> below) {
        return false;
    }

    /** Recognised only to be refused by name. */
    private static boolean isAdjacency(Table.Row row, List<Table.Row> below) {
        return row.fields().size() > 3 && DelayMatrix.isHeader(row, below);
    }

    /** Whether two cells of a row are names of this table's columns, documented ones or the scenario's. */
    boolean hasNames(Table.Row row, TableOptions options) {
        return row.fields().stream()
                        .filter(field -> !field.isEmpty() && !Numbers.isQuantity(field))
                        .map(Heading::of)
                        .filter(each -> options.isChosen(each)
                                || Stream.concat(order.stream(), others.stream())
                                        .anyMatch(role -> role.isNameOf(each)))
                        .limit(2)
                        .count()
                == 2;
    }
}
