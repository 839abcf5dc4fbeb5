package io.omerta.scenarios.builtin;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Parameters that restate the format of locks and receipts. Ledgers do not read that from the protocol files. */
final class FixedParameters {
    /**
     * @param value milliseconds, or a count
     * @param isRead whether any machine reads it
     */
    private record Fixed(String name, long value, String text, boolean isRead) {
        static Fixed seconds(String name, long seconds, boolean isRead) {
            return new Fixed(name, TimeUnit.SECONDS.toMillis(seconds), seconds + " s", isRead);
        }

        static Fixed count(String name, long count, boolean isRead) {
            return new Fixed(name, count, Long.toString(count), isRead);
        }

        boolean isChangedIn(TransactionSpec transaction) {
            return transaction.model().parameters().stream()
                            .anyMatch(parameter -> parameter.name().equals(name))
                    && !transaction.parameter(name).equals(new Value.Int(value));
        }

        Warning warning() {
            return new Warning(
                    WarningId.NEVER_RAN,
                    "the parameter " + name + (isRead ? " changes only the sessions' state machines" : " has no effect")
                            + ": the ledgers use " + text + "; leave it at that");
        }
    }

    private static final List<Fixed> ALL = List.of(
            Fixed.seconds("HOUR", 3_600, false),
            Fixed.count("CABAL", 5, false),
            Fixed.count("METERS_SIGN", 3, true),
            Fixed.seconds("SESSION_MAX", 86_400, true));

    private FixedParameters() {}

    /** A finding for each that a protocol has changed: the run is not one of that protocol, and so inconclusive. */
    static List<Warning> warnings(SessionProtocol protocol) {
        List<TransactionSpec> transactions = protocol.transactions();
        return ALL.stream()
                .filter(fixed -> transactions.stream().anyMatch(fixed::isChangedIn))
                .map(Fixed::warning)
                .toList();
    }
}
