package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FrameTest {
    private static final byte[] PAYLOAD = {0, -1};

    private static Map<String, byte[]> vectors() throws IOException {
        Map<String, byte[]> vectors = new TreeMap<>();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(FrameTest.class.getResourceAsStream("frames.txt")), StandardCharsets.UTF_8))) {
            lines.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
                String[] parts = line.split(" ", -1);
                vectors.put(parts[0], HexFormat.of().parseHex(parts[1]));
            });
        }
        return vectors;
    }

    @Test
    void framesAreAsDocumented() throws IOException {
        Map<String, byte[]> vectors = vectors();
        assertEquals(Frame.Kind.values().length, vectors.size());
        for (Frame.Kind kind : Frame.Kind.values()) {
            byte[] vector = vectors.get(kind.name());
            assertArrayEquals(vector, kind.frame(PAYLOAD), kind.name());
            Frame frame = Frame.parse(vector);
            assertNotNull(frame);
            assertEquals(kind, frame.kind());
            assertArrayEquals(PAYLOAD, frame.payload());
        }
    }

    @Test
    void whatIsNoFrameIsNotRead() {
        assertNull(Frame.parse(new byte[0]));
        for (int tag = Byte.MIN_VALUE; tag <= Byte.MAX_VALUE; tag++) {
            Frame frame = Frame.parse(new byte[] {(byte) tag});
            assertEquals(List.of(1, 7).contains(tag), frame != null, "tag " + tag);
        }
    }

    @Test
    void frameBeyondTheBoundOfItsKindIsNotRead() {
        byte[] longest = Frame.Kind.SESSION.frame(new byte[512 << 10]);
        byte[] longer = Frame.Kind.SESSION.frame(new byte[(512 << 10) + 1]);
        assertNotNull(Frame.parse(longest));
        assertNull(Frame.parse(longer));
    }
}
