package io.omerta.cli.node;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.service.RunningNode;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/** A paid session with a provider of the kind {@code process}, which boots no guest and so cannot be rented by a command. */
record SessionRental(LivePeer consumer, Hash session) {
    static final String STOP = "stop";

    /** Runs the node of a folder until standard input ends. A line with a provider's id begins a rental, and {@link #STOP} ends it. */
    public static void main(String[] arguments) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (RunningNode node = LocalNetwork.start(new NodeFolder(Path.of(arguments[0])), HostClock.system())) {
            for (String provider = lines.readLine(); provider != null; provider = lines.readLine()) {
                SessionRental rental = begin(node, PeerId.of(HexFormat.of().parseHex(provider)));
                if (STOP.equals(lines.readLine())) {
                    rental.stop();
                }
            }
        }
    }

    /** Locks 10 credits, for up to an hour at up to 100 credits an hour. */
    static SessionRental begin(RunningNode consumer, PeerId provider) {
        ByteString salt =
                ByteString.of(UUID.randomUUID().toString().substring(0, 32).getBytes(StandardCharsets.UTF_8));
        SessionRental rental =
                new SessionRental(consumer.peer(), SessionId.of(consumer.peerId(), salt, new Sha256Hasher()));
        rental.trigger(
                ShippedTransactions.MONEY_LOCK,
                "lock",
                salt,
                provider,
                new Value.Int(10_000_000),
                new Value.Int(100_000_000),
                new Value.Timestamp(consumer.peer().nowMillis() + 3_600_000),
                ValueList.of());
        return rental;
    }

    void stop() {
        trigger(ShippedTransactions.METERING, "stop", new Value.EnumMember("DONE"));
    }

    private void trigger(ShippedTransactions transaction, String name, Value... arguments) {
        consumer.command(new SessionCommand.Trigger(
                new SessionKey(transaction.id(), session, "Consumer"), name, List.of(arguments)));
    }
}
