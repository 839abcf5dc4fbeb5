package io.omerta.protocol.transaction;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The transactions that come with the program, as sources among its resources. */
@API(status = API.Status.STABLE)
public enum ShippedTransactions {
    /** A consumer sets money aside for one provider. */
    MONEY_LOCK("00@2", "v2/00_escrow_lock"),
    /** A machine is paid for by the second, also while its consumer is away. */
    METERING("01@2", "v2/01_attestation"),
    /** A provider closes a lock for its newest receipt, however late. */
    CLOSING_V3("02@3", "v3/02_settlement"),
    /** A peer shows an account's entries and their testimony. */
    ENTRIES("03@3", "v3/03_state_query"),
    /** Two ledgers are compared, and forks and double testimony are proven. */
    COMPARISON("04@3", "v3/04_state_audit"),
    /** An account asks its witnesses whether they are there. */
    WITNESS_HEALTH("05@2", "v2/05_health_check");

    private static final String EXTENSION = ".omt";

    /** Finds what the shipped transactions import, and each other. */
    private static final ImportSource IMPORTS = new ImportSource() {
        @Override
        public Optional<Source> find(List<String> path) {
            return read(String.join("/", path) + EXTENSION);
        }

        @Override
        public Optional<Source> transaction(String id) {
            for (ShippedTransactions shipped : values()) {
                if (shipped.id.equals(id)) {
                    return Optional.of(shipped.source());
                }
            }
            return Optional.empty();
        }
    };

    private final String id;
    private final String path;

    ShippedTransactions(String id, String file) {
        this.id = id;
        this.path = file + EXTENSION;
    }

    /** As sessions and envelopes name it: its number and its version, such as {@code 00@2}. */
    public String id() {
        return id;
    }

    public Source source() {
        return read(path).orElseThrow(() -> new IllegalStateException("the program lacks its resource " + path));
    }

    public static ImportSource imports() {
        return IMPORTS;
    }

    /** Tells programs which role looks after the locks of others. */
    public static Programs withRoomForLocks(Programs programs) {
        return programs.withRoomForLocks(METERING.id, "Meter");
    }

    /** The transaction with the parameters of its file. */
    public TransactionSpec compile() {
        return TransactionSpec.compile(model());
    }

    /** The meaning of the file. */
    public ProtocolModel model() {
        return Checker.meaningOfChecked(source(), IMPORTS);
    }

    /** Whether a transaction is this one, perhaps with other parameters. */
    public boolean is(TransactionSpec transaction) {
        return transaction.model().id().equals(id);
    }

    /**
     * This one among others.
     *
     * @throws IllegalArgumentException if it is not there
     */
    public TransactionSpec among(List<TransactionSpec> transactions) {
        return transactions.stream()
                .filter(this::is)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("transaction " + id + " is needed"));
    }

    private static Optional<Source> read(String path) {
        try (InputStream stream = ShippedTransactions.class.getResourceAsStream(path)) {
            return stream == null
                    ? Optional.empty()
                    : Optional.of(Source.decode("protocol/" + path, stream.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the program's resource " + path, e);
        }
    }
}
