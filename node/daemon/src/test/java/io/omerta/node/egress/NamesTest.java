package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class NamesTest {
    private static void send(DatagramSocket server, DatagramPacket asked, ByteBuffer answer) throws IOException {
        server.send(new DatagramPacket(answer.array(), answer.limit(), asked.getSocketAddress()));
    }

    /** Asks a server that answers with another number, then for another name, and only then rightly. */
    private static List<Integer> lookUp(int code) throws Exception {
        ExecutorService asking = Executors.newSingleThreadExecutor();
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            var found = asking.submit(() -> Names.askedOf((InetSocketAddress) server.getLocalSocketAddress())
                    .lookUp("a.test"));
            DatagramPacket asked = new DatagramPacket(new byte[512], 512);
            server.receive(asked);
            DnsMessage question = Objects.requireNonNull(DnsMessage.read(ByteBuffer.wrap(asked.getData())));
            send(server, asked, question.answer(DnsMessage.OK, List.of(1)).putShort(0, (short) (question.id() + 1)));
            send(server, asked, question.answer(DnsMessage.OK, List.of(2)).put(13, (byte) 'b'));
            send(server, asked, question.answer(code, List.of(3)));
            return found.get();
        } finally {
            asking.shutdownNow();
        }
    }

    @Test
    void onlyTheAnswerToTheQuestionCounts() throws Exception {
        assertEquals(List.of(3), lookUp(DnsMessage.OK));
    }

    @Test
    void aServerThatFailsDoesNotSayThatThereIsNoSuchName() {
        assertInstanceOf(
                IOException.class,
                assertThrows(ExecutionException.class, () -> lookUp(DnsMessage.FAILED))
                        .getCause());
    }

    /** Of 1,000 random steps about 8 repeat another, and 100 less than once in 10^60 runs. */
    @Test
    void numbersOfQuestionsFollowNoStride() {
        Set<Short> steps = new HashSet<>();
        for (int i = 0; i < 1_000; i++) {
            steps.add((short) (ByteBuffer.wrap(DnsMessage.question("a.test", DnsMessage.ADDRESS))
                            .getShort()
                    - ByteBuffer.wrap(DnsMessage.question("a.test", DnsMessage.ADDRESS))
                            .getShort()));
        }
        assertTrue(steps.size() > 900, steps.size() + " different steps");
    }
}
