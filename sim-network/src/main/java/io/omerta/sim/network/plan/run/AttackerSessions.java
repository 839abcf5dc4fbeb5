package io.omerta.sim.network.plan.run;

import static io.omerta.protocol.transaction.ShippedTransactions.METERING;
import static io.omerta.protocol.transaction.ShippedTransactions.MONEY_LOCK;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Sealing;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.SignedBody;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The attacker's side of sessions with full nodes. It runs no state machine: it writes and signs each message itself. */
final class AttackerSessions {
    /** The domain of {@code SIGN} in protocol files. */
    private static final HashDomain STATEMENT = HashDomain.of("omerta.statement");

    static final ByteString TUNNEL_KEY = ByteString.of(new byte[Hash.BYTES]);
    static final Text ENDPOINT = new Text("vm");

    /** One of the attacker's identities and its honest partner in a session. */
    private record Channel(Hash session, PeerId own, PeerId other, String otherRole) {}

    private final Arena arena;
    private final Members members;
    private final Map<Hash, Rental> rentals = new LinkedHashMap<>();
    private final Map<Rental, Channel> channels = new LinkedHashMap<>();
    private final Map<Hash, Hosting> hostings = new LinkedHashMap<>();

    /** Sessions in which the honest owner has started its VM, or handed over to its meters. */
    private final Set<Hash> started = new TreeSet<>();

    /** The honest side's metering of each session, for a renewal of it. */
    private final Map<Hash, Metering> meterings = new LinkedHashMap<>();

    private final Map<Hosting, Channel> consumers = new LinkedHashMap<>();
    private long sequence;

    AttackerSessions(Arena arena) {
        this.arena = arena;
        this.members = arena.members;
    }

    private ByteString salt() {
        return ByteString.of(ByteBuffer.allocate(Long.BYTES).putLong(++sequence).array());
    }

    private Channel open(PeerId own, ByteString salt, int node, String role) {
        return new Channel(SessionId.of(own, salt, members.hasher), own, members.peer(node), role);
    }

    /** The fields are in the order of the message's declaration. */
    private void send(Channel channel, ShippedTransactions transaction, String name, Value... fields) {
        MessageModel message =
                Objects.requireNonNull(transaction.among(arena.transactions).message(name), name);
        Signer signer = members.identity(channel.own()).signer();
        StructShape shape = message.body().shape();
        List<Value> values = new ArrayList<>(List.of(fields));
        if (message.signed()) {
            values.add(signer.sign(
                    members.hasher,
                    SignedBody.DOMAIN,
                    StructShape.of(name, shape.fields().subList(0, fields.length)),
                    fields));
        }
        byte[] envelope = new Sealing(transaction.id(), channel.session(), members.hasher, signer)
                .seal(
                        new MachineEffect.Send(channel.other(), message, Struct.of(shape, values)),
                        channel.otherRole(),
                        ++sequence);
        arena.full.sendFromOutside(members.node(channel.other()), Frame.ofSession(envelope));
    }

    void request(Rental rental, MoneyLock draft) {
        ByteString salt = salt();
        Channel channel = open(draft.account(), salt, rental.provider, "Provider");
        rentals.put(channel.session(), rental);
        channels.put(rental, channel);
        send(
                channel,
                MONEY_LOCK,
                "LOCK_REQUEST",
                salt,
                new Value.Int(draft.amountMicros()),
                new Value.Timestamp(1000 * draft.endSeconds()),
                ValueList.EMPTY,
                Objects.requireNonNullElse(draft.before(), members.reader.beginning(draft.account())),
                ValueList.EMPTY);
    }

    void rent(Rental rental) {
        send(
                Objects.requireNonNull(channels.get(rental)),
                MONEY_LOCK,
                "LOCK_MADE",
                rental.lock().signed());
    }

    private void pay(Rental rental) {
        if (!rental.isOver()) {
            rental.receipt()
                    .ifPresent(receipt ->
                            send(Objects.requireNonNull(channels.get(rental)), METERING, "RECEIPT", receipt));
            arena.after(Rental.RECEIPT_SECONDS, "receipt", () -> pay(rental));
        }
    }

    void host(Hosting hosting) {
        ByteString salt = salt();
        Hash session = SessionId.of(members.peer(hosting.consumer), salt, members.hasher);
        hostings.put(session, hosting);
        arena.trigger(
                hosting.consumer,
                new SessionKey(MONEY_LOCK.id(), session, "Consumer"),
                "lock",
                salt,
                hosting.provider,
                new Value.Int(hosting.amountMicros),
                new Value.Int(arena.challenge.world().rateMicros()),
                new Value.Timestamp(1000 * hosting.untilClockSeconds),
                ValueList.of(members.peers(arena.challenge.world().meters())));
    }

    boolean isReachable(Hash session) {
        Hosting hosting = hostings.get(session);
        return hosting != null && hosting.isReachable();
    }

    /** An honest state machine is in a state: its owner acts, and its VM runs or pauses. */
    void observe(SessionKey key, MachineView machine) {
        String state = machine.state().name();
        if (key.transaction().equals(METERING.id()) && !key.role().equals("Meter")) {
            meterings.put(key.session(), new Metering(machine));
        }
        Hosting hosting = hostings.get(key.session());
        if (hosting != null && key.transaction().equals(MONEY_LOCK.id())) {
            noteRefusal(hosting, machine);
        }
        if (hosting != null
                && state.equals("METERED")
                && !arena.challenge.world().meters().isEmpty()
                && started.add(key.session())) {
            arena.trigger(
                    hosting.consumer,
                    key,
                    "leave",
                    new Value.Int(hosting.meteredLimitMicros),
                    new Value.Timestamp(1000 * hosting.untilClockSeconds));
        }
        Rental rental = rentals.get(key.session());
        if (rental == null) {
            return;
        }
        switch (state) {
            case "STARTING" -> {
                if (started.add(key.session())) {
                    Channel renewed = channels.get(rental.renewed());
                    if (renewed != null) {
                        carryOver(renewed, key.session());
                    }
                    rental.accepted(new ProviderSession(rental, key));
                    pay(rental);
                }
            }
            case "RUNNING", "RUNNING_OUT" -> rental.runs(true);
            case "PAUSED" -> rental.runs(false);
            case "ENDED" -> {
                Metering ended = new Metering(machine);
                rental.finished(ended.handsOver(), ended.prepaidMillis(arena.rules) / 1000);
            }
            case "DECLINED" -> rental.declined();
            case "EXPIRED" -> rental.rejected();
            default -> {}
        }
    }

    private static void noteRefusal(Hosting hosting, MachineView locking) {
        if (locking.variable("reason") instanceof Text reason) {
            if (reason.text().startsWith("the provider does not serve")) {
                hosting.refusedOffer();
            } else {
                hosting.refused(reason.text());
            }
        }
    }

    /** The honest owner tells a renewal of the rental so far, as a live node does. */
    private void carryOver(Channel renewed, Hash next) {
        arena.trigger(
                members.node(renewed.other()),
                Objects.requireNonNull(meterings.get(renewed.session())).continuedBy(next));
    }

    private final class ProviderSession implements Rental.Session {
        private final Rental rental;
        private final SessionKey key;

        ProviderSession(Rental rental, SessionKey key) {
            this.rental = rental;
            this.key = key;
        }

        @Override
        public void start() {
            arena.trigger(rental.provider, key, "ready", members.peer(rental.provider), TUNNEL_KEY, ENDPOINT);
        }

        @Override
        public void turnAway() {
            arena.trigger(rental.provider, key, "stop", new Value.EnumMember("NO_MACHINE"));
        }

        @Override
        public void stop() {
            send(Objects.requireNonNull(channels.get(rental)), METERING, "STOP", new Value.EnumMember("DONE"));
        }
    }

    void receive(Envelope envelope) {
        Struct body = (Struct) ((Decoded.Accepted) new CanonicalDecoder().decode(envelope.body())).value();
        Channel back = new Channel(
                envelope.session(), envelope.header().recipient(), envelope.sender(), envelope.senderRole());
        switch (envelope.message()) {
            case "OFFER" -> {
                Struct offer = Structs.struct(Structs.struct(body, "quote"), "offer");
                Objects.requireNonNull(rentals.get(back.session()))
                        .offered(members.hash(offer), Structs.field(offer, "begins"), Structs.number(offer, "ahead"));
            }
            default ->
                Optional.ofNullable(hostings.get(back.session()))
                        .ifPresent(hosting -> provide(hosting, back, envelope.message(), body));
        }
    }

    private MoneyLock lockIn(Struct body) {
        return members.reader.verifiedLock(Structs.struct(body, "lock")).lock();
    }

    private void provide(Hosting hosting, Channel consumer, String message, Struct body) {
        switch (message) {
            case "LOCK_REQUEST" -> offer(hosting, consumer, body);
            case "LOCK_MADE" -> {
                if (hosting.lock() == null) {
                    Channel renewed = consumers.get(hosting.renewed);
                    if (renewed != null) {
                        carryOver(renewed, consumer.session());
                        send(renewed, METERING, "STOPPED", new Value.EnumMember("DONE"));
                    }
                    consumers.put(hosting, consumer);
                    hosting.begin(lockIn(body));
                    hosting.announceWith(runs -> announce(hosting, consumer, runs));
                    announce(hosting, consumer, true);
                    arena.after(hosting.seconds, "stop", () -> {
                        send(consumer, METERING, "STOPPED", new Value.EnumMember("PROVIDER_LEAVES"));
                        hosting.stop();
                    });
                }
            }
            case "RECEIPT", "CLOSE" -> hosting.keep(Structs.struct(body, "receipt"));
            case "AWAY" -> hosting.handOver(consumer.own(), Structs.struct(body, "away"));
            case "STOP" -> hosting.stop();
            default -> {}
        }
    }

    private void announce(Hosting hosting, Channel consumer, boolean runs) {
        send(
                consumer,
                METERING,
                "MACHINE_STATE",
                Objects.requireNonNull(hosting.lock()).id(),
                new Value.Int(1000 * hosting.claimedSeconds()),
                new Value.Bool(runs),
                hosting.provider,
                TUNNEL_KEY,
                ENDPOINT,
                Value.Absent.INSTANCE);
    }

    private void offer(Hosting hosting, Channel consumer, Struct request) {
        Value until = Structs.field(request, "serve_until");
        Struct offer = Struct.of(
                shape("Offer"),
                hosting.provider,
                consumer.other(),
                Structs.field(request, "before"),
                Structs.field(request, "amount"),
                new Value.Int(hosting.rateMicros),
                until,
                Structs.field(request, "meters"),
                new Value.Int(1000 * hosting.aheadSeconds),
                new Value.EnumMember(Beginning.AT_ONCE.name()),
                until,
                ValueList.EMPTY);
        Signature signature = members.identity(hosting.provider)
                .signer()
                .sign(members.hasher.hash(STATEMENT, ValueList.of(new Text("offer"), members.hash(offer))));
        send(consumer, MONEY_LOCK, "OFFER", Struct.of(shape("SignedOffer"), offer, signature));
    }

    private StructShape shape(String name) {
        return MONEY_LOCK.among(arena.transactions).model().structs().stream()
                .filter(struct -> struct.name().equals(name))
                .findFirst()
                .orElseThrow()
                .shape();
    }
}
