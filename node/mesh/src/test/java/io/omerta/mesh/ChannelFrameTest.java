package io.omerta.mesh;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChannelFrameTest {
    @Test
    void aDamagedFrameIsRefusedOrEncodesToTheSameBytes() {
        Random random = new Random(1);
        byte[] valid = new ChannelFrame(true, "a/b", new byte[] {7, 8}).encode();
        assertArrayEquals(new byte[] {1, 3, 'a', '/', 'b', 7, 8}, valid);
        int accepted = 0;
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = Arrays.copyOf(valid, 1 + random.nextInt(10));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            ChannelFrame frame = ChannelFrame.decode(bytes);
            if (frame != null) {
                assertArrayEquals(bytes, frame.encode());
                accepted++;
            }
        }
        assertTrue(accepted > 1_000, "accepted " + accepted);
    }
}
