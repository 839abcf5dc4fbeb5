package io.omerta.sim.economics.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final int MEMBERS = 100;

    private final Links links = new Links();
    private final Random random = new Random(1);

    private BitSet some() {
        BitSet some = new BitSet();
        random.ints(random.nextInt(MEMBERS), 0, MEMBERS).forEach(some::set);
        return some;
    }

    @Test
    void linksAgreeWithAMatrixAsMembersComeAndGo() {
        boolean[][] matrix = new boolean[MEMBERS][MEMBERS];
        for (int step = 0; step < 1_000; step++) {
            int one = random.nextInt(MEMBERS);
            int other = random.nextInt(MEMBERS);
            if (one == other || step % 10 == 0) {
                links.remove(one);
                for (int each = 0; each < MEMBERS; each++) {
                    matrix[one][each] = matrix[each][one] = false;
                }
            } else {
                links.add(one, other);
                matrix[one][other] = matrix[other][one] = true;
            }
            BitSet senders = some();
            BitSet receivers = some();
            BitSet expected = new BitSet();
            receivers.stream()
                    .filter(receiver -> senders.stream().anyMatch(sender -> matrix[receiver][sender]))
                    .forEach(expected::set);

            assertEquals(expected, links.across(senders, receivers), "step " + step);
        }
    }

    @Test
    void aNewcomerAsksItsOwnNeighboursUntilOneKnows() {
        int newcomer = 10_000;
        for (int member = 1; member <= newcomer; member++) {
            links.add(member, member - 1);
        }
        links.add(newcomer, 7);
        links.add(newcomer, 8);
        int[] asked = {0};
        BitSet knowing = new BitSet() {
            @Override
            public boolean get(int member) {
                asked[0]++;
                return super.get(member);
            }
        };
        knowing.set(0, newcomer - 1);
        BitSet lacking = new BitSet();
        lacking.set(newcomer);

        assertEquals(lacking, links.across(knowing, lacking));
        assertEquals(2, asked[0]);
    }
}
