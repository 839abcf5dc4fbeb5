package io.omerta.protocol.explore.symmetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class NamedRowsTest {
    private static final int PARTS = 3_000;
    private static final int NAMINGS = 7;

    /** Adds a row for each part and naming, which must begin as zeros, and writes both into it. */
    private static void fill(NamedRows rows) {
        for (int part = 0; part < PARTS; part++) {
            for (long naming = 0; naming < NAMINGS; naming++) {
                assertTrue(rows.find(part, naming) < 0);
                int row = rows.add(part, naming);
                assertEquals(0, rows.get(row) | rows.get(row + 1));
                rows.set(row, part);
                rows.set(row + 1, naming);
            }
        }
    }

    /** How many rows are there; each has what was written into it. */
    private static int remembered(NamedRows rows) {
        int found = 0;
        for (int part = 0; part < PARTS; part++) {
            for (long naming = 0; naming < NAMINGS; naming++) {
                int row = rows.find(part, naming);
                if (row >= 0) {
                    assertEquals(part, rows.get(row));
                    assertEquals(naming, rows.get(row + 1));
                    found++;
                }
            }
        }
        return found;
    }

    @Test
    void rowsAreKeptWhileItGrows() {
        NamedRows rows = new NamedRows(2);
        fill(rows);

        assertEquals(PARTS * NAMINGS, remembered(rows));
    }

    @Test
    void whenItIsFullItBeginsAgainAndMixesNothingUp() {
        NamedRows rows = new NamedRows(2, 1 << 13);
        fill(rows);

        assertEquals(PARTS * NAMINGS % 1024, remembered(rows));
    }
}
