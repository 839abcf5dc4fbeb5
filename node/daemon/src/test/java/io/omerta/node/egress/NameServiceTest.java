package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.guest.Addresses;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a machine is told about names, by datagram and through a connection. */
@Timeout(120)
class NameServiceTest {
    private static final int TEXT = 16;

    private final SmallNameServer server = SmallNameServer.start();
    private final TunnelEnds ends = new TunnelEnds(
            List.of("*.test"),
            new ConsumerNetwork(
                    NoNetwork.unusedFolder(),
                    Names.askedOf(server.address()),
                    NoNetwork.NO_LOCAL_NAMES,
                    () -> to -> true,
                    line -> {}),
            new Sockets(0));

    NameServiceTest() throws Exception {}

    @AfterEach
    void close() throws Exception {
        ends.close();
        server.close();
    }

    private byte[] ask(String name, int type) throws Exception {
        byte[] question = DnsMessage.question(name, type);
        ends.send(4_000, Addresses.NAMES, NameService.PORT, question);
        ByteBuffer content = ends.nextDatagram().content();
        byte[] answer = new byte[content.remaining()];
        content.get(answer);
        assertTrue(DnsMessage.answers(question, answer));
        assertEquals(
                ByteBuffer.wrap(question).position(12),
                ByteBuffer.wrap(answer, 12, question.length - 12),
                "letter case");
        return answer;
    }

    @ParameterizedTest
    @ValueSource(ints = {DnsMessage.ADDRESS, 15, TEXT, 33})
    void recordsOfMailTextAndServicesArriveAsAddressesDo(int type) throws Exception {
        byte[] answer = ask("Some.Test", type);

        assertEquals(1, ByteBuffer.wrap(answer).getShort(6));
        byte[] data = SmallNameServer.data(type);
        assertEquals(ByteBuffer.wrap(data), ByteBuffer.wrap(answer, answer.length - data.length, data.length));
        assertEquals(List.of(type), server.askedTypes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "consumer.swarm"})
    void theConsumerIsFoundWithTheDomainThatMachinesAreToldToo(String name) throws Exception {
        byte[] answer = ask(name, DnsMessage.ADDRESS);

        assertEquals(Addresses.CONSUMER, ByteBuffer.wrap(answer).getInt(answer.length - 4));
    }

    @ParameterizedTest
    @CsvSource({
        "none.test, 16, 3, true",
        "none.test, 1, 3, true",
        "empty.test, 1, 0, true",
        "failing.test, 16, 2, true",
        "some.example, 16, 5, false",
        "some.test.swarm, 1, 3, false",
        "some.test, 12, 0, false",
        "some.test, 28, 0, false",
        "some.test, 252, 0, false"
    })
    void anAnswerWithoutRecordsSaysWhy(String name, int type, int code, boolean isPassedOn) throws Exception {
        byte[] answer = ask(name, type);

        assertEquals(code, answer[3] & 15);
        assertEquals(0, ByteBuffer.wrap(answer).getShort(6));
        assertEquals(isPassedOn, !server.askedTypes.isEmpty());
    }

    private Stream say(ByteBuffer bytes, int piece) throws Exception {
        Stream stream = ends.connect(Addresses.NAMES, NameService.PORT);
        for (int at = 0; at < bytes.limit(); at += piece) {
            ByteBuffer part = bytes.slice(at, Math.min(piece, bytes.limit() - at));
            ends.inMachine(() -> {
                if (stream.isOpen()) {
                    stream.write(part);
                }
                return true;
            });
        }
        ends.inMachine(() -> {
            stream.end();
            return true;
        });
        return stream;
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 10_000})
    void whatIsTooLongForADatagramComesThroughAConnection(int piece) throws Exception {
        assertTrue(DnsMessage.isCutOff(ask("long.test", TEXT)));
        // More answers than a stream takes at first, among them some that are given at once.
        List<byte[]> questions = IntStream.range(0, 60)
                .mapToObj(i -> DnsMessage.question(i % 2 == 0 ? "long.test" : "consumer", TEXT))
                .toList();
        ByteBuffer all = ByteBuffer.allocate(4_000);
        questions.forEach(question -> all.put(DnsMessage.withLength(ByteBuffer.wrap(question))));

        Stream stream = say(all.flip(), piece);

        ByteBuffer answers = ByteBuffer.allocate(200_000);
        ends.await(() -> {
            int length = stream.readable();
            stream.copy(0, length, answers);
            stream.consume(length);
            return stream.hasWholeContent();
        });
        answers.flip();
        for (int i = 0; i < questions.size(); i++) {
            byte[] answer = new byte[answers.getShort()];
            answers.get(answer);
            assertTrue(DnsMessage.answers(questions.get(i), answer));
            assertEquals(i % 2 == 0, answer.length > SmallNameServer.LONG_BYTES);
        }
        assertFalse(answers.hasRemaining());
    }

    @Test
    void aConnectionThatBringsNoQuestionIsReset() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 60; i++) {
            byte[] bytes = new byte[1 + random.nextInt(300)];
            random.nextBytes(bytes);
            bytes[0] &= (byte) (i % 2 == 0 ? 0 : -1);

            Stream stream = say(ByteBuffer.wrap(bytes), 100);

            ends.await(stream::isOver);
            assertEquals(Reason.ABORTED, ends.inMachine(() -> ends.machine.resets.get(stream)));
        }
    }
}
