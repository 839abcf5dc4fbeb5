package io.omerta.node.mesh;

import io.omerta.node.identity.Identity;
import io.omerta.node.identity.MachineCertificate;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.transfer.UploadLimit;
import io.omerta.protocol.crypto.CachingVerifier;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.Verifier;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What all parts of one mesh share. */
final class MeshContext {
    private static final int KEYS_REMEMBERED = 1024;
    private static final int NOTICES_PER_SECOND = 2;
    private static final long CERTIFICATE_MILLIS = 24 * 3_600_000L;

    /** What two good clocks may differ by. */
    private static final long CLOCK_SKEW_MILLIS = 120_000;

    final Identity identity;
    final MeshSettings settings;
    final Surroundings surroundings;
    final MeshEffects effects;
    /** Of the network's key, and of the former ones that still count. */
    private List<NetworkSecrets> keys;

    /** A peer shows the same certificate in each handshake for half a day. */
    final Verifier verifier = new CachingVerifier(new Ed25519Verifier(KEYS_REMEMBERED), KEYS_REMEMBERED);

    /** Room for one datagram to be sent. */
    final byte[] datagram;

    AccessRule rule = AccessRule.ANY_KEY;

    /** A notice may be long, and anybody with a revoked key can ask for it. */
    final TokenBucket notices = new TokenBucket(NOTICES_PER_SECOND, 0);

    final Contacts contacts = new Contacts();
    final UploadLimit uploadLimit = new UploadLimit(0);
    final TcpPaths tcp = new TcpPaths();

    /** Routes through relays that end here. */
    final Routes routes = new Routes();

    /** Numbers of the ports that are open beside the usual one. */
    final Set<Integer> sockets = new TreeSet<>();

    /** When this node began, as others are told. */
    final long incarnation;

    private final byte[] relayed;
    private final Map<Integer, IndexOwner> owners = new HashMap<>();
    private final EnumMap<Drop, Long> drops = new EnumMap<>(Drop.class);
    private @Nullable MachineCertificate certificate;
    private long lastStamp;
    private long sentDatagrams;
    private long sentBytes;
    private long dropped;

    MeshContext(
            Identity identity,
            NetworkKey network,
            MeshSettings settings,
            Surroundings surroundings,
            MeshEffects effects) {
        this.identity = identity;
        this.settings = settings;
        this.surroundings = surroundings;
        this.effects = effects;
        this.keys = List.of(new NetworkSecrets(network));
        this.datagram = new byte[Math.max(settings.datagramBytesMax(), Datagram.BYTES_SAFE)];
        this.relayed = new byte[datagram.length + Datagram.ROUTE_HEADER_BYTES];
        this.incarnation = surroundings.epochMillis();
    }

    /** Uses other keys from now on, the first one where nothing says which is meant; sessions go on until their end. */
    void use(List<NetworkKey> networks) {
        keys = networks.stream().map(NetworkSecrets::new).toList();
    }

    /** What follows from the network's key. */
    NetworkSecrets secrets() {
        return keys.get(0);
    }

    /** For an attempt to reach somebody who may not have the new key yet: the newest alternates with the others. */
    NetworkSecrets secrets(int attempt) {
        return keys.get(attempt % 2 == 0 || keys.size() == 1 ? 0 : 1 + attempt / 2 % (keys.size() - 1));
    }

    @Nullable
    NetworkSecrets secretsOf(@Nullable String keyId) {
        return keys.stream()
                .filter(key -> key.keyId().equals(keyId))
                .findFirst()
                .orElse(null);
    }

    /** With which key a code was made that stands at some place of a datagram, or null if with none. */
    @Nullable
    NetworkSecrets signer(byte[] datagram, int codeAt) {
        for (NetworkSecrets each : keys) {
            if (each.isSigned(datagram, codeAt)) {
                return each;
            }
        }
        return null;
    }

    /** Sends a datagram to an address or to what a {@link StandIn} stands for. */
    void send(InetSocketAddress to, byte[] content, int length) {
        if (!StandIn.is(to)) {
            byte type = content[Datagram.TYPE_AT];
            if (type < Datagram.DATA || type == Datagram.CALL) { // all others go where something has come from
                contacts.add(to);
            }
            count(length);
            effects.send(to, content, length);
        } else if (StandIn.isRoute(to)) {
            Connection relay = routes.relay(StandIn.route(to));
            InetSocketAddress path = relay == null ? null : relay.path();
            if (path != null && !StandIn.isRoute(path)) {
                send(path, relayed, Routes.wrap(StandIn.route(to), content, length, relayed));
            }
        } else if (StandIn.isTcp(to)) {
            InetSocketAddress address = tcp.address(to);
            if (address != null) {
                count(length);
                effects.sendTcp(address, tcp.listens(address), content, length);
            }
        } else {
            sockets.add(StandIn.socket(to));
            count(length);
            effects.sendFrom(StandIn.socket(to), StandIn.real(to), content, length);
        }
    }

    /** Where a path leads. Routes and closed connections keep their stand-in. */
    InetSocketAddress real(InetSocketAddress path) {
        return StandIn.isTcp(path) ? Objects.requireNonNullElse(tcp.address(path), path) : StandIn.real(path);
    }

    void count(int datagramBytes) {
        sentDatagrams++;
        sentBytes += datagramBytes;
    }

    MeshStatus.Sent sent() {
        return new MeshStatus.Sent(sentDatagrams, sentBytes);
    }

    /** Whether there is a route that a {@link StandIn} stands for. */
    boolean isOpen(InetSocketAddress route) {
        return routes.relay(StandIn.route(route)) != null;
    }

    byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        surroundings.random(bytes);
        return bytes;
    }

    long randomLong() {
        return ByteBuffer.wrap(randomBytes(Long.BYTES)).getLong();
    }

    /** At most so many of some things, drawn at random. */
    <T> List<T> drawn(int countMax, Collection<T> things) {
        List<T> all = new ArrayList<>(things);
        int count = Math.min(countMax, all.size());
        for (int i = 0; i < count; i++) {
            Collections.swap(all, i, i + (int) Long.remainderUnsigned(randomLong(), all.size() - i));
        }
        return List.copyOf(all.subList(0, count));
    }

    /** A time of about a duration: from three to five quarters of it, so that peers do not act in step. */
    long about(long nanos) {
        return nanos * 3 / 4 + Long.remainderUnsigned(randomLong(), nanos / 2 + 1);
    }

    /** This side of a handshake, after a number of zeros. */
    byte[] introduction(int zeros) {
        ByteBuffer payload = ByteBuffer.allocate(zeros + Introduction.BYTES).position(zeros);
        new Introduction(incarnation, certificate()).encode(payload);
        return payload.array();
    }

    private MachineCertificate certificate() {
        long now = surroundings.epochMillis();
        // Also after the clock was set back: others would take it for wrong as long as the certificate holds.
        if (certificate == null
                || certificate.notAfterMillis() < now + CERTIFICATE_MILLIS / 2
                || certificate.notAfterMillis() > now + CERTIFICATE_MILLIS) {
            certificate = identity.certify(now + CERTIFICATE_MILLIS);
        }
        return certificate;
    }

    /** Milliseconds since 1970, but greater with each call. */
    long stamp() {
        lastStamp = Math.max(lastStamp + 1, surroundings.epochMillis());
        return lastStamp;
    }

    /** Whether somebody with a machine key is who he says, and is not this node. */
    boolean isProved(Introduction introduction, byte[] machineKey) {
        MachineCertificate other = introduction.certificate();
        if (other.identity().equals(identity.peerId()) || !other.isTrueOf(machineKey, verifier)) {
            return false;
        }
        long leftMillis = other.notAfterMillis() - surroundings.epochMillis();
        if (leftMillis < 0 || leftMillis > CERTIFICATE_MILLIS + CLOCK_SKEW_MILLIS) {
            effects.clocksDiffer(other.identity());
        }
        return leftMillis >= 0;
    }

    /** An index that stands for nothing yet. */
    int freeIndex() {
        int index = (int) randomLong();
        while (owners.containsKey(index)) {
            index = (int) randomLong();
        }
        return index;
    }

    void own(int index, IndexOwner owner) {
        owners.put(index, owner);
    }

    @Nullable
    IndexOwner owner(int index) {
        return owners.get(index);
    }

    void release(int index) {
        owners.remove(index);
    }

    int indices() {
        return owners.size();
    }

    long dropped() {
        return dropped;
    }

    void drop(Drop reason) {
        dropped++;
        drops.merge(reason, 1L, Long::sum);
    }

    /** Every reason, with how often it occurred. */
    Map<Drop, Long> drops() {
        Map<Drop, Long> all = new EnumMap<>(Drop.class);
        for (Drop reason : Drop.values()) {
            all.put(reason, drops(reason));
        }
        return all;
    }

    long drops(Drop reason) {
        return drops.getOrDefault(reason, 0L);
    }

    /**
     * When periodic work is next due. All of it takes the same moments, so that the mesh wakes once for it. They differ between nodes, or
     * the keep-alives of two could cross each time.
     */
    long beatAfter(long time, long period) {
        return time + period - Math.floorMod(time + identity.peerId().hashCode(), period);
    }
}
