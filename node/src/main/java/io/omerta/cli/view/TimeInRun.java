package io.omerta.cli.view;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.schema.Quantities;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a time since the beginning of a run, in the units of scenarios, as nanoseconds. */
final class TimeInRun implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        Quantities read = Quantities.of(List.of(text.equals("0") ? "0 s" : text, "1 ns"));
        double nanos = read == null ? -1 : read.values().get(0) / read.values().get(1);
        if (nanos < 0 || nanos > EventKernel.MAX_TIME_NANOS) {
            throw new TypeConversionException(
                    "'" + text + "' is not a time in a run, such as 0, 90s, 20min, 1.5h or 3d");
        }
        return Math.round(nanos);
    }
}
