package io.omerta.protocol.money.statement;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.wire.Struct;

/**
 * A receipt, by the consumer or by meters, or a closing, whose signatures are true.
 *
 * @param struct as it travels
 */
public record SignedClaim(Claim claim, Struct struct) {}
