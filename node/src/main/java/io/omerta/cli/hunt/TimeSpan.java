package io.omerta.cli.hunt;

import io.omerta.node.config.Quantity;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a time that may be spent, such as 5min. */
final class TimeSpan implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        try {
            return Duration.ofNanos(Math.multiplyExact(Quantity.millis(text), 1_000_000));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new TypeConversionException("'" + text + "' is not a time above 0 such as 30s, 5min or 1h");
        }
    }
}
