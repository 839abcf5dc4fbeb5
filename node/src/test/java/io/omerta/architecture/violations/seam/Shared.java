package io.omerta.architecture.violations.seam;

import io.omerta.architecture.violations.seam.protocol.v1.Escrow;

/** Breaks both rules. */
interface Shared {
    Escrow escrow();

    ProtocolV1 adapter();
}
