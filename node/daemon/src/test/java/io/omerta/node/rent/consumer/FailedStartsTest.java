package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.machine.Image;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedStartsTest {
    private static Image image(long bytes) {
        return new Image(List.of(new Image.Part(Image.Role.CLOUD, Hash.of(new byte[Hash.BYTES]), bytes)));
    }

    @Test
    void aProviderIsBlamedOnlyOnceTheSameImageHasBooted() {
        FailedStarts starts = new FailedStarts();
        PeerId lab = PeerId.of(new byte[32]);

        assertEquals(List.of(), starts.failed(image(1), lab));
        assertEquals(List.of(), starts.booted(image(2)));
        assertEquals(List.of(lab), starts.booted(image(1)));
        assertEquals(List.of(), starts.booted(image(1)));
        assertEquals(List.of(lab), starts.failed(image(1), lab));
    }
}
