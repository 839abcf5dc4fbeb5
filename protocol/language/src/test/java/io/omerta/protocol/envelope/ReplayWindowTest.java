package io.omerta.protocol.envelope;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Which sequence numbers count as seen. */
class ReplayWindowTest {
    private static PeerId peer(int number) {
        return PeerId.of(ByteBuffer.allocate(PeerId.BYTES).putInt(number).array());
    }

    private static ReplayWindow with(ReplayWindow window, int peer, int message, long sequence) {
        assertNull(window.refusal(peer(peer), message, sequence));
        window.add(peer(peer), message, sequence);
        return window;
    }

    private static boolean covers(ReplayWindow window, PeerId peer, int message, long sequence) {
        return window.refusal(peer, message, sequence) == Refusal.REPLAYED;
    }

    @Test
    void whatWasSeenIsCoveredAndNothingNewer() {
        SplittableRandom random = new SplittableRandom(31);
        TreeSet<Long> seen = new TreeSet<>();
        ReplayWindow window = new ReplayWindow();
        long highest = 0;
        for (int i = 0; i < 2000; i++) {
            long sequence = Math.max(0, highest + random.nextInt(-70, 8));
            boolean expected = seen.contains(sequence) || (!seen.isEmpty() && sequence <= highest - 64);
            assertEquals(expected, covers(window, peer(1), 0, sequence), () -> "sequence " + sequence);
            if (!expected) {
                window = with(window, 1, 0, sequence);
                seen.add(sequence);
                highest = Math.max(highest, sequence);
            }
        }
    }

    @Test
    void aJumpForgetsNothingItCannotTell() {
        ReplayWindow window = with(with(new ReplayWindow(), 1, 0, 5), 1, 0, Long.MAX_VALUE);
        assertTrue(covers(window, peer(1), 0, 5));
        assertTrue(covers(window, peer(1), 0, Long.MAX_VALUE));
        assertFalse(covers(window, peer(1), 0, Long.MAX_VALUE - 1));
    }

    @Test
    void sendersAndTypesAreApart() {
        ReplayWindow window = with(new ReplayWindow(), 1, 0, 5);
        assertFalse(covers(window, peer(2), 0, 5));
        assertFalse(covers(window, peer(1), 1, 5));
    }

    @Test
    void askingLeavesAWindowAsItIs() {
        ReplayWindow before = with(new ReplayWindow(), 1, 0, 5);
        assertNull(before.refusal(peer(1), 0, 6));
        assertFalse(covers(before, peer(1), 0, 6));
    }

    @Test
    void aFullWindowTakesNoNewSenderButThoseItKnows() {
        ReplayWindow window = new ReplayWindow();
        for (int i = 0; i < ReplayWindow.ENTRIES_MAX; i++) {
            window = with(window, i * 7919 % ReplayWindow.ENTRIES_MAX, 0, 5);
        }
        assertEquals(Refusal.TOO_MANY_SENDERS, window.refusal(peer(-1), 0, 5));
        for (int i = 0; i < ReplayWindow.ENTRIES_MAX; i++) {
            assertTrue(covers(window, peer(i), 0, 5));
        }
        assertTrue(covers(with(window, 3, 0, 6), peer(3), 0, 6));
    }

    @Test
    void manySendersAndTypesAreEachRememberedFromTheirFirstNumberOn() {
        SplittableRandom random = new SplittableRandom(32);
        for (int round = 0; round < 60; round++) {
            Map<List<Integer>, TreeSet<Long>> all = new LinkedHashMap<>();
            ReplayWindow window = new ReplayWindow();
            int reach = 2 + random.nextInt(50);
            for (int i = 0; i < 1500; i++) {
                int peer = random.nextInt(10);
                int message = random.nextInt(4);
                TreeSet<Long> seen = all.computeIfAbsent(List.of(peer, message), any -> new TreeSet<>());
                long highest = seen.isEmpty() ? 0 : seen.last();
                long sequence = Math.max(0, highest + random.nextInt(-2 * reach, reach));
                boolean isOld = !seen.add(sequence) || sequence <= highest - 64;

                assertEquals(isOld ? Refusal.REPLAYED : null, window.add(peer(peer), message, sequence));
            }
        }
    }

    @Test
    void aPairThatIsForgottenAtOnceLeavesTheWindowAsItWas() {
        SplittableRandom random = new SplittableRandom(5);
        ReplayWindow window = new ReplayWindow();
        ReplayWindow without = new ReplayWindow();
        for (int i = 0; i < 20_000; i++) {
            PeerId sender = peer(random.nextInt(150));
            int message = random.nextInt(3);
            long sequence = random.nextInt(100);
            int size = window.size();
            Refusal refusal = window.add(sender, message, sequence);
            assertEquals(without.refusal(sender, message, sequence), refusal);
            if (window.size() > size && random.nextInt(10) > 0) {
                window.shrinkTo(size);
            } else {
                without.add(sender, message, sequence);
            }
            assertEquals(without.size(), window.size());
        }
    }

    @Test
    void theFirstNumbersOfLateSendersAndHighTypesAreRememberedInAnyOrder() {
        SplittableRandom random = new SplittableRandom(33);
        int[] messages = {0, 1, 63, 64, 65, 128, 1 << 20};
        TreeSet<String> seen = new TreeSet<>();
        ReplayWindow window = new ReplayWindow();
        for (int i = 0; i < 20_000; i++) {
            int peer = random.nextInt(34);
            int message = messages[random.nextInt(messages.length)];
            int sequence = random.nextInt(2 + i / 500);
            String name = peer + " " + message + " " + sequence;
            assertEquals(seen.add(name) ? null : Refusal.REPLAYED, window.add(peer(peer), message, sequence), name);
        }
    }
}
