package io.omerta.node.container;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageLimitsTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void filesThatWouldFillTheHeapAreRefusedWhileReading(boolean asLongLinks) throws IOException {
        String rest = asLongLinks ? ">" + "x".repeat(99) : "/d=";
        byte[] layer =
                TestImage.tar(IntStream.range(0, 2_000).mapToObj(i -> i + rest).toArray(String[]::new));
        try (FlatImage roomy = new FlatImage(8 << 20);
                FlatImage tight = new FlatImage(1 << 20)) {
            roomy.apply(new ByteArrayInputStream(layer));
            TestImage.assertRefused("fill the Java heap of 1 MiB; raise that with OMERTA_JAVA_OPTS=-Xmx1g", () -> {
                tight.apply(new ByteArrayInputStream(layer));
                return null;
            });
        }
    }
}
