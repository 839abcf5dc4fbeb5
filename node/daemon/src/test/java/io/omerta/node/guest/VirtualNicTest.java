package io.omerta.node.guest;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.stream.UnreliableLink;
import io.omerta.node.stream.UnreliableLink.Ears;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VirtualNicTest {
    private static final int WEB = 0x5db8d822;

    private final Random random = new Random(1);
    private final Frames frames = new Frames();
    private final VirtualNic card = new VirtualNic(Addresses.MACHINE, frames, random::nextInt);
    private final Deque<ByteBuffer> wire = new ArrayDeque<>();
    private final SmallGuest guest = new SmallGuest(Addresses.MACHINE, wire::add);
    private final Ears consumer = new Ears();
    private final UnreliableLink link = new UnreliableLink(1, 0, 20, new Provider(), consumer);

    /** What the provider's node does with its side of the tunnel. */
    private final class Provider extends Ears {
        @Override
        public void asked(Stream stream) {
            card.call(stream, link.now());
        }

        @Override
        public void opened(Stream stream) {
            card.opened(stream, link.now());
        }

        @Override
        public void reset(Stream stream, Reason reason) {
            card.reset(stream);
        }

        @Override
        public void datagram(int machinePort, int address, int port, ByteBuffer content) {
            card.datagram(machinePort, address, port, content);
        }
    }

    VirtualNicTest() {
        card.connect(link.provider());
    }

    private void run(long millis, Runnable each) {
        link.run(millis, () -> {
            each.run();
            guest.flush();
            while (!wire.isEmpty()) {
                card.receive(wire.poll(), link.now());
            }
            card.flush(link.now());
            if (card.wakeAt() <= link.now()) {
                card.tick(link.now());
            }
            if (!frames.isEmpty()) {
                guest.receive(frames.take());
            }
        });
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Copies between a stream and two arrays, as the consumer's sockets would. */
    private static void serve(Stream stream, byte[] content, int[] written, ByteBuffer taken) {
        int length = Math.min(stream.room(), content.length - written[0]);
        if (length > 0) {
            stream.write(ByteBuffer.wrap(content, written[0], length));
            written[0] += length;
        }
        if (written[0] == content.length) {
            stream.end();
        }
        int readable = Math.min(stream.readable(), 100_000);
        stream.copy(0, readable, taken);
        stream.consume(readable);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 9_000, 3_000_000})
    void whatTheMachineAndItsCounterpartSayArrivesWhole(int bytes) {
        byte[] question = randomBytes(bytes);
        byte[] answer = randomBytes(2 * bytes);
        SmallGuest.Socket socket = guest.connect(WEB, 443);
        run(100, () -> {});
        assertFalse(socket.open, "nobody is there before the consumer has said so");
        Stream stream = consumer.asked.get(0);
        assertEquals(new Target(WEB, 443), stream.target());
        stream.accept();
        socket.send(question);
        ByteBuffer taken = ByteBuffer.allocate(bytes);
        int[] written = {0};
        run(20_000, () -> serve(stream, answer, written, taken));
        assertArrayEquals(question, taken.array());
        assertArrayEquals(answer, socket.received());
        assertTrue(socket.ended);
        assertEquals(0, card.size(), "connections left");
        assertEquals(0, link.provider().size(), "streams left");
    }

    @Test
    void aMachineThatAsksByDhcpGetsItsAddressAndTheDomainOfItsNeighbours() {
        ByteBuffer discover = ByteBuffer.allocate(244).put((byte) 1);
        discover.position(236).putInt(0x63825363).put(new byte[] {53, 1, 1, -1});

        guest.datagram(68, -1, 67, discover.array());
        run(10, () -> {});

        byte[] offer = guest.datagrams.get(0);
        assertEquals(Addresses.MACHINE, ByteBuffer.wrap(offer).getInt(16));
        assertTrue(new String(offer, StandardCharsets.ISO_8859_1).contains("\017\005swarm"));
    }

    @ParameterizedTest
    @CsvSource({"0, false, 5", "0, true, 5", "1, false, 6", "1, true, 6"})
    void aDhcpRequestIsRefusedOnlyForAnotherAddress(int offset, boolean renewing, int type) {
        ByteBuffer request = ByteBuffer.allocate(256).put((byte) 1);
        request.position(236).putInt(0x63825363).put(new byte[] {80, 0, 53, 1, 3});
        if (renewing) {
            request.putInt(12, Addresses.MACHINE + offset);
        } else {
            request.put(new byte[] {50, 4}).putInt(Addresses.MACHINE + offset);
        }

        guest.datagram(68, -1, 67, request.put((byte) -1).array());
        run(10, () -> {});

        ByteBuffer answer = ByteBuffer.wrap(guest.datagrams.get(0));
        assertEquals(type, answer.get(242));
        assertEquals(offset == 0 ? Addresses.MACHINE : 0, answer.getInt(16));
    }

    @Test
    void connectionsBeyondTheUnansweredOnesWaitAndAreNotRefused() {
        List<SmallGuest.Socket> sockets = new ArrayList<>();
        for (int i = 0; i < 130; i++) {
            sockets.add(guest.connect(Addresses.CONSUMER, 80));
        }
        run(50, () -> {});
        assertEquals(128, consumer.asked.size());
        assertTrue(sockets.stream().noneMatch(socket -> socket.refused));
        consumer.asked.get(0).accept();
        run(50, () -> {});
        guest.connect(Addresses.CONSUMER, 80);
        run(50, () -> {});
        assertEquals(129, consumer.asked.size());
    }

    /** Opens connections, which the consumer accepts; those that are refused are left out. */
    private List<SmallGuest.Socket> connect(int count) {
        List<SmallGuest.Socket> sockets = new ArrayList<>();
        while (sockets.size() < count) {
            sockets.add(guest.connect(WEB, 80));
            if (sockets.size() % 100 == 0 || sockets.size() == count) {
                run(100, () -> consumer.asked.forEach(Stream::accept));
            }
        }
        sockets.removeIf(socket -> socket.refused);
        return sockets;
    }

    @Test
    void aMachineThatHasAllItsConnectionsStillLetsItsConsumerIn() {
        assertEquals(1_000, connect(1_100).size());
        guest.listening.add(22);

        Stream shell = link.consumer().open(new Target(0, 22), link.now());
        run(100, () -> {});

        assertTrue(shell.isOpen());
    }

    @Test
    void connectionsThatTheMachineHasClosedAndForgottenMakeRoom() {
        List<SmallGuest.Socket> sockets = connect(1_000);
        sockets.forEach(socket -> socket.send(new byte[1]));
        run(200, () -> {});
        sockets.subList(1, sockets.size()).forEach(guest::forget);

        run(2_500, () -> {});

        assertEquals(1, card.size(), "the one at which the machine still waits for an answer");
        assertEquals(300, connect(300).size());
    }

    @Test
    void aSlowReaderKeepsWhatTheMachineHasForgottenWhileThereIsRoom() {
        SmallGuest.Socket socket = connect(1).get(0);
        socket.send(new byte[1_000]);
        run(200, () -> {});
        guest.forget(socket);

        run(5_000, () -> {});

        assertTrue(consumer.asked.get(0).isOpen());
    }

    @Test
    void whatIsForbiddenIsRefusedAtOnce() {
        SmallGuest.Socket socket = guest.connect(0x7f000001, 80);
        run(50, () -> {});
        consumer.asked.get(0).reset(Reason.FORBIDDEN);
        run(50, () -> {});
        assertTrue(socket.refused);
        assertEquals(0, card.size());
    }

    @Test
    void theConsumerReachesAPortOfTheMachineAsSoonAsSomebodyListens() {
        Stream refused = link.consumer().open(new Target(0, 22), link.now());
        run(100, () -> {});
        assertEquals(Reason.REFUSED, consumer.resets.get(refused));
        guest.listening.add(22);
        Stream stream = link.consumer().open(new Target(0, 22), link.now());
        run(100, () -> {});
        assertTrue(stream.isOpen());
        byte[] greeting = "SSH-2.0-test\r\n".getBytes(StandardCharsets.US_ASCII);
        guest.called.get(0).send(greeting);
        ByteBuffer taken = ByteBuffer.allocate(greeting.length);
        run(200, () -> serve(stream, new byte[0], new int[1], taken));
        assertArrayEquals(greeting, taken.array());
    }

    @Test
    void aMachineThatSleptIsSentEverythingAgain() {
        SmallGuest.Socket socket = guest.connect(WEB, 80);
        run(100, () -> {});
        Stream stream = consumer.asked.get(0);
        stream.accept();
        run(100, () -> {});
        guest.silent = true;
        byte[] content = randomBytes(500_000);
        int[] written = {0};
        ByteBuffer nothing = ByteBuffer.allocate(0);
        run(5_000, () -> serve(stream, content, written, nothing));
        assertEquals(0, socket.received().length);
        guest.silent = false;
        run(5_000, () -> serve(stream, content, written, nothing));
        assertArrayEquals(content, socket.received());
    }

    @Test
    void onlyAMachineThatAnswersCountsAsAlive() {
        run(3_000, () -> {});
        assertTrue(link.now() - card.answeredAt() < 2_100 * UnreliableLink.MILLI);
        guest.silent = true;
        long since = card.answeredAt();
        run(10_000, () -> {});
        assertEquals(since, card.answeredAt(), 2_000 * UnreliableLink.MILLI);
    }

    @Test
    void datagramsGoToTheConsumerAndBack() {
        guest.datagram(5_353, Addresses.NAMES, 53, new byte[] {1, 2, 3});
        run(100, () -> {});
        assertArrayEquals(new byte[] {1, 2, 3}, consumer.datagrams.get(0));
        link.consumer().sendDatagram(5_353, Addresses.NAMES, 53, ByteBuffer.wrap(new byte[] {4}), link.now());
        run(100, () -> {});
        assertArrayEquals(new byte[] {4}, guest.datagrams.get(0));
    }

    @Test
    void theMachineIsToldItsAddress() {
        byte[] question = new byte[244];
        question[0] = 1;
        ByteBuffer.wrap(question).putInt(4, 99).putInt(236, 0x63825363).put(240, new byte[] {53, 1, 1, -1});
        ByteBuffer content = ByteBuffer.allocate(252)
                .putShort((short) 68)
                .putShort((short) 67)
                .putShort((short) 252)
                .putShort((short) 0)
                .put(question)
                .flip();
        guest.packet(17, 0, -1, content);
        run(10, () -> {});
        ByteBuffer answer = ByteBuffer.wrap(guest.datagrams.get(0));
        assertEquals(99, answer.getInt(4));
        assertEquals(Addresses.MACHINE, answer.getInt(16));
    }

    @Test
    void brokenFramesAreDroppedAndCountedAndNothingElseChanges() {
        SmallGuest.Socket socket = guest.connect(WEB, 80);
        run(100, () -> {});
        Stream stream = consumer.asked.get(0);
        stream.accept();
        for (int i = 0; i < 300_000; i++) {
            byte[] frame = randomBytes(random.nextInt(90));
            ByteBuffer buffer = ByteBuffer.wrap(frame);
            if (frame.length > 40) {
                buffer.putShort(12, (short) (i % 3 == 0 ? 0x0806 : 0x0800)).put(14, (byte) (0x45 + i % 2));
                buffer.putShort(16, (short) (frame.length - 14 - i % 5 / 4))
                        .putShort(20, (short) (i % 13 == 0 ? 0x2000 : 0));
                buffer.put(23, (byte) (i % 7 < 3 ? 6 : i % 7 < 6 ? 17 : 1))
                        .putInt(26, i % 11 == 0 ? i : Addresses.MACHINE);
            }
            card.receive(buffer, link.now());
            if (i % 1_000 == 0) {
                frames.take();
            }
        }
        frames.take();
        assertEquals(EnumSet.allOf(FrameFault.class), card.faults().keySet());
        byte[] content = randomBytes(100_000);
        socket.send(content);
        ByteBuffer taken = ByteBuffer.allocate(content.length);
        run(10_000, () -> serve(stream, new byte[0], new int[1], taken));
        assertArrayEquals(content, taken.array());
    }

    @Test
    void aMachineThatOnlyWritesIsNotAnsweredWithoutEnd() {
        for (int i = 0; i < 500; i++) {
            guest.packet(
                    1,
                    Addresses.MACHINE,
                    Addresses.ROUTER,
                    ByteBuffer.allocate(60_000).put(0, (byte) 8));
            card.receive(wire.remove(), link.now());
        }
        for (int i = 0; i < 50; i++) {
            for (int calls = 0; calls < 1_000; calls++) {
                link.consumer().open(new Target(0, 22), link.now()).reset(Reason.ABORTED);
            }
            link.run(50, () -> {});
        }

        int waiting = frames.take().remaining();
        assertTrue(waiting > 1 << 20 && waiting < 3 << 20, waiting + " bytes");
    }
}
