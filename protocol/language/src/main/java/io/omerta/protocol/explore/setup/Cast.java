package io.omerta.protocol.explore.setup;

import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whom and what the values that people write can name, see {@link ValueReader}. */
public interface Cast {
    /** The identity of a member, such as {@code Consumer} or {@code Witness[2]}, or null if there is none of that name. */
    @Nullable
    PeerId member(String name);

    /** The names of members, for messages; those of a crowd may be left out. */
    List<String> members();

    /** The identities of a role's members, or null if there is no such role. */
    @Nullable
    List<PeerId> role(String name);

    /**
     * What {@code known} stands for, and what a field has that is left out, or null if it has to be written.
     *
     * @param name of what it is for
     */
    @Nullable
    Value usual(String name, Type type);

    /** What a word stands for where a value of a type is due, or null if that is for the type to say. */
    default @Nullable Value word(String word, Type type) {
        return null;
    }
}
