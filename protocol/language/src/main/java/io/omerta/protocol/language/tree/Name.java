package io.omerta.protocol.language.tree;

import io.omerta.protocol.language.source.Span;
import org.apiguardian.api.API;

/**
 * A name where it is declared or referred to.
 *
 * @param text as written
 * @param span where
 */
@API(status = API.Status.STABLE)
public record Name(String text, Span span) {
    @Override
    public String toString() {
        return text;
    }
}
