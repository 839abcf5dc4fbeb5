package io.omerta.architecture.violations.seam.protocol.v1;

/** Something of v1. */
public final class Escrow {}
