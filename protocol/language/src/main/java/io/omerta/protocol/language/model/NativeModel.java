package io.omerta.protocol.language.model;

import io.omerta.protocol.language.source.Span;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A function that the host supplies.
 *
 * @param library where the host finds it
 */
@API(status = API.Status.STABLE)
public record NativeModel(
        String name, List<VariableModel> parameters, Type result, boolean optionalResult, String library, Span span) {
    public NativeModel {
        // Looked up at every call.
        name = name.intern();
        library = library.intern();
        parameters = List.copyOf(parameters);
    }

    /** Whether it asks if an input is taken by a revision of the rules: the journal answers that, and no owner. */
    public boolean asksForRevision() {
        return library.equals("omerta.revision") && name.equals("is_revised") && parameters.size() == 1;
    }
}
