package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JournalCompactionTest {
    @Test
    void itKeepsOnlyTheEndedSessionsThatAHostRemembers() {
        List<SessionKey> ended = IntStream.range(0, 6_000)
                .mapToObj(number -> new SessionKey("05@2", Hash.ofWords(number, 0, 0, 0), "Witness"))
                .toList();
        List<byte[]> journal = IntStream.range(0, 6)
                .mapToObj(i -> new Remainder(i, List.of(), ended.subList(1_000 * i, 1_000 * (i + 1))).encode())
                .toList();

        List<SessionKey> kept = JournalCompaction.compacted(SessionsLeftBehindTest.setup(), journal).stream()
                .flatMap(entry -> Objects.requireNonNull(Remainder.parse(entry)).ended().stream())
                .toList();

        assertEquals(ended.subList(6_000 - SessionLimits.DEFAULT.finishedMax(), 6_000), kept);
    }
}
