package io.omerta.architecture.violations.seam;

import io.omerta.architecture.violations.seam.protocol.money.books.Balances;

/** Chooses a ledger, and uses more than its setup. */
interface Club {
    Balances balances();
}
