package io.omerta.protocol.money;

/**
 * All that a peer knows of its ledger, whichever protocol version the network runs. It has four faces: {@link LedgerInputs} for the
 * host, {@link #natives} for sessions, {@link LedgerReading} for owners and checks, and the {@link #provider provider's view}.
 *
 * <p>A ledger is a state machine without I/O: its behaviour follows from its inputs in their order, and its state after a restart from
 * its journal. Mutable; owned by one thread.
 */
public interface PeerLedger extends LedgerInputs, LedgerReading {
    SessionCalls natives();

    ProviderView provider();
}
