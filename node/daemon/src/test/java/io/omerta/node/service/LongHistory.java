package io.omerta.node.service;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.DiskStore;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Gives a stopped founder the past of a busy network: 5,000 rentals a day among 100 accounts, one of them its own. All days but the last
 * are sealed, and have no testimony, as after a download.
 */
final class LongHistory {
    private static final int STATEMENTS_A_DAY = 10_000;
    private static final long DAY_MILLIS = 86_400_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Identity> accounts = new ArrayList<>();
    private final Map<PeerId, Hash> heads = new HashMap<>();
    private final List<ByteString> signed = new ArrayList<>();

    private final long nowMillis = System.currentTimeMillis();
    private final DiskStore store;
    private final PeerLedger ledger;

    private LongHistory(LivePeer.Self self, DiskStore store, boolean isGenuine) {
        Reader reader = new Reader(self.terms().network(), self.identity().hasher(), (signer, hash, signature) -> true);
        while (accounts.size() < 100) {
            Signer signer =
                    accounts.isEmpty() ? self.identity().signer() : new Ed25519Signer(KeyPair.ofPrivateKey(bytes(32)));
            accounts.add(new Identity(reader, isGenuine ? signer : forger(signer.peerId())));
        }
        this.store = store;
        this.ledger = LedgerSetup.of(reader, store, accounts.get(0).id, 0).open(self.identity(), MoneyObserver.none());
        ledger.node().fallSilent();
    }

    /** @param isGenuine whether the signatures are real, and not just as long. Only then can another node take the history. */
    static void write(NodeFolder folder, int statements, boolean isGenuine, LongConsumer progress) {
        fill(folder, isGenuine, history -> history.rentForDays(statements, progress));
    }

    /** Payments of the founder itself, without testimony or seal. */
    static void writeUnsealed(NodeFolder folder, int payments) {
        fill(folder, false, history -> history.pay(payments));
    }

    private static void fill(NodeFolder folder, boolean isGenuine, Consumer<LongHistory> past) {
        LivePeer.Self self =
                PeerSetup.running(folder, folder.identity(null, new SecureRandom()), NodeConfig.read(folder.config()));
        try (DiskStore store = DiskStore.open(folder.root())) {
            LongHistory history = new LongHistory(self, store, isGenuine);
            past.accept(history);
            history.deliver();
            if (!history.ledger.node().refusals().isEmpty()) {
                throw new IllegalStateException(
                        "refused: " + history.ledger.node().refusals());
            }
        }
    }

    private void deliver() {
        ledger.node().links().takeAgain(signed, nowMillis);
        ledger.advance(nowMillis);
        store.commit();
        signed.clear();
    }

    private void pay(int payments) {
        Identity founder = accounts.get(0);
        Hash head = ledger.node().history().ledger().head(founder.id);
        for (int made = 0; made < payments; made++) {
            head = give(founder.author.payment(head, accounts.get(1).id, 1, nowMillis));
        }
    }

    private void rentForDays(int statements, LongConsumer progress) {
        Identity steward = accounts.get(0);
        History history = ledger.node().history();
        // A steward has two chains, and seals belong to the one without witnesses.
        Hash head = history.heads(steward.id).stream()
                .filter(end -> history.fact(end) instanceof Fact.StewardAct act && !act.isWitnessed())
                .findFirst()
                .orElse(null);
        for (Identity account : accounts.subList(1, accounts.size())) {
            head = give(steward.author.firstAdmission(head, account.id, V3Network.GRANT_MICROS));
        }
        List<Hash> unsealed = new ArrayList<>();
        for (int made = 0; made < statements; made += 2) {
            if (unsealed.size() == STATEMENTS_A_DAY) {
                for (int first = 0; first < unsealed.size(); first += 1_000) {
                    head = give(steward.author.seal(head, unsealed.subList(first, first + 1_000)));
                    deliver();
                }
                unsealed.clear();
                progress.accept(made);
            }
            unsealed.addAll(rent(nowMillis - (statements - made) * (DAY_MILLIS / STATEMENTS_A_DAY)));
        }
    }

    private List<Hash> rent(long startMillis) {
        int payer = random.nextInt(accounts.size());
        Identity consumer = accounts.get(payer);
        Identity provider = accounts.get((payer + 1 + random.nextInt(accounts.size() - 1)) % accounts.size());
        Hash lock = give(consumer.lock(heads.get(consumer.id), provider.id, 10_000, startMillis));
        heads.put(consumer.id, lock);
        return List.of(lock, give(provider.closing(lock, consumer, 1 + random.nextInt(9_999))));
    }

    private Hash give(Statement statement) {
        signed.add(statement.bytes());
        if (signed.size() == 1_000) {
            deliver();
        }
        return statement.id();
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private Signer forger(PeerId id) {
        return new Signer() {
            @Override
            public PeerId peerId() {
                return id;
            }

            @Override
            public Signature sign(Hash message) {
                return Signature.of(bytes(Signature.BYTES));
            }
        };
    }
}
