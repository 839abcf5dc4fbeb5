package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskScriptTest {
    @TempDir
    private Path folder;

    private IOException refusal(String said) {
        IOException refusal = assertThrows(
                IOException.class,
                () -> TaskScript.keep(new ByteArrayInputStream(said.getBytes(StandardCharsets.US_ASCII)), 7, folder));
        assertEquals(0, folder.toFile().list().length, "files that are left");
        return refusal;
    }

    @Test
    void resultsThatWouldFillTheDiskAreNotBegun() {
        for (String lengths :
                new String[] {Long.MAX_VALUE + " 0", "0 " + (1L << 60), Long.MIN_VALUE + " " + (1L << 60)}) {
            assertTrue(refusal("omerta 0 " + lengths + "\nabc") instanceof TaskScript.KeepingException, lengths);
        }
    }

    @Test
    void nothingStaysOfResultsThatBreakOff() {
        assertEquals(
                "the connection to the machine broke",
                refusal("omerta 0 9 0\nabc").getMessage());
    }
}
