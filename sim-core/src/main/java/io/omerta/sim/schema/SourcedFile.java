package io.omerta.sim.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Declares what every file of figures says about itself. A credit in such a file stands for a US dollar. */
public final class SourcedFile {
    private static final Key<String> NAME =
            Key.required("name", TextSchema.key("an identifier", "my-figures"), "Identifier of the data set.");
    private static final Key<String> TITLE =
            Key.required("title", TextSchema.free("text", "My figures"), "A one-line title.");
    private static final Key<String> SOURCE =
            Key.required("source", TextSchema.free("text", "price list of a provider"), "Source of the data.");
    private static final Key<String> DATE =
            Key.required("date", TextSchema.free("text", "June 2026"), "Date of the data.");
    private static final Key<String> LICENCE =
            Key.required("licence", TextSchema.free("text", "figures only"), "Licence of the data.");

    private SourcedFile() {}

    /** A file with these keys after those about itself. */
    public static <T> ObjectSchema<T> of(String noun, List<Key<?>> keys, Function<Fields, T> binder) {
        List<Key<?>> all = new ArrayList<>(List.of(NAME, TITLE, SOURCE, DATE, LICENCE));
        all.addAll(keys);
        return ObjectSchema.of(noun, all, binder);
    }
}
