package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.MILLI;
import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.MachineCertificate;
import io.omerta.node.mesh.SimulatedNetwork.Captured;
import io.omerta.node.noise.Handshake;
import io.omerta.node.noise.HandshakePattern;
import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What somebody on the network, with or without the network's key, cannot do. */
class AttackTest {
    private static final InetSocketAddress ATTACKER = SimulatedNetwork.address("203.0.113.66", 6666);

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final SimulatedNode a = SimulatedNode.at(network, 1);
    private final SimulatedNode b = SimulatedNode.at(network, 2);

    @BeforeEach
    void capture() {
        network.capture(true);
    }

    private void connect() {
        a.knows(b);
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 10 * SECOND);
        network.runFor(5 * SECOND);
    }

    private long answersTo(InetSocketAddress address) {
        return network.captured().stream()
                .filter(datagram -> datagram.to().equals(address))
                .count();
    }

    /** A hello to {@code b}, made by a member whose identity is of that number. */
    private byte[] hello(int number, InetSocketAddress from) {
        SimulatedNetwork elsewhere = new SimulatedNetwork(number);
        elsewhere.capture(true);
        SimulatedNode member = SimulatedNode.at(elsewhere, number);
        member.core.bootstrap(elsewhere.now(), b.address, b.id()::equals);
        elsewhere.runFor(MILLI);
        return elsewhere.captured().get(0).content();
    }

    @Test
    void replayingEverythingFromElsewhereChangesNothing() {
        connect();
        for (int i = 0; i < 5; i++) {
            a.send(b, new byte[3000]);
            network.runFor(30 * SECOND); // long enough for new keys, hence for a hello to a known peer
        }
        var path = b.core.path(a.id());
        int sessions = b.core.sessions();
        for (Captured datagram : network.captured()) {
            network.inject(ATTACKER, datagram.to(), datagram.content());
            network.inject(datagram.from(), datagram.to(), datagram.content());
        }
        network.runFor(20 * SECOND);
        assertEquals(5, b.received.size());
        assertTrue(b.core.drops(Drop.REPLAYED) > 0);
        assertEquals(path, b.core.path(a.id()));
        assertEquals(List.of(a.id()), b.joined);
        assertEquals(List.of(), b.left);
        assertTrue(b.core.sessions() <= sessions + 1, b.core.sessions() + " sessions");
        assertFalse(
                network.captured().stream()
                        .anyMatch(datagram -> datagram.to().equals(ATTACKER)
                                && datagram.content()[Datagram.TYPE_AT] == Datagram.ANSWER),
                "a replayed hello was computed");
        assertTrue(a.send(b, new byte[1]));
        network.runFor(SECOND);
        assertEquals(6, b.received.size());
    }

    @Test
    void aNodeThatIsToldItsOwnAddressDoesNotMeetItself() {
        a.core.bootstrap(network.now(), a.address, peer -> true);
        network.runFor(5 * SECOND);
        assertEquals(0, answersTo(a.address), "it called an address that it knows to be its own");

        // An address that it does not know may lead back to it too, as that of its router does.
        a.core.bootstrap(network.now(), ATTACKER, peer -> true);
        for (int step = 0, reflected = 0; step < 50; step++) {
            network.runFor(100 * MILLI);
            List<Captured> sent = network.captured().stream()
                    .filter(datagram -> datagram.to().equals(ATTACKER))
                    .toList();
            while (reflected < sent.size()) {
                network.inject(ATTACKER, a.address, sent.get(reflected++).content());
            }
        }
        assertEquals(List.of(), a.joined);
        assertTrue(a.core.drops(Drop.NOT_PROVED) > 0);
    }

    @Test
    void aNodeIsNotDeceivedByItsOwnDatagrams() {
        connect();
        a.send(b, new byte[3000]);
        network.runFor(SECOND);
        for (Captured datagram : network.captured()) {
            network.inject(datagram.to(), datagram.from(), datagram.content());
        }
        network.runFor(20 * SECOND);
        assertEquals(List.of(), a.received);
        assertEquals(List.of(b.id()), a.joined);
        assertEquals(1, b.received.size());
    }

    @Test
    void aDatagramThatIsRacedFromAForgedSourceDoesNotMoveThePath() {
        connect();
        var path = b.core.path(a.id());
        network.paths(1, 20, 0); // the attacker alone delivers
        a.send(b, new byte[100]);
        Captured stolen = network.captured().get(network.captured().size() - 1);
        network.inject(ATTACKER, b.address, stolen.content());
        network.runFor(100 * MILLI);
        assertEquals(1, b.received.size());
        assertEquals(path, b.core.path(a.id()));
        network.paths(0, 20, 0);
        network.runFor(5 * SECOND);
        assertEquals(path, b.core.path(a.id()));
    }

    @Test
    void aNodeOfAnotherNetworkGetsNoAnswerAtAll() {
        SimulatedNode foreign = SimulatedNode.at(network, 3, SimulatedNode.network(2), MeshSettings.DEFAULT);
        foreign.knows(b);
        network.runFor(30 * SECOND);
        assertEquals(0, answersTo(foreign.address));
        assertTrue(b.core.drops(Drop.FOREIGN) > 0);
    }

    @Test
    void noOtherVersionOrTypeIsAcceptedForADatagram() {
        connect();
        a.send(b, new byte[100]);
        network.runFor(SECOND);
        SimulatedNode fresh = SimulatedNode.at(network, 4);
        Set<Captured> all = new HashSet<>(network.captured());
        for (Captured datagram : all) {
            for (int change = 0; change < 16; change++) {
                byte[] other = datagram.content().clone();
                other[change < 8 ? 3 : Datagram.TYPE_AT] = (byte) (change % 8);
                if (!Arrays.equals(other, datagram.content())) {
                    network.inject(datagram.from(), datagram.to(), other);
                    network.inject(datagram.from(), fresh.address, other);
                }
            }
        }
        network.runFor(5 * SECOND);
        assertEquals(1, b.received.size());
        assertEquals(List.of(), fresh.joined);
        assertEquals(0, fresh.core.sessions());
    }

    @Test
    void aMemberCannotSpeakForAnotherIdentity() {
        // The certificate of a, taken from one of its handshakes, in a handshake with the key of another machine.
        StaticKey machine = StaticKey.ofPrivateKey(new byte[32]);
        long expiry = 1_900_000_000_000L;
        MachineCertificate stolen = MachineCertificate.issue(
                a.identity.signer(), a.identity.machineKey().publicKey(), expiry);
        MachineCertificate own = MachineCertificate.issue(
                new Ed25519Signer(KeyPair.ofPrivateKey(new byte[32])), machine.publicKey(), expiry);
        assertFalse(isAnswered(machine, stolen));
        assertTrue(isAnswered(machine, own));
    }

    private boolean isAnswered(StaticKey machine, MachineCertificate certificate) {
        NetworkSecrets secrets = new NetworkSecrets(SimulatedNode.NETWORK);
        byte[] ephemeral = new byte[32];
        network.random.nextBytes(ephemeral);
        Handshake handshake = Handshake.initiator(
                HandshakePattern.IK_PSK2,
                secrets.prologue(),
                machine,
                b.identity.machineKey().publicKey(),
                ephemeral,
                secrets.sharedKey());
        ByteBuffer payload =
                ByteBuffer.allocate(Long.BYTES + Introduction.BYTES).putLong(1);
        new Introduction(1, certificate).encode(payload);
        byte[] hello = new byte[Datagram.HELLO_BYTES];
        ByteBuffer.wrap(hello)
                .putInt(Datagram.MAGIC)
                .put(Datagram.HELLO)
                .putInt(7)
                .put(handshake.write(payload.array()));
        secrets.sign(hello, hello.length - 2 * Datagram.MAC_BYTES);
        long before = answersTo(ATTACKER);
        network.inject(ATTACKER, b.address, hello);
        network.runFor(SECOND);
        return answersTo(ATTACKER) > before;
    }

    @Test
    void underLoadOnlyWhoReceivesAtHisAddressIsComputedFor() {
        // Members in many networks, or one who forges their addresses.
        for (int i = 0; i < 200; i++) {
            network.inject(SimulatedNetwork.address("198.18." + i + ".1", 1000), b.address, hello(20 + i, ATTACKER));
        }
        network.runFor(50 * MILLI);
        assertTrue(b.core.drops(Drop.WITHOUT_COOKIE) > 160, b.core.drops(Drop.WITHOUT_COOKIE) + " cookies");
        a.knows(b);
        long taken = network.runUntil(() -> a.reaches(b), SECOND);
        assertTrue(taken <= 81 * MILLI, "an honest node waited " + taken / MILLI + " ms"); // one round trip more
    }

    private SimulatedNode strained() {
        return SimulatedNode.at(
                network, 5, SimulatedNode.NETWORK, new MeshSettings(List.of(), 64, 1024, 1024, 4, 1000, 1452));
    }

    private void flood(SimulatedNode busy) {
        for (int i = 0; i < 3; i++) {
            network.inject(SimulatedNetwork.address("198.18.0.1", 1 + i), busy.address, hello(20 + i, ATTACKER));
        }
    }

    /** The hello with a cookie that an honest node has made; it has not arrived. */
    private byte[] helloWithCookie(SimulatedNode honest, SimulatedNode busy) {
        flood(busy);
        network.runFor(21 * MILLI);
        honest.knows(busy);
        network.runFor(45 * MILLI);
        network.plug(busy.address, false); // the hello with the cookie is intercepted
        network.runFor(20 * MILLI);
        network.plug(busy.address, true);
        byte[] hello = network.captured().stream()
                .filter(datagram -> datagram.from().equals(honest.address))
                .reduce((one, later) -> later)
                .orElseThrow()
                .content();
        assertFalse(Arrays.equals(new byte[16], 0, 16, hello, hello.length - 16, hello.length), "it has no cookie");
        return hello;
    }

    @Test
    void aCookieEndsThoughNobodyHasComeSince() {
        SimulatedNode busy = strained();
        SimulatedNode honest = SimulatedNode.at(network, 7);
        byte[] hello = helloWithCookie(honest, busy);
        network.plug(honest.address, false);
        network.runFor(241_000 * MILLI);
        flood(busy);
        network.inject(honest.address, busy.address, hello);
        network.runFor(25 * MILLI);
        assertEquals(Datagram.COOKIE, lastAnswerTo(honest.address));
    }

    @Test
    void aCookieIsOfNoUseAtAnotherAddress() {
        SimulatedNode busy = strained();
        SimulatedNode honest = SimulatedNode.at(network, 7);
        byte[] hello = helloWithCookie(honest, busy);
        network.inject(ATTACKER, busy.address, hello);
        network.runFor(25 * MILLI);
        assertEquals(Datagram.COOKIE, lastAnswerTo(ATTACKER));
        network.inject(honest.address, busy.address, hello);
        network.runFor(25 * MILLI);
        assertEquals(Datagram.STRANGER_ANSWER, lastAnswerTo(honest.address));
    }

    private byte lastAnswerTo(InetSocketAddress address) {
        return network.captured().stream()
                .filter(datagram -> datagram.to().equals(address))
                .reduce((one, later) -> later)
                .orElseThrow()
                .content()[Datagram.TYPE_AT];
    }

    @Test
    void unfinishedHandshakesAreBoundedAndForgotten() {
        MeshSettings small = new MeshSettings(List.of(), 64, 1024, 16, 100_000, 100_000, 1452);
        SimulatedNode target = SimulatedNode.at(network, 5, SimulatedNode.NETWORK, small);
        for (int i = 0; i < 100; i++) {
            network.inject(ATTACKER, target.address, hello(20 + i, ATTACKER));
        }
        network.runFor(SECOND);
        assertTrue(target.core.sessions() <= 16, target.core.sessions() + " sessions");
        network.runFor(15 * SECOND);
        a.core.bootstrap(network.now(), target.address, target.id()::equals);
        network.runUntil(() -> a.reaches(target), SECOND);
        assertTrue(target.core.sessions() <= 3, target.core.sessions() + " sessions");
    }

    @Test
    void aMemberCannotHaveAThirdPartyFloodedForLong() {
        InetSocketAddress victim = SimulatedNetwork.address("203.0.113.1", 53);
        Announcement lie = Announcement.issue(
                SimulatedNode.identity(9).signer(),
                SimulatedNode.identity(9).machineKey().publicKey(),
                List.of(victim),
                List.of(),
                1,
                1_800_003_600_000L - Announcement.LIFETIME_MILLIS); // expires in an hour
        connect();
        b.sendRaw(a, MessageKind.ANNOUNCEMENTS, PeerBook.encode(List.of(lie)));
        network.runFor(3700 * SECOND);
        long datagrams = answersTo(victim);
        assertTrue(datagrams > 0 && datagrams < 200, datagrams + " datagrams in an hour");
        network.runFor(3600 * SECOND);
        assertEquals(datagrams, answersTo(victim));
    }

    @Test
    void noAnswerIsLongerThanTheQuestion() {
        connect();
        List<Captured> all = network.captured();
        int longest = all.stream()
                .filter(datagram -> isAnswer(datagram.content()[Datagram.TYPE_AT]))
                .mapToInt(datagram -> datagram.content().length)
                .max()
                .orElseThrow();
        assertTrue(longest <= Datagram.HELLO_BYTES, longest + " bytes");
    }

    private static boolean isAnswer(byte type) {
        return type == Datagram.ANSWER || type == Datagram.STRANGER_ANSWER || type == Datagram.COOKIE;
    }

    /** Runs for the seconds of the property {@code omerta.fuzz.seconds}, or for a moment. */
    @Test
    void whateverBytesComeNothingBreaks() {
        connect();
        a.send(b, new byte[5000]);
        network.runFor(SECOND);
        List<Captured> samples = network.captured();
        long end = System.nanoTime() + Long.getLong("omerta.fuzz.seconds", 0) * SECOND;
        Random random = new Random(Long.getLong("omerta.fuzz.seed", 1));
        int rounds = 0;
        do {
            for (int i = 0; i < 20_000; i++) {
                byte[] bytes =
                        samples.get(random.nextInt(samples.size())).content().clone();
                for (int changes = random.nextInt(4); changes >= 0; changes--) {
                    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                }
                int length = random.nextInt(4) == 0 ? random.nextInt(bytes.length + 1) : bytes.length;
                b.core.receive(network.now(), ATTACKER, bytes, length);
            }
            rounds++;
            network.runFor(SECOND);
        } while (System.nanoTime() < end);
        assertTrue(rounds > 0);
        assertEquals(1, b.received.size());
        a.send(b, new byte[1]);
        network.runFor(10 * SECOND);
        assertEquals(2, b.received.size());
    }
}
