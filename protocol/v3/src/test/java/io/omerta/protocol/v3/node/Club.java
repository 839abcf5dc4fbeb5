package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Real nodes on a simulated network, with a clock, links that delay and lose messages, and the gossip of member lists. */
final class Club {
    static final long HOUR = 60 * Millis.MINUTE;
    static final long GRANT = 1_000_000_000;
    static final long FEE = LedgerTerms.STANDARD.feeMicros();
    static final long GRACE = 7 * Millis.DAY;

    /** A signed member list, as a host would have verified it. */
    record Roll(int number, LedgerList list, Set<PeerId> listed) {}

    private record Event(long millis, long order, Runnable action) {}

    final Random random;
    final Hasher hasher = new SimulatedHasher();
    final SimulatedIdentities identities;
    final Reader reader;
    final HeapStore stores = new HeapStore();
    final List<Member> members = new ArrayList<>();
    final Map<PeerId, Member> byId = new LinkedHashMap<>();

    long now = 1_000 * Millis.DAY;
    long messages;
    double lossRate;

    /** Whether messages travel as bytes, so that nodes share nothing. */
    boolean encodes;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));
    private long scheduled;
    private int identitiesMade;

    Club(long seed, LedgerTerms terms) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.identities = new SimulatedIdentities(seed);
        this.reader = new Reader(network(1, terms), hasher, identities.verifier());
    }

    static Network network(int number, LedgerTerms terms) {
        return new Network(
                Hash.ofWords(number, 0, 0, 0), MoneyTerms.of(Map.of()).withGrace(GRACE / 1000, 0), terms);
    }

    /** Fully linked members with a grant each. The first ones are the witnesses. */
    static Club of(int size, int witnesses) {
        Club club = unlinked(1, LedgerTerms.STANDARD, size, witnesses);
        club.linkAll(club.members);
        club.run(Millis.MINUTE);
        return club;
    }

    static Club unlinked(long seed, LedgerTerms terms, int size, int witnesses) {
        Club club = new Club(seed, terms);
        Identity founder = club.identity();
        club.join(founder, founder.id);
        for (int i = 1; i < size; i++) {
            club.join(club.identity(), founder.id);
        }
        Member steward = club.get(0);
        club.members.forEach(member -> steward.call(node -> node.admit(member.id, GRANT, steward.now())));
        steward.signList(ids(club.members.subList(0, witnesses)), ids(club.members));
        club.members.forEach(member -> member.hear(steward.roll));
        return club;
    }

    static List<PeerId> ids(List<Member> some) {
        return some.stream().map(member -> member.id).toList();
    }

    Identity identity() {
        return new Identity(reader, identities.signer(identitiesMade++));
    }

    Member join(Identity identity, PeerId founder) {
        Member member = new Member(this, identity, founder);
        members.add(member);
        byId.put(member.id, member);
        return member;
    }

    /** A new identity with a grant. It has no node. */
    Identity funded(boolean isListed) {
        Identity identity = identity();
        Member steward = get(0);
        steward.call(node -> node.admit(identity.id, GRANT, steward.now()));
        if (isListed) {
            steward.signList(
                    steward.roll.list().members().witnesses(),
                    Stream.concat(steward.roll.listed().stream(), Stream.of(identity.id))
                            .toList());
        }
        run(Millis.MINUTE);
        return identity;
    }

    Member get(int index) {
        return members.get(index);
    }

    <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    void link(Member one, Member other) {
        if (!one.equals(other) && !one.links.containsKey(other)) {
            long delayMillis = 5L + random.nextInt(100);
            one.links.put(other, new Member.Wire(delayMillis));
            other.links.put(one, new Member.Wire(delayMillis));
            one.linkUp(other);
            other.linkUp(one);
        }
    }

    void unlink(Member one, Member other) {
        if (one.links.remove(other) != null) {
            other.links.remove(one);
            one.run(node -> node.linkDown(other.id, one.now()));
            other.run(node -> node.linkDown(one.id, other.now()));
        }
    }

    void linkAll(List<Member> some) {
        some.forEach(one -> some.forEach(other -> link(one, other)));
    }

    void isolate(Member member) {
        List.copyOf(member.links.keySet()).forEach(other -> unlink(member, other));
    }

    /** Links two members for a moment. */
    void meet(Member one, Member other) {
        link(one, other);
        run(10 * Millis.SECOND);
        unlink(one, other);
    }

    void at(long millis, Runnable action) {
        events.add(new Event(Math.max(now, millis), scheduled++, action));
    }

    void run(long millis) {
        long end = now + millis;
        for (int count = 0; !events.isEmpty() && events.element().millis() <= end; count++) {
            assertTrue(count < 20_000_000, "the nodes never come to rest");
            Event event = events.remove();
            now = event.millis();
            event.action().run();
        }
        now = end;
    }

    boolean isAtRest() {
        return members.stream().allMatch(member -> member.node.wakeMillis() == Long.MAX_VALUE);
    }
}
