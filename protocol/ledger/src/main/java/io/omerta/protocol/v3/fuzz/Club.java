package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Real nodes on a simulated network, with a clock, and links that delay and lose messages. */
public final class Club {
    static final long SECOND = 1_000;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;
    public static final long VISIT_DELAY_MILLIS = 100;
    private static final long START_MILLIS = 1_000 * DAY;
    public static final long GRANT = 1_000_000_000;
    public static final long FEE = LedgerTerms.STANDARD.feeMicros();
    public static final long GRACE = 7 * DAY;

    /** The network key with which every club begins. */
    public static final SharedKey KEY = new SharedKey(ByteString.of(new byte[SharedKey.BYTES]));

    private record Event(long millis, long order, Runnable action) {}

    public final Draws draws;
    public final Hasher hasher = new SimulatedHasher();
    public final SimulatedIdentities identities;
    public final Reader reader;
    final HeapStore stores = new HeapStore();
    public final List<Member> members = new ArrayList<>();
    final Map<PeerId, Member> byId = new LinkedHashMap<>();

    Spectator spectator = Spectator.NONE;

    private long now = START_MILLIS;
    private long messages;
    private double lossRate;
    private boolean encodes;
    private boolean hasVisits;
    private long newsDelayMillis;
    private Consumer<Member> afterInput = member -> {};
    private BiConsumer<Member, Statement> afterStatement = (member, statement) -> {};

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));
    private long scheduled;
    private int identitiesMade;

    public Club(long seed, LedgerTerms terms) {
        this(seed, network(1, terms));
    }

    Club(long seed, Network network) {
        this.draws = new Draws(hasher, seed);
        this.identities = new SimulatedIdentities(seed);
        this.reader = new Reader(network, hasher, identities.verifier());
    }

    public static Network network(int number, LedgerTerms terms) {
        return new Network(Hash.ofWords(number, 0, 0, 0), MoneyTerms.ofGrace(GRACE / 1000), terms);
    }

    /** Starts so many members, and returns their steward. All have its member list, and it alone has their grants so far. */
    public Member found(int size, int witnesses) {
        Identity founder = identity();
        Member steward = join(founder, founder.id);
        while (members.size() < size) {
            join(identity(), founder.id);
        }
        Statement list = founder.firstList(ids(members), ids(members.subList(0, witnesses)));
        members.forEach(member -> member.submit(list));
        founder.firstAdmissions(ids(members)).forEach(steward::submit);
        return steward;
    }

    RuleSet rules() {
        return reader.network().locks().rules();
    }

    long feeMicros() {
        return reader.network().ledger().feeMicros();
    }

    public long now() {
        return now;
    }

    public long elapsedMillis() {
        return now - START_MILLIS;
    }

    public long messages() {
        return messages;
    }

    public void resetMessages() {
        messages = 0;
    }

    public void setLossRate(double rate) {
        lossRate = rate;
    }

    /** Whether messages travel as bytes, so that nodes share nothing. */
    public void setEncodes(boolean asBytes) {
        encodes = asBytes;
    }

    boolean encodes() {
        return encodes;
    }

    /** Whether members without a link reach each other as visitors. */
    public void setVisits(boolean arrive) {
        hasVisits = arrive;
    }

    /** Lets a visitor's other messages overtake its news. */
    public void delayVisitorsNews(long millis) {
        newsDelayMillis = millis;
    }

    long visitDelayMillis(Message message) {
        return VISIT_DELAY_MILLIS + (message.body() instanceof Message.News ? newsDelayMillis : 0);
    }

    boolean hasVisits() {
        return hasVisits;
    }

    /** Counts a message, and draws whether it arrives. */
    boolean carries() {
        messages++;
        return !draws.chance(lossRate);
    }

    void afterEachInput(Consumer<Member> check) {
        afterInput = check;
    }

    void afterEachStatement(BiConsumer<Member, Statement> note) {
        afterStatement = note;
    }

    void took(Member member, Statement statement) {
        spectator.took(member, statement);
        afterStatement.accept(member, statement);
    }

    void tookInput(Member member) {
        spectator.tookInput(member);
        afterInput.accept(member);
    }

    public String name(PeerId id) {
        Member member = byId.get(id);
        return member == null ? "attacker " + id.toHex().substring(0, 4) : member.toString();
    }

    public static List<PeerId> ids(List<Member> some) {
        return some.stream().map(member -> member.id).toList();
    }

    public Identity identity() {
        return new Identity(reader, identities.signer(identitiesMade++));
    }

    public Member join(Identity identity, PeerId founder) {
        Member member = new Member(this, identity, founder);
        members.add(member);
        byId.put(member.id, member);
        member.follow(null, 0);
        return member;
    }

    public Member get(int index) {
        return members.get(index);
    }

    public void link(Member one, Member other) {
        if (!one.equals(other) && !one.links.containsKey(other)) {
            long delayMillis = 5L + draws.below(100);
            one.links.put(other, new Member.Wire(delayMillis));
            other.links.put(one, new Member.Wire(delayMillis));
            one.linkUp(other);
            other.linkUp(one);
        }
    }

    public void unlink(Member one, Member other) {
        if (one.links.remove(other) != null) {
            other.links.remove(one);
            one.run(node -> node.links().linkDown(other.id, one.now()));
            other.run(node -> node.links().linkDown(one.id, other.now()));
        }
    }

    public void linkAll(List<Member> some) {
        some.forEach(one -> some.forEach(other -> link(one, other)));
    }

    public void isolate(Member member) {
        List.copyOf(member.links.keySet()).forEach(other -> unlink(member, other));
    }

    /** Links two members for a moment. */
    public void meet(Member one, Member other) {
        link(one, other);
        run(10 * SECOND);
        unlink(one, other);
    }

    public void at(long millis, Runnable action) {
        events.add(new Event(Math.max(now, millis), scheduled++, action));
    }

    public void run(long millis) {
        long end = now + millis;
        for (int count = 0; !events.isEmpty() && events.element().millis() <= end; count++) {
            Claim.EQUAL_LEDGERS.require(count < 2_000_000, "the nodes never come to rest");
            Event event = events.remove();
            now = event.millis();
            event.action().run();
        }
        now = end;
    }

    public boolean isAtRest() {
        return members.stream().allMatch(member -> member.node().wakeMillis() == Long.MAX_VALUE);
    }
}
