package io.omerta.protocol.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DeferredValuesTest {
    private static final StructShape PAIR = StructShape.of("Pair", "first", "second");

    private int made;

    private ByteString deferred(int announced, byte[] bytes) {
        return ByteString.deferred(new ByteString.Source(announced) {
            @Override
            protected ByteString make() {
                made++;
                return ByteString.of(bytes);
            }
        });
    }

    private Signature deferred(Signature signature) {
        return new Signature.Deferred() {
            @Override
            protected Signature make() {
                made++;
                return signature;
            }
        };
    }

    @Test
    void theyAreMadeOnceAndOnlyForWhoReadsTheirBytes() {
        byte[] bytes = new byte[ByteString.LONG_BYTES];
        new SplittableRandom(3).nextBytes(bytes);
        Signature signature = Signature.ofWords(1, 2, 3, 4, 5, 6, 7, 8);
        Struct plain = Struct.of(PAIR, ByteString.of(bytes), ValueList.of(signature));
        Struct late = Struct.of(PAIR, deferred(bytes.length, bytes), ValueList.of(deferred(signature)));

        assertEquals(plain.encodedBytes(), late.encodedBytes());
        assertEquals(Sketch.of(plain), Sketch.of(late));
        assertEquals(0, made);

        assertEquals(
                new StructuralHash().add(plain).high(),
                new StructuralHash().add(late).high());
        assertArrayEquals(CanonicalEncoder.encode(plain), CanonicalEncoder.encode(late));
        assertEquals(plain, late);
        assertEquals(plain.hashCode(), late.hashCode());
        assertEquals(2, made);
    }

    @Test
    void aSourceThatMakesAnotherLengthThanItAnnouncedIsADefect() {
        ByteString wrong = deferred(2000, new byte[2001]);

        assertThrows(IllegalStateException.class, wrong::toByteArray);
    }

    @Test
    void aSketchTellsOfEveryFieldAndOfItsPlace() {
        List<Value> fields = List.of(
                new Value.Int(5),
                new Value.Timestamp(6),
                new Text("a"),
                Value.Bool.TRUE,
                Hash.ofWords(1, 2, 3, 4),
                Hash.ofWords(1, 2, 3, 5),
                ByteString.of(new byte[] {1}),
                ByteString.of(new byte[] {2}),
                ByteString.of(new byte[2000]),
                ByteString.of(new byte[2001]),
                ValueList.of(new Value.Int(5)),
                ValueMap.of(Map.of(new Text("a"), new Value.Int(5))),
                ValueMap.of(Map.of(new Text("a"), new Value.Int(6))));

        long sketches = fields.stream()
                .flatMap(first -> fields.stream().map(second -> Sketch.of(Struct.of(PAIR, first, second))))
                .distinct()
                .count();

        assertEquals((long) fields.size() * fields.size(), sketches);
    }
}
