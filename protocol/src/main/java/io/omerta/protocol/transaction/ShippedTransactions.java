package io.omerta.protocol.transaction;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.tree.TransactionId;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The transactions that come with the program, as sources among its resources. */
@API(status = API.Status.STABLE)
public enum ShippedTransactions {
    /** Funds are locked for a session by agreement of witnesses. */
    ESCROW_LOCK("00", "00_escrow_lock/transaction"),
    /** Witnesses watch the session and attest how long it lasted. */
    CABAL_ATTESTATION("01", "01_cabal_attestation/transaction"),
    /** The escrow of a session is divided. */
    SETTLEMENT("02", "02_settlement/transaction"),
    /** Witnesses tell what a peer's chain says. */
    STATE_QUERY("03", "03_state_query/transaction"),
    /** A peer's chain is read and verified to its head. */
    STATE_AUDIT("04", "04_state_audit/transaction"),
    /** A cabal that nobody chose audits a peer whose turn it is. */
    HEALTH_CHECK("05", "05_health_check/transaction"),
    /** A cabal makes the value that decides the draws of the next epoch. */
    BEACON("06", "06_beacon/transaction"),

    /** A consumer sets money aside, and its witnesses sign only one next lock. */
    MONEY_LOCK("00@2", "v2/00_escrow_lock"),
    /** A machine is paid for by the second, also while its consumer is away. */
    METERING("01@2", "v2/01_attestation"),
    /** A provider is paid what its consumer has signed, and the rest is free. */
    CLOSING("02@2", "v2/02_settlement"),
    /** Believed peers tell which locks count, and an account shows its locks. */
    WORDS("03@2", "v2/03_state_query"),
    /** Statements are gathered, which convict a liar or nobody. */
    EVIDENCE("04@2", "v2/04_state_audit"),
    /** An account asks its witnesses whether they are there. */
    WITNESS_HEALTH("05@2", "v2/05_health_check"),
    /** A provider closes a lock for its newest receipt, however late. */
    CLOSING_V3("02@3", "v3/02_settlement"),
    /** A peer shows an account's entries and their testimony. */
    ENTRIES("03@3", "v3/03_state_query"),
    /** Two ledgers are compared, and forks and double testimony are proven. */
    COMPARISON("04@3", "v3/04_state_audit");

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

    /** The transactions of a version, in the order of their ids. Version 3 shares 00, 01 and 05 with version 2. */
    public static List<ShippedTransactions> ofVersion(int version) {
        if (version == 3) {
            return List.of(MONEY_LOCK, METERING, CLOSING_V3, ENTRIES, COMPARISON, WITNESS_HEALTH);
        }
        return Arrays.stream(values())
                .filter(shipped -> TransactionId.version(shipped.id) == version)
                .toList();
    }

    /** Whether an id is that of {@link #CLOSING} or {@link #CLOSING_V3}, whose consumers and providers have the same triggers. */
    public static boolean isClosing(String id) {
        return CLOSING.id.equals(id) || CLOSING_V3.id.equals(id);
    }

    /** As sessions and envelopes name it: {@code 00}, or {@code 00@2} for the second version. */
    public String id() {
        return id;
    }

    public Source source() {
        return read(path).orElseThrow(() -> new IllegalStateException("the program lacks its resource " + path));
    }

    public static ImportSource imports() {
        return IMPORTS;
    }

    /** Tells programs which roles look after the locks of others: witnesses, meters and keepers. */
    public static Programs withRoomForLocks(Programs programs) {
        return programs.withRoomForLocks(MONEY_LOCK.id, "Witness")
                .withRoomForLocks(METERING.id, "Meter")
                .withRoomForLocks(CLOSING.id, "Witness");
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
