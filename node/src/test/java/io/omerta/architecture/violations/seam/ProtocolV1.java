package io.omerta.architecture.violations.seam;

import io.omerta.architecture.violations.seam.protocol.v1.Escrow;

/** An adapter, which may use v1. */
interface ProtocolV1 {
    Escrow escrow();
}
