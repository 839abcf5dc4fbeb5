package io.omerta.node.rent.payment;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.file.DurableFile;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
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

    private static Path file(Path folder, Hash session) {
        return folder.resolve(session.toHex() + ".bill");
    }

    /** Takes up what an earlier life has kept. Without a bill the whole price is reckoned with. */
    public void read(Hash session) {
        stored(folder, session).ifPresentOrElse(bill -> kept.put(session, bill), () -> kept.remove(session));
    }

    /** A bill that cannot be read is as none. */
    public static Optional<Payment.Standing> stored(Path folder, Hash session) {
        try {
            return Optional.of(JSON.readTree(file(folder, session).toFile()))
                    .filter(json -> json.path("paid_micros").isIntegralNumber())
                    .map(json -> new Payment.Standing(
                            Payment.Stage.OVER,
                            json.path("problem").asText(),
                            json.path("paid_micros").asLong()));
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    public static void store(Path folder, Hash session, Payment.Standing bill) throws IOException {
        DurableFile.write(
                file(folder, session),
                JSON.writeValueAsBytes(JSON.createObjectNode()
                        .put("paid_micros", bill.paidMicros())
                        .put("problem", bill.problem())));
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
                store(folder, session, now);
                kept.put(session, now);
            } catch (IOException e) {
                kept.remove(session); // so that it is tried again
            }
        }
    }

    public void forget(Hash session) throws IOException {
        kept.remove(session);
        Files.deleteIfExists(file(folder, session));
    }
}
