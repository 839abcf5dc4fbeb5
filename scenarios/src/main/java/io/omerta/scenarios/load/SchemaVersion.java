package io.omerta.scenarios.load;

import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Resolved;
import java.util.LinkedHashMap;
import java.util.Map;

/** The version of a scenario or suite file. Every version is read as the present one, and written out as that. */
final class SchemaVersion {
    private static final long PRESENT = 3;

    static final Key<Long> KEY = Key.required(
            "schema_version",
            new IntegerSchema(1, PRESENT, PRESENT),
            "Version of the file format: 3. Files with 1 or 2 are read as 3.");

    private SchemaVersion() {}

    /** A file that was read, with the present version in place of its own. */
    static <T> SchemaNode.Bound<T> present(SchemaNode.Bound<T> file) {
        Map<String, Resolved> keys = new LinkedHashMap<>(((Resolved.Fields) file.resolved()).fields());
        keys.put(KEY.name(), new Resolved.Value(Long.toString(PRESENT)));
        return new SchemaNode.Bound<>(file.value(), new Resolved.Fields(keys));
    }
}
