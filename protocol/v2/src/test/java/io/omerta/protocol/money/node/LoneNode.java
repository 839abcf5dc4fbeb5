package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.gossip.StatementMessage;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.session.NativeCall;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One node that a test drives by hand. Peer 9 is its anchor, and greets it each minute. */
final class LoneNode implements MoneyEffects, MoneyObserver {
    /** Keeps the time and signs for all peers. */
    final LedgerFixture at = new LedgerFixture(9, 0);

    final List<Object> observed = new ArrayList<>();
    final List<StatementMessage> sent = new ArrayList<>();
    final List<byte[]> journal = new ArrayList<>();
    MoneySetup setup = MoneySetup.ofNode(
                    at.ledger.books().terms(), new TreeMap<>(Map.of(at.peer(9), 20 * CR)), 2 * CR, MoneyChoices.DEFAULT)
            .withFromMillis(nowMillis());
    MoneyNode money;
    Hash session = Hash.ofWords(1, 0, 0, 0);

    private final NodeIdentity identity;

    LoneNode(int self) {
        identity = at.identity(self);
        restart();
    }

    long nowMillis() {
        return 1_000 * at.seconds();
    }

    void restart() {
        money = new MoneyNode(identity, setup, this);
        money.writeTo(this);
        money.start(List.copyOf(journal), nowMillis());
    }

    void greetedBy(int... peers) {
        for (PeerId peer : at.peers(peers)) {
            money.join(peer, nowMillis());
            money.receive(peer, StatementMessages.greeting(nowMillis()), nowMillis());
        }
    }

    /** Ticks now and after each minute. */
    void runMinutes(int minutes) {
        for (int i = 0; i <= minutes; i++) {
            at.passMinutes(i == 0 ? 0 : 1);
            greetedBy(9);
            money.tick(nowMillis());
            money.books().requireInvariants("the node");
        }
    }

    void skipSeconds(long seconds) {
        at.passSeconds(seconds);
        money.advance(nowMillis());
    }

    void receive(Struct... statements) {
        greetedBy(9);
        money.receive(at.peer(9), StatementMessages.telling(nowMillis(), List.of(statements)), nowMillis());
        money.books().requireInvariants("the node");
    }

    /** Calls a native function in {@link #session}. */
    Value call(String name, Value... arguments) {
        List<Value> result = new ArrayList<>();
        money.natives().added(NativeLibrary.empty()).changed("omerta.money", name, function -> {
            result.add(function.call(
                    new NativeCall(identity.peerId(), session, nowMillis(), null, null), List.of(arguments)));
            return function;
        });
        money.books().requireInvariants(name);
        return result.get(0);
    }

    @Override
    public void send(PeerId to, Parcel parcel) {
        sent.add(((Parsed.Read<StatementMessage>) StatementMessage.CODEC.parse(parcel)).record());
    }

    @Override
    public void append(byte[] entry) {
        journal.add(entry);
    }

    @Override
    public boolean keepsEntries() {
        return true;
    }

    @Override
    public void heard(Struct statement) {
        observed.add(statement);
    }

    @Override
    public void refused(StatementRefusal reason) {
        observed.add(reason);
    }

    @Override
    public void awake(boolean isOnline) {
        observed.add(isOnline);
    }

    @Override
    public void clockDiffers(PeerId neighbour) {
        observed.add(neighbour);
    }

    @Override
    public void declined(PeerId consumer, Decline reason) {
        observed.add(reason);
    }

    /** Checks the node now, after a restart, and after a restart from a checkpoint. */
    void acrossRestarts(Runnable check) {
        check.run();
        restart();
        check.run();
        List<byte[]> checkpoint = money.checkpoint();
        journal.clear();
        journal.addAll(checkpoint);
        restart();
        check.run();
    }

    /** Runs while peer 9 gives this answer to every question. */
    void runWithJury(int minutes, ValueList words, ValueList balances) {
        for (int i = 0; i < minutes; i++) {
            runMinutes(1);
            money.question()
                    .ifPresent(
                            question -> assertEquals(Value.Bool.TRUE, call("hear_word", at.peer(9), words, balances)));
        }
    }
}
