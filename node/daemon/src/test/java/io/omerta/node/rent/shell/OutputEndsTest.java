package io.omerta.node.rent.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputEndsTest {
    @ParameterizedTest
    @CsvSource({
        "abcde, 5, abcde",
        "aaäbb, 6, aaäbb",
        "abcdef, 5, abc|[1 bytes are left out]|ef",
        "abcdefghijklmnopqrstuvwxyz, 4, ab|[22 bytes are left out]|yz",
        "abc, 0, |[3 bytes are left out]|"
    })
    void whatIsTooLongLosesItsMiddleAndSaysSo(String written, int bytesMax, String kept) {
        byte[] bytes = written.getBytes(StandardCharsets.UTF_8);
        for (int piece = 1; piece <= bytes.length; piece++) {
            OutputEnds ends = new OutputEnds(bytesMax);
            for (int at = 0; at < bytes.length; at += piece) {
                ends.write(bytes, at, Math.min(piece, bytes.length - at));
            }
            assertEquals(kept.replace('|', '\n'), ends.text());
            assertEquals(!kept.equals(written), ends.isCut());
        }
    }
}
