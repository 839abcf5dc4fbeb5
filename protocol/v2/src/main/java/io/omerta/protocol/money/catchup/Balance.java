package io.omerta.protocol.money.catchup;

import io.omerta.protocol.wire.Hash;

/**
 * What a juror reports of an account.
 *
 * @param last its last confirmed lock, or the hash that its first lock names as the previous one
 */
public record Balance(Hash last, long freeMicros) {}
