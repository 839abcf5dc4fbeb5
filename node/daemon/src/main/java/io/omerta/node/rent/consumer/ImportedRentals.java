package io.omerta.node.rent.consumer;

import io.omerta.node.rent.payment.Bills;
import io.omerta.node.rent.payment.Payment;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Writes the bills of the rentals that an import ends, since their sessions are gone. What they have cost still counts for their jobs. */
public final class ImportedRentals {
    private static final String ENDED = "it ended with the upgrade of this node";

    private ImportedRentals() {}

    /** @param signedMicros by session */
    public static void bill(Path folder, Map<Hash, Long> signedMicros) throws IOException {
        for (Rented rented : Files.isDirectory(folder) ? Rented.readAll(folder) : List.<Rented>of()) {
            Hash session = RentalState.read(folder, rented).current.session();
            if (rented.microsPerHour() > 0 && Bills.stored(folder, session).isEmpty()) {
                Bills.store(
                        folder,
                        session,
                        new Payment.Standing(Payment.Stage.OVER, ENDED, signedMicros.getOrDefault(session, 0L)));
            }
        }
    }
}
