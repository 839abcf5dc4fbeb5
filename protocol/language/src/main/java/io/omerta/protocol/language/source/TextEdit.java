package io.omerta.protocol.language.source;

import org.apiguardian.api.API;

/**
 * A replacement of text.
 *
 * @param span what goes; empty for an insertion
 * @param replacement what comes; empty for a deletion
 */
@API(status = API.Status.STABLE)
public record TextEdit(Span span, String replacement) {}
