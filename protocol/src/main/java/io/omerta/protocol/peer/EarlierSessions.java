package io.omerta.protocol.peer;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.JournalCompaction;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionsLeftBehind;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is left of the sessions that were journalled under the transactions of release 0.5. A journal holds inputs, so only the texts of
 * that time, which are in the folder {@code earlier}, give the same chain. No such session goes on: an open rental is closed for its last
 * receipt.
 *
 * @param remainders entries that give the chain and the ended sessions under any rules
 * @param dueClosings of the open rentals; none once the journal has an entry under the present rules, since they are the first
 */
record EarlierSessions(List<byte[]> remainders, List<SessionCommand> dueClosings) {
    /** Null for the transactions that have not changed. */
    private static @Nullable String fileOf(String id) {
        if (id.equals(ShippedTransactions.MONEY_LOCK.id())) {
            return "00_escrow_lock";
        }
        return id.equals(ShippedTransactions.METERING.id()) ? "01_attestation" : null;
    }

    static final ImportSource TEXTS = new ImportSource() {
        @Override
        public Optional<Source> find(List<String> path) {
            return Optional.of(read(String.join("/", path)));
        }

        @Override
        public Optional<Source> transaction(String id) {
            String file = fileOf(id);
            return file != null
                    ? Optional.of(read(file))
                    : ShippedTransactions.imports().transaction(id);
        }
    };

    private static final String CLOSING = ShippedTransactions.CLOSING_V3.id();

    static EarlierSessions of(Peer.Setup setup, PeerJournal journal) {
        List<byte[]> entries = journal.earlierSessions();
        if (!JournalCompaction.hasInputs(entries)) {
            return new EarlierSessions(entries, List.of());
        }
        SessionHost.Setup earlier = replaying(setup);
        SessionHost host = new SessionHost(earlier, SessionObserver.none());
        host.on(0, new Input.Start(entries), new NoEffects());
        Map<SessionKey, SessionCommand> closings = new LinkedHashMap<>();
        for (SessionKey key : host.liveSessions()) {
            // Transaction 02 begins where 01 ends, and its total is the later one.
            closing(key, requireNonNull(host.configuration(key)))
                    .ifPresent(closing -> closings.merge(
                            closing.session(),
                            closing,
                            (one, other) -> key.transaction().equals(CLOSING) ? other : one));
        }
        return new EarlierSessions(
                SessionsLeftBehind.journal(
                        earlier,
                        entries,
                        List.of(),
                        key -> closings.containsKey(key) || RestoredJournal.claimsIncome(key)),
                journal.sessions().isEmpty() ? List.copyOf(closings.values()) : List.of());
    }

    /** The entries of all sessions of a journal, for the present rules. */
    List<byte[]> beforeThoseOf(PeerJournal journal) {
        return LazyEntries.concat(remainders, journal.sessions());
    }

    /** What replays the earlier entries. */
    static SessionHost.Setup replaying(Peer.Setup setup) {
        return Peer.replaying(
                setup,
                setup.transactions().stream().map(EarlierSessions::earlier).toList());
    }

    /** With the parameters that the network's terms have set. */
    private static TransactionSpec earlier(TransactionSpec present) {
        String file = fileOf(present.model().id());
        if (file == null) {
            return present;
        }
        return present.withModel(Checker.meaningOfChecked(read(file), TEXTS));
    }

    /** What a party calls of transaction 02 when its machine of a rental ends. */
    private static Optional<SessionCommand.Trigger> closing(SessionKey key, Configuration machine) {
        boolean isOfRental = key.transaction().equals(ShippedTransactions.METERING.id())
                || key.transaction().equals(CLOSING);
        if (!isOfRental || List.of("IDLE", "CLOSED").contains(machine.state().name())) {
            return Optional.empty();
        }
        SessionKey closing = new SessionKey(CLOSING, key.session(), key.role());
        return switch (key.role()) {
            case "Consumer" -> Optional.of(new SessionCommand.Trigger(
                    closing,
                    "close",
                    Stream.of("salt", "provider", "whole", "lock_hash", "total")
                            .map(machine::variable)
                            .toList()));
            case "Provider" -> Optional.of(new SessionCommand.Trigger(
                    closing,
                    "finish",
                    List.of(machine.variable("consumer"), machine.variable("lock_hash"), new Value.Int(0))));
            default -> Optional.empty();
        };
    }

    private static Source read(String name) {
        String path = "earlier/" + name + ".omt";
        try (InputStream stream = EarlierSessions.class.getResourceAsStream(path)) {
            return Source.decode(path, requireNonNull(stream, path).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the program's resource " + path, e);
        }
    }
}
