package io.omerta.scenarios.load.session;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.explore.setup.ParameterText;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.machine.TransactionSpec;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compiled transactions that readings of scenarios share, and with them the classes that their busy parts have become. */
final class CompiledModels {
    /** Of the very same model: comparing two would take about as long as compiling one. */
    private record Made(ProtocolModel model, Map<String, String> parameters) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Made that && model == that.model && parameters.equals(that.parameters);
        }

        @Override
        public int hashCode() {
            return 31 * model.id().hashCode() + parameters.hashCode();
        }
    }

    private static final Map<Made, TransactionSpec> COMPILED = Collections.synchronizedMap(new RecentlyUsed<>(64));

    private CompiledModels() {}

    /** @param parameters other values than those of the file, as {@link ParameterText} reads them; not changed afterwards */
    static TransactionSpec of(ProtocolModel model, Map<String, String> parameters) {
        Made made = new Made(model, parameters);
        TransactionSpec compiled = COMPILED.get(made);
        if (compiled == null) {
            compiled = TransactionSpec.compile(model, ParameterText.read(model, parameters));
            COMPILED.put(made, compiled);
        }
        return compiled;
    }
}
