package io.omerta.architecture.violations.seam;

import io.omerta.architecture.violations.seam.protocol.money.books.Balances;
import io.omerta.architecture.violations.seam.protocol.steward.Payouts;
import io.omerta.architecture.violations.seam.protocol.v1.Escrow;

/** Breaks every rule for shared code. */
interface Shared {
    Escrow escrow();

    ProtocolV1 adapter();

    Balances balances();

    Payouts payouts();
}
