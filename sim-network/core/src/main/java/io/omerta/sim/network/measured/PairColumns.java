package io.omerta.sim.network.measured;

/** The columns in which a table of pairs has the two ends. */
public record PairColumns(int from, int to) {
    /**
     * The ends of a table.
     *
     * @throws DataError if it is not clear which they are
     */
    public static PairColumns ends(Sheet sheet, FileNotes notes) {
        int[] ends = sheet.require(Role.FROM, Role.TO);
        notes.say("ends from " + FileNotes.quote(sheet.headings().get(ends[0]).text()) + " and "
                + FileNotes.quote(sheet.headings().get(ends[1]).text()));
        return new PairColumns(ends[0], ends[1]);
    }
}
