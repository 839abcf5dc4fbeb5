package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;

/**
 * What a provider can show for a lock: a receipt that the consumer has signed; or, if it is the last, a closing, of which the
 * provider has signed that there will be none above it.
 *
 * @param lock what it is a claim on
 * @param totalMicros all that is owed so far, at least 0; what is above the amount of the lock counts for nothing
 */
public record Claim(Hash lock, long totalMicros, boolean isLast) {}
