package io.omerta.protocol.money.ledger;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The ledger of one of several numbered peers, without a node or a jury. Peer 0 has all the money. */
public final class LedgerFixture implements MoneyClock, JuryAnswers {
    public static final long CR = 1_000_000;
    public static final long FUNDS = 100 * CR;
    public static final long FOUNDED_SECONDS = 1_000_000_000;

    public final RecordingJournal disk = new RecordingJournal();
    public final Ledger ledger;
    public final OwnSignatures signatures;
    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final Hasher hasher = new Sha256Hasher();
    private final long graceSeconds;
    private long seconds = FOUNDED_SECONDS;

    /** A ledger that is offline. All locks get the network's grace period. */
    public LedgerFixture(int self, int graceDays) {
        IntStream.range(0, 10).forEach(identities::signer);
        graceSeconds = (long) graceDays * MoneyTerms.DAY;
        MoneyTerms terms = MoneyTerms.of(Map.of(peer(0), FUNDS)).withGrace(graceSeconds, 0);
        ledger = new Ledger(identity(self), terms, StatementStorage.HEAP, CarriedBalances.NONE, disk.journal, this);
        signatures = new OwnSignatures(ledger, writer(self), this, disk.journal, this);
    }

    /** A ledger that has been online from the beginning, without a grace period. */
    public static LedgerFixture online(int self) {
        LedgerFixture fixture = new LedgerFixture(self, 0);
        fixture.ledger.onlineFrom(FOUNDED_SECONDS, 0);
        return fixture;
    }

    public NodeIdentity identity(int number) {
        return new NodeIdentity(identities.signer(number), hasher, identities.verifier(), ByteString.of(new byte[1]));
    }

    public PeerId peer(int number) {
        return identities.signer(number).peerId();
    }

    public StatementWriter writer(int number) {
        return new StatementWriter(identities.signer(number), hasher);
    }

    /** A signed lock for an hour from now, at 2 cr an hour. */
    public Struct lock(int from, @Nullable Struct previous, int to, long micros, int... witnesses) {
        Struct lock = writer(from)
                .lock(
                        previous == null ? null : id(previous),
                        peer(to),
                        micros,
                        2 * CR,
                        seconds,
                        seconds + MoneyTerms.HOUR + graceSeconds,
                        IntStream.of(witnesses).mapToObj(this::peer).toList(),
                        witnesses.length == 0 ? 0 : seconds + MoneyTerms.DAY,
                        List.of(),
                        Hash.ofWords(0, 0, 0, 1));
        return writer(from).signed(lock, List.of());
    }

    /** A struct with one field replaced. */
    public static Struct with(Struct struct, String field, Value value) {
        Value[] values = struct.values().toArray(Value[]::new);
        values[struct.shape().indexOf(field)] = value;
        return Struct.of(struct.shape(), values);
    }

    /** A lock with one field replaced, signed anew. */
    public Struct amended(int from, Struct lock, String field, Value value) {
        return writer(from).signed(with((Struct) lock.get(0), field, value), List.of());
    }

    public Struct witnessed(Struct lock, int... witnesses) {
        return with(
                lock,
                "witnessed",
                ValueList.of(IntStream.of(witnesses)
                        .mapToObj(witness -> writer(witness).witnessed(id(lock)))
                        .toList()));
    }

    public List<PeerId> peers(int... numbers) {
        return IntStream.of(numbers).mapToObj(this::peer).toList();
    }

    public Struct closing(int from, Struct lock, int to, long micros) {
        return writer(to).closing(id(lock), micros, writer(from).receipt(id(lock), micros));
    }

    public MoneyLock fields(Struct lock) {
        return ledger.reader().verifiedLock(lock).lock();
    }

    public Hash id(Struct lock) {
        return fields(lock).id();
    }

    public Statement statement(Struct struct) {
        return ledger.parse(ByteString.of(StatementReader.encode(struct))).orElseThrow();
    }

    /** Offers statements, and returns the events of those that entered. */
    public List<LedgerEvent.Accepted> receive(Struct... statements) {
        for (Struct statement : statements) {
            ledger.receive(statement);
            ledger.books().requireInvariants("the fixture");
        }
        return ledger.takeEvents().stream()
                .filter(LedgerEvent.Accepted.class::isInstance)
                .map(LedgerEvent.Accepted.class::cast)
                .toList();
    }

    public long freeMicros(int account) {
        return ledger.books().own().freeMicros(peer(account));
    }

    public void passMinutes(long minutes) {
        passSeconds(60 * minutes);
    }

    public void passSeconds(long more) {
        seconds += more;
        ledger.advance();
        ledger.books().requireInvariants("the fixture");
    }

    @Override
    public long seconds() {
        return seconds;
    }

    @Override
    public Map<PeerId, Boolean> votes(Hash lock) {
        return Map.of();
    }

    @Override
    public boolean isVouchedFor(Hash lock) {
        return false;
    }

    @Override
    public Settled balances(long stakeMicros) {
        return ledger.books().own();
    }
}
