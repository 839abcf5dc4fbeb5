package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineTest {
    @ParameterizedTest
    @CsvSource({"FAST, 0, 16", "FAST, 10000, 16", "FAST, 10001, 2", "COMPARED, 1000000, 2048", "REFERENCE, 1000000, 0"})
    void soManyOf2048SessionsAreCompared(Engine engine, long machinesBefore, long compared) {
        assertEquals(
                compared,
                LongStream.range(0, 2048)
                        .filter(word -> engine.compares(Hash.ofWords(0, Long.reverseBytes(word), 0, 0), machinesBefore))
                        .count());
    }
}
