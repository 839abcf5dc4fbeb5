package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MachineSilenceTest {
    private static final String THERE = "\"state\": \"running\"";
    private static final String SILENT = THERE + ", \"silent_seconds\": 40";

    private final MachineSilence silence = new MachineSilence("a");

    private String news(String fields) throws IOException {
        return silence.news(
                        new JsonMapper().readTree("[{\"id\": \"b\", " + SILENT + "}, {\"id\": \"a\", " + fields + "}]"))
                .orElse("");
    }

    @Test
    void aSilenceAndItsEndAreSaidOnceEach() throws IOException {
        assertEquals("", news(THERE));
        assertTrue(news(SILENT).startsWith("the VM a has not answered for 40 s"));
        assertEquals("", news(SILENT));
        assertEquals("the VM a answers again", news(THERE));
        assertEquals("", news(THERE));
    }

    @Test
    void itsCauseIsSaidIfItIsKnown() throws IOException {
        assertTrue(news(SILENT + ", \"silent_because\": \"no relay\"").contains("for 40 s: no relay; it stays rented"));
    }

    @Test
    void aMachineThatHasEndedIsNotBack() throws IOException {
        news(SILENT);
        assertEquals("", news("\"state\": \"settling\""));
    }
}
