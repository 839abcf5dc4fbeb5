package io.omerta.node.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private static final int COUNT_MAX = 64;
    private static final int BYTES_MAX = 8_000;
    private static final int SENDERS = 8;

    private record Sent(int sender, int number, int bytes) {}

    /** Sender 0 and the owner, -1, keep within their parts; the others send what they like. */
    @Test
    void whoKeepsWithinItsPartLosesNothingAndTheBoundsAndTheOrderHold() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            FairQueue<Integer, Sent> queue = new FairQueue<>(COUNT_MAX, BYTES_MAX);
            List<Sent> modest = new ArrayList<>();
            int lost = 0;
            for (int number = 0; number < 500; number++) {
                int sender = random.nextInt(SENDERS + 1) - 1;
                Sent sent = new Sent(sender, number, random.nextInt(sender <= 0 ? 125 : 1 + 20 * seed));
                if (sender > 0) {
                    FairQueue.Offered offered = queue.offer(sender, sent, sent.bytes());
                    lost += offered.displaced() + (offered.isTaken() ? 0 : 1);
                } else if (modest.size() < COUNT_MAX / SENDERS && number > seed) {
                    modest.add(sent);
                    assertTrue(
                            sender < 0
                                    ? queue.offerOwn(sent, sent.bytes())
                                    : queue.offer(sender, sent, sent.bytes()).isTaken());
                }
            }

            List<Sent> all = new ArrayList<>();
            for (Sent next = queue.poll(); next != null; next = queue.poll()) {
                assertTrue(all.isEmpty() || all.get(all.size() - 1).number() < next.number());
                all.add(next);
            }
            List<Sent> ofOthers =
                    all.stream().filter(sent -> sent.sender() >= 0).toList();
            assertEquals(modest, all.stream().filter(sent -> sent.sender() <= 0).toList(), "seed " + seed);
            assertTrue(ofOthers.size() <= COUNT_MAX && lost > 0);
            assertTrue(ofOthers.stream().mapToInt(Sent::bytes).sum() <= BYTES_MAX);
        }
    }
}
