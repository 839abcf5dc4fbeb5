package io.omerta.protocol.session;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.envelope.Sealing;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One node with a small transaction, its journal and its timers. Strangers ask it for errands. */
final class Errands implements Effects, SessionObserver {
    private static final TransactionSpec SPEC = TransactionSpec.compile(Checker.check(
                    Source.of(
                            "errands.omt",
                            """
            transaction 90 "Errands"

            message ASK from Client to [Server] ( salt bytes )
            message CONFIRM from Client to [Server] ( salt bytes )
            message HINT from Client to [Server] ( note bytes )

            actor Client (
                store ( salt bytes nonce bytes )
                trigger ask(salt bytes, server peer_id) in [IDLE]
                state IDLE initial idle
                state ASKED
                ASKED -> IDLE on timeout(PATIENCE)
                IDLE -> ASKED on ask (
                    store salt
                    nonce = RANDOM_BYTES(32)
                    SEND(server, ASK)
                )
            )

            actor Server (
                store ( client peer_id )
                state IDLE initial idle
                state OPENED
                state CONFIRMED
                state DONE terminal
                defer HINT in [IDLE]
                IDLE -> OPENED on ASK when SESSION() == HASH(message.sender, message.salt) ( client = message.sender )
                OPENED -> CONFIRMED on CONFIRM when message.sender == client
                OPENED -> CONFIRMED on HINT when message.sender == client
                OPENED -> DONE on timeout(PATIENCE)
                CONFIRMED -> DONE on timeout(PATIENCE)
            )

            parameters ( PATIENCE = 300 seconds "How long an errand waits" )
            """),
                    ImportSource.none())
            .requireModel());

    final List<SessionRefusal> refusals = new ArrayList<>();
    final List<byte[]> journal = new ArrayList<>();
    /** What the node has asked of its host, in order. */
    final List<String> effects = new ArrayList<>();

    SessionHost host;

    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final Hasher hasher = new Sha256Hasher();
    private final NodeIdentity self =
            new NodeIdentity(identities.signer(0), hasher, identities.verifier(), ByteString.EMPTY);
    private final SessionLimits limits;
    private final TreeSet<Long> timers = new TreeSet<>();
    private long nowNanos;
    private long sequence;

    Errands(SessionLimits limits) {
        this.limits = limits;
        restart();
    }

    void restart() {
        timers.clear();
        host = new SessionHost(
                new SessionHost.Setup(
                        self,
                        Chain.begin(0, self.signer(), hasher),
                        Programs.of(List.of(SPEC), self),
                        peer -> OptionalInt.of(1),
                        ChainTrust.NONE,
                        NativeLibrary.empty(),
                        limits),
                this);
        take(new Input.Start(journal));
    }

    void take(Input input) {
        host.on(nowNanos, input, this);
    }

    /** Lets so much time pass that every timer fires. */
    void outwait() {
        nowNanos += 301_000_000_000L;
        List<Long> due = List.copyOf(timers);
        timers.clear();
        due.forEach(timer -> take(new Input.TimerFired(timer)));
    }

    Hash session(int stranger, int number) {
        return SessionId.of(stranger(stranger).peerId(), salt(number), hasher);
    }

    /** A stranger begins a session. */
    Hash ask(int stranger, int number) {
        return send(stranger, session(stranger, number), "ASK", salt(number));
    }

    /** It waits if it comes before its session. */
    Hash hint(int stranger, Hash session) {
        return send(stranger, session, "HINT", ByteString.of(new byte[200]));
    }

    Hash send(int stranger, Hash session, String name, ByteString field) {
        MessageModel message = requireNonNull(SPEC.message(name));
        MachineEffect.Send send = new MachineEffect.Send(
                self.peerId(), message, Struct.of(message.body().shape(), field));
        take(new Input.MessageReceived(
                1, new Sealing("90", session, hasher, stranger(stranger)).seal(send, "Server", ++sequence)));
        return session;
    }

    /** The node itself begins a session. */
    @Nullable
    Configuration begin(int number) {
        SessionKey key = new SessionKey("90", SessionId.of(self.peerId(), salt(number), hasher), "Client");
        take(new SessionCommand.Trigger(
                        key, "ask", List.of(salt(number), stranger(0).peerId()))
                .toInput());
        return host.configuration(key);
    }

    /** Of the server; empty if there is none. */
    String state(Hash session) {
        Configuration machine = host.configuration(new SessionKey("90", session, "Server"));
        return machine == null ? "" : machine.state().name();
    }

    long count(SessionRefusal refusal) {
        return refusals.stream().filter(refusal::equals).count();
    }

    private Signer stranger(int number) {
        return identities.signer(1 + number);
    }

    private static ByteString salt(int number) {
        return ByteString.of(new byte[] {(byte) number, (byte) (number >> 8)});
    }

    @Override
    public void send(int to, byte[] payload) {
        effects.add("send");
    }

    @Override
    public void startTimer(long timer, long delayNanos) {
        timers.add(timer);
    }

    @Override
    public void cancelTimer(long timer) {
        timers.remove(timer);
    }

    @Override
    public void append(byte[] entry) {
        effects.add("append");
        journal.add(entry);
    }

    @Override
    public void emit(String event, byte[] detail) {}

    @Override
    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {}

    @Override
    public void refused(SessionRefusal reason, String detail) {
        refusals.add(reason);
    }
}
