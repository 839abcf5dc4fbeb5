package io.omerta.protocol.risk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.risk.ComplaintList.Complaint;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ComplaintMessageTest {
    private final Club club = new Club();
    private final Random random = new Random(Long.getLong("omerta.seed", 104));

    private List<ComplaintMessage.Head> heads(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new ComplaintMessage.Head(club.id(i % 20), random.nextLong(ComplaintList.NUMBER_MAX)))
                .toList();
    }

    private ComplaintList list(int accuser, int count) {
        return club.keys(accuser, 0)
                .sign(
                        random.nextLong(ComplaintList.NUMBER_MAX),
                        IntStream.range(0, count)
                                .mapToObj(
                                        i -> new Complaint(club.id(20 + i), random.nextLong(ComplaintList.NUMBER_MAX)))
                                .toList());
    }

    private ComplaintMessage message(int held, int lists, int complaints) {
        return new ComplaintMessage(
                random.nextLong(Long.MAX_VALUE),
                heads(held),
                heads(lists),
                IntStream.range(0, lists).mapToObj(i -> list(i, complaints)).toList());
    }

    @Test
    void theLargestRequestAndAnswerAreRead() {
        for (ComplaintMessage message : List.of(message(256, 0, 0), message(0, 16, 16))) {
            assertEquals(
                    new Parsed.Read<>(message), ComplaintMessage.CODEC.parse(ComplaintMessage.CODEC.encode(message)));
        }
    }

    @Test
    void damagedBytesAreRefusedOrCanonicalAndNeverYieldAnotherValidList() {
        int read = 0;
        for (int i = 0; i < 3_000; i++) {
            ComplaintMessage message = message(random.nextInt(3), random.nextInt(3), random.nextInt(4));
            byte[] bytes = ComplaintMessage.CODEC.encode(message);
            assertEquals(new Parsed.Read<>(message), ComplaintMessage.CODEC.parse(bytes));
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
            byte[] damaged = i % 4 == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 8)) : bytes;

            if (ComplaintMessage.CODEC.parse(damaged) instanceof Parsed.Read<ComplaintMessage> other) {
                read++;
                assertArrayEquals(damaged, ComplaintMessage.CODEC.encode(other.record()));
                other.record()
                        .lists()
                        .forEach(list -> assertEquals(
                                message.lists().contains(list), club.keys(0, 0).verify(list)));
            }
        }
        assertTrue(read > 300 && read < 2_700, "read: " + read);
    }

    @Test
    void boundsAndRepeatedProvidersAreRefused() {
        Complaint one = new Complaint(club.id(1), 0);

        assertThrows(IllegalArgumentException.class, () -> list(0, 17));
        assertThrows(IllegalArgumentException.class, () -> message(257, 0, 0));
        assertThrows(IllegalArgumentException.class, () -> message(0, 17, 0));
        assertThrows(IllegalArgumentException.class, () -> club.keys(0, 0).sign(1, List.of(one, one)));
        assertThrows(IllegalArgumentException.class, () -> club.keys(1, 0).sign(1, List.of(one)));
        assertThrows(IllegalArgumentException.class, () -> new Complaint(club.id(1), Long.MAX_VALUE));
    }
}
