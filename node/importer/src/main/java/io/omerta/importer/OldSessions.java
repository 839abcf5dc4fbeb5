package io.omerta.importer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionsLeftBehind;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Rebuilds a node's chain from the inputs of its sessions. Each input is stored with the answers that it got, so nobody is asked. */
final class OldSessions {
    /** Those of every release. With others, a replay could refuse a session that the node has run. */
    private static final SessionLimits LIMITS =
            new SessionLimits(256, true, 16, 256, 4096, 512 << 10, 256 << 10, 4 << 20);

    private final List<byte[]> withoutInputs;
    private final Chain chain;
    private final Map<Hash, Long> rentalMicros;

    OldSessions(NodeIdentity self, Chain first, OldTerms terms, JournalParts.Part entries) {
        SessionHost.Setup setup = new SessionHost.Setup(
                self,
                first,
                OldTransactions.of(terms, self),
                peer -> OptionalInt.of(0),
                new SettledTrust(new Settlements(self)),
                NativeLibrary.empty(),
                LIMITS);
        // No session goes on: it would repeat its decisions on another ledger.
        List<byte[]> left = entries.read(inputs -> SessionsLeftBehind.journal(setup, inputs, List.of(), key -> false));
        SessionHost host = new SessionHost(setup, SessionObserver.none());
        host.on(0, new Input.Start(left), new NoEffects());
        this.withoutInputs = left;
        this.chain = host.chain();
        this.rentalMicros = RentalCosts.of(setup, entries.read(inputs -> inputs));
    }

    /** Entries from which a host without the old transactions restores the same chain. */
    List<byte[]> withoutInputs() {
        return withoutInputs;
    }

    Chain chain() {
        return chain;
    }

    Map<Hash, Long> rentalMicros() {
        return rentalMicros;
    }

    /** Gives a reader all blocks, those of the archive too, and blames the block for a failure. */
    static void forEachBlock(Chain chain, Consumer<Block> reader) {
        chain.history().forEach(block -> {
            try {
                reader.accept(block);
            } catch (RuntimeException e) {
                throw new ImportException("block " + block.height() + " of the chain cannot be read", e);
            }
        });
    }
}
