package io.omerta.architecture.violations.seam.protocol.steward;

/** Something of the reserve of v2. */
public final class Payouts {}
