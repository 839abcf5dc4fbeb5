package io.omerta.scenarios.builtin;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Parameters that restate a rule of the books of money. Those are a program, and do not read the protocol files. */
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
                    WarningId.UNUSED_SETTING,
                    "the parameter " + name + (isRead ? " changes only the sessions' state machines" : " has no effect")
                            + ": the ledgers use " + text);
        }
    }

    private static final List<Fixed> ALL = List.of(
            Fixed.seconds("HOUR", 3_600, false),
            Fixed.count("CABAL", 5, false),
            Fixed.count("WITNESSES_SIGN", 4, true),
            Fixed.count("METERS_SIGN", 3, true),
            Fixed.seconds("SESSION_MAX", 86_400, true),
            Fixed.seconds("CLAIMED_FOR", 7_200, true),
            Fixed.seconds("AHEAD_MAX", 60, true),
            Fixed.seconds("CLOCK_SKEW", 60, true),
            Fixed.count("ASKED_MAX", 64, true),
            Fixed.seconds("QUERY_TIMEOUT", 30, true));

    private FixedParameters() {}

    /** A warning for each that a protocol has changed. */
    static List<Warning> warnings(SessionProtocol protocol) {
        List<TransactionSpec> transactions = protocol.transactions();
        return ALL.stream()
                .filter(fixed -> transactions.stream().anyMatch(fixed::isChangedIn))
                .map(Fixed::warning)
                .toList();
    }
}
