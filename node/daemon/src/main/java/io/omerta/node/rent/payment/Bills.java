package io.omerta.node.rent.payment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What machines that are over have cost, for when the journal has dropped their sessions. For use by several threads. */
public final class Bills {
    private static final JsonMapper JSON = new JsonMapper();

    private final Path folder;
    private final Payment payment;
    private final Map<Hash, Payment.Standing> kept = new ConcurrentHashMap<>();

    public Bills(Path folder, Payment payment) {
        this.folder = folder;
        this.payment = payment;
    }

    private Path file(Hash session) {
        return folder.resolve(session.toHex() + ".bill");
    }

    /** Takes up what an earlier life has kept. A bill that cannot be read is as none: the whole price is reckoned with then. */
    public void read(Hash session) {
        try {
            JsonNode json = JSON.readTree(file(session).toFile());
            if (json.path("paid_micros").isIntegralNumber()) {
                kept.put(
                        session,
                        new Payment.Standing(
                                Payment.Stage.OVER,
                                json.path("problem").asText(),
                                json.path("paid_micros").asLong()));
            }
        } catch (IOException e) {
            kept.remove(session);
        }
    }

    /** How a session stands, or how it has ended if the payment knows nothing of it. */
    public Payment.Standing standing(Hash session) {
        Payment.Standing now = payment.standing(session);
        return now.stage() == Payment.Stage.LOCKING ? kept.getOrDefault(session, now) : now;
    }

    /** Writes the bill of a session that is over, once. */
    public void keep(Hash session) {
        keep(session, payment.standing(session));
    }

    public void keep(Hash session, Payment.Standing now) {
        if (now.stage() == Payment.Stage.OVER && !now.equals(kept.get(session))) {
            try {
                JSON.writeValue(
                        file(session).toFile(),
                        JSON.createObjectNode()
                                .put("paid_micros", now.paidMicros())
                                .put("problem", now.problem()));
                kept.put(session, now);
            } catch (IOException e) {
                kept.remove(session); // so that it is tried again
            }
        }
    }

    public void forget(Hash session) throws IOException {
        kept.remove(session);
        Files.deleteIfExists(file(session));
    }
}
