package io.omerta.sim.network.measured;

/**
 * Where a table of sessions has what.
 *
 * @param last the column of the end or of the duration
 */
record SessionColumns(int host, int start, int last, boolean isDuration) {
    static SessionColumns of(Sheet sheet) {
        TableOptions options = sheet.options();
        if (options.names(Role.END) && options.names(Role.DURATION)) {
            throw new DataError(0, "columns names both an end and a duration", "remove one of the two");
        }
        boolean isDuration =
                options.names(Role.DURATION) || (sheet.named(Role.END) < 0 && sheet.named(Role.DURATION) >= 0);
        int[] columns = sheet.require(Role.HOST, Role.START, isDuration ? Role.DURATION : Role.END);
        return new SessionColumns(columns[0], columns[1], columns[2], isDuration);
    }
}
