package io.omerta.protocol.session;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.apiguardian.api.API;

/**
 * Where a native function is called.
 *
 * @param nowMillis by the node's clock
 * @param chain of the node
 * @param segments reads the chains of others for the node
 */
@API(status = API.Status.STABLE)
public record NativeCall(PeerId self, Hash session, long nowMillis, OwnChain chain, SegmentReader segments) {}
