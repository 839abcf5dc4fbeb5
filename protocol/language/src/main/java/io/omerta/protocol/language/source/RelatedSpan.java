package io.omerta.protocol.language.source;

import org.apiguardian.api.API;

/**
 * Another place that a fault has to do with.
 *
 * @param span the place
 * @param message what is there: "opened here"
 */
@API(status = API.Status.STABLE)
public record RelatedSpan(Span span, String message) {}
