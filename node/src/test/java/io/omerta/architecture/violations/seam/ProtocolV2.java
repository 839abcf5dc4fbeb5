package io.omerta.architecture.violations.seam;

import io.omerta.architecture.violations.seam.protocol.money.books.Balances;
import io.omerta.architecture.violations.seam.protocol.steward.Payouts;

/** An adapter, which may use v2. */
interface ProtocolV2 {
    Balances balances();

    Payouts payouts();
}
