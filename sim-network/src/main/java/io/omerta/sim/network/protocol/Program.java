package io.omerta.sim.network.protocol;

import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.machine.TransactionSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A protocol file, compiled. Equal if the texts and the values of parameters are.
 *
 * @param texts of the file and of those that it imports
 * @param parameters other values than those of the file, as written
 * @param imports finds the imported files again, as they were read
 */
record Program(List<String> texts, List<String> parameters, TransactionSpec transaction, ImportSource imports) {
    Program {
        texts = List.copyOf(texts);
        parameters = List.copyOf(parameters);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Program that && texts.equals(that.texts) && parameters.equals(that.parameters);
    }

    @Override
    public int hashCode() {
        return texts.hashCode();
    }
}
