package io.omerta.architecture.violations.seam.protocol.money.books;

/** Something of the ledger of v2. */
public final class Balances {}
