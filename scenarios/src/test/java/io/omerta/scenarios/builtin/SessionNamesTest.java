package io.omerta.scenarios.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionNamesTest {
    @Test
    void sessionsThatBeginAlikeAreKeptApart() {
        SessionNames names = new SessionNames();

        List<String> given = Stream.of("5e55aaaa11", "5e55aaaa12", "5e55aaaa13", "5e55aaab11", "5e55aaaa12")
                .map(start -> names.of(Hash.ofHex(start + "0".repeat(54))))
                .toList();

        assertEquals(List.of("5e55aaaa", "5e55aaaa1", "5e55aaaa13", "5e55aaab", "5e55aaaa1"), given);
    }
}
