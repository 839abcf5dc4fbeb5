package io.omerta.protocol.envelope;

import org.apiguardian.api.API;

/**
 * The type of {@link Envelope#payload()}. It has no instances.
 *
 * @deprecated an envelope carries only its encoded {@link Envelope#body()}
 */
@Deprecated
@API(status = API.Status.STABLE)
public final class SentPayload {
    private SentPayload() {}
}
