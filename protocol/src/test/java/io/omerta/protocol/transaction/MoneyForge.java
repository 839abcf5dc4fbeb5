package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.envelope.Sealing;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Objects;

/** Says in a session what no honest program says, under any peer's signature. */
final class MoneyForge {
    private static final HashDomain TUPLE = HashDomain.of("omerta.tuple");
    private static final HashDomain STATEMENT = HashDomain.of("omerta.statement");

    private final MoneyHarness harness;

    /** No machine of a test comes that far by itself. */
    private long sequence = 1_000_000;

    MoneyForge(MoneyHarness harness) {
        this.harness = harness;
    }

    /** As {@code HASH} of a protocol file. */
    Hash hash(Value... values) {
        return harness.hasher.hash(TUPLE, ValueList.of(values));
    }

    /** Brings a lock to a peer's ledger, as a request does that names it as its sender's last. */
    void show(int sender, int to, Struct signedLock) {
        ByteString salt = harness.salt(sender);
        send("00@2", session(sender, salt), sender, to, "Provider", request(salt, ValueList.of(signedLock)));
    }

    /** For a credit and an hour. */
    Struct request(ByteString salt, ValueList line) {
        Value until = new Value.Timestamp(harness.nowMillis() + 1_000 * HOUR);
        return struct(
                "LOCK_REQUEST",
                "salt amount serve_until meters before line",
                salt,
                new Value.Int(MoneyHarness.CREDIT),
                until,
                ValueList.of(),
                hash(),
                line);
    }

    /** As {@code SIGN} of a protocol file. */
    Signature sign(NodeIdentity author, String purpose, Value... values) {
        Value[] all = new Value[values.length + 1];
        all[0] = new Text(purpose);
        System.arraycopy(values, 0, all, 1, values.length);
        return author.signer().sign(harness.hasher.hash(STATEMENT, ValueList.of(all)));
    }

    /** A lock under its account's signature, without witnesses. */
    Struct signed(NodeIdentity account, Struct lock, Struct like) {
        return Forge.changed(Forge.changed(like, "lock", lock), "signature", sign(account, "lock", hash(lock)));
    }

    Struct receipt(NodeIdentity account, Struct like, Hash lock, long total) {
        Value micros = new Value.Int(total);
        Struct changed = Forge.changed(Forge.changed(like, "lock", lock), "total", micros);
        return Forge.changed(changed, "signature", sign(account, "receipt", lock, micros));
    }

    /** A message or a statement, with the names of its fields between blanks. */
    static Struct struct(String name, String fields, Value... values) {
        return Struct.of(StructShape.of(name, List.of(fields.split(" "))), values);
    }

    Struct receipt(int account, Value lock, long total) {
        Value micros = new Value.Int(total);
        return struct(
                "Receipt", "lock total signature", lock, micros, sign(identity(account), "receipt", lock, micros));
    }

    /** Lets meters sign for the next hour. */
    Struct away(int account, Value lock, long limitMicros) {
        return away(account, lock, limitMicros, 0);
    }

    Struct away(int account, Value lock, long limitMicros, long aheadSeconds) {
        Value ahead = new Value.Int(1_000 * aheadSeconds);
        Value limit = new Value.Int(limitMicros);
        Value until = new Value.Timestamp(harness.nowMillis() + 1_000 * HOUR);
        Value none = new Value.Int(0);
        Value signature = sign(identity(account), "away", lock, limit, until, none, ahead);
        return struct("Away", "lock limit until served ahead signature", lock, limit, until, none, ahead, signature);
    }

    /** How long the provider says that its machine has run. */
    Struct count(Value lock, long seconds) {
        Value count = new Value.Int(1_000 * seconds);
        return struct(
                "MachineCount", "lock count signature", lock, count, sign(identity(PROVIDER), "count", lock, count));
    }

    /** A meter's total, for a machine of which the provider says that it has run for a day. */
    Struct total(int meter, Value lock, long micros) {
        Value answered = count(lock, 24 * HOUR);
        Value total = new Value.Int(micros);
        Value signature = sign(identity(meter), "meter", lock, total, hash(answered));
        return struct(
                "MeterTotal",
                "lock meter total answered signature",
                lock,
                harness.peer(meter),
                total,
                answered,
                signature);
    }

    /** The same total of three meters. */
    Struct metered(int account, Value lock, long micros) {
        Value totals = ValueList.of(total(2, lock, micros), total(3, lock, micros), total(4, lock, micros));
        return struct("MeteredReceipt", "away totals", away(account, lock, micros), totals);
    }

    /** A closing for nothing. */
    Struct closing(int provider, Value lock) {
        Value total = new Value.Int(0);
        Value none = Value.Absent.INSTANCE;
        return struct(
                "Closing",
                "lock total receipt metered signature",
                lock,
                total,
                none,
                none,
                sign(identity(provider), "closing", lock, total));
    }

    Struct machineState(Value lock, long countSeconds, boolean isRunning, Value metered) {
        return struct(
                "MACHINE_STATE",
                "lock count running machine tunnel_key endpoint metered",
                lock,
                new Value.Int(1_000 * countSeconds),
                new Value.Bool(isRunning),
                harness.provider().compute.machine.peerId(),
                ByteString.of(new byte[] {1}),
                new Text("10.0.0.1:51820"),
                metered);
    }

    /** The same statement with a signature that is none of it. */
    Struct spoiled(Value statement) {
        return Forge.changed((Struct) statement, "signature", Signature.of(new byte[Signature.BYTES]));
    }

    Hash session(int beginner, ByteString salt) {
        return SessionId.of(harness.peer(beginner), salt, harness.hasher);
    }

    MoneyMachine machine(int peer, String transaction, Hash session, String role) {
        return new MoneyMachine(harness, this, peer, transaction, session, role);
    }

    private NodeIdentity identity(int peer) {
        return harness.peers.get(peer).identity;
    }

    void send(String transaction, Hash session, int author, int to, String role, Struct body) {
        send(transaction, session, identity(author), to, role, body);
    }

    /** Sends a payload to a role of a peer; it arrives at once. */
    void send(String transaction, Hash session, NodeIdentity author, int to, String role, Struct body) {
        TransactionSpec spec = MoneyHarness.SHIPPED.stream()
                .filter(shipped -> shipped.model().id().equals(transaction))
                .findFirst()
                .orElseThrow();
        MessageModel message = Objects.requireNonNull(spec.message(body.shape().name()));
        byte[] payload = new Sealing(transaction, session, harness.hasher, author.signer())
                .seal(
                        new MachineEffect.Send(harness.peer(to), message, body),
                        message.hasSeveralRecipients() ? MessageModel.EVERYONE : role,
                        sequence++);
        harness.peers.get(to).take(new Input.MessageReceived(to, payload));
    }
}
