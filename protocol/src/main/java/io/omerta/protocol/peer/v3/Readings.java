package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.money.InvariantViolation;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What an owner can ask a ledger between two inputs. The answers are data, without words or names. */
public final class Readings {
    /** A signer floods with more statements than this in a day. A busy network has 5,000 sessions a day in all. */
    public static final int FLOOD_STATEMENTS = 10_000;

    private static final String OWNER = "account.owner";

    private final PeerId self;
    private final Map<String, PeerId> owner;
    private final LedgerNode node;
    private final Deals deals;
    private final OwnAccount own;
    private final Repeats repeats;
    private final Wallets wallets;
    private final PayRequests requests;

    Readings(NodeIdentity identity, LedgerNode node, Deals deals, StoredTrust trust, Store store) {
        this.self = identity.peerId();
        this.owner = ownerIn(store);
        this.node = node;
        this.deals = deals;
        this.own = new OwnAccount(self, node, deals, store);
        this.repeats = new Repeats(store);
        this.wallets = new Wallets(self, node, deals, trust, own);
        this.requests = new PayRequests(identity, node, store);
        node.watch(own);
        node.watch(repeats);
    }

    /** Names the account, since a sealed identity cannot be read without its passphrase. */
    private static Map<String, PeerId> ownerIn(Store store) {
        return store.summary(OWNER, Codec.TEXT, Codec.PEER);
    }

    /** Empty if no node has acted on the store. */
    static Optional<PeerId> owner(Store store) {
        return Optional.ofNullable(ownerIn(store).get(OWNER));
    }

    void advance() {
        if (owner.isEmpty()) {
            owner.put(OWNER, self);
        }
        own.bookIfDue();
    }

    Wallets wallets() {
        return wallets;
    }

    PayRequests requests() {
        return requests;
    }

    /**
     * @param transfersMax how many recent transfers to give, and as many older ones that tie up money
     * @param signedMicros by lock, the totals of the running sessions
     */
    public AccountSummary account(int transfersMax, Map<Hash, Long> signedMicros) {
        return wallets.summary(transfersMax, signedMicros);
    }

    /**
     * The owner's transfers, in the reverse of the order in which the node has heard of them.
     *
     * @param first null for the latest
     */
    public List<Transfer> transfers(@Nullable Hash first, int most) {
        return first == null ? own.recent(most) : own.from(first, most);
    }

    /** What the owner's account lacks for all of its entries to count. */
    public long debtMicros() {
        return wallets.debtMicros();
    }

    /** What a member has had of its grant, also under protocol v2. */
    public long grantReceivedMicros(PeerId member) {
        return grantReceivedMicros(node.history(), member);
    }

    static long grantReceivedMicros(History history, PeerId member) {
        Base base = history.terms().base();
        Base.Opening opening = base == null ? null : base.opening(member);
        return history.ledger().account(member).grantMicros() + (opening == null ? 0 : opening.grantHadMicros());
    }

    /** The same for all that have had any. */
    public SortedMap<PeerId, Long> grantsReceivedMicros() {
        SortedMap<PeerId, Long> micros = new TreeMap<>();
        node.history().ledger().accounts().keySet().forEach(member -> micros.put(member, grantReceivedMicros(member)));
        micros.values().removeIf(received -> received == 0);
        return micros;
    }

    /** What can be checked without reading the history: no ledger holds more than was created, and the own account adds up. */
    public List<InvariantViolation> checkSums() {
        List<String> faults = new ArrayList<>();
        for (Ledger ledger : List.of(node.history().ledger(), node.history().firm())) {
            long lockedMicros = 0;
            for (Account account : ledger.accounts().values()) {
                long feesMicros = account.counted() * node.history().terms().feeMicros();
                lockedMicros += account.grantMicros() + account.carriedMicros() - account.balanceMicros() - feesMicros;
            }
            if (lockedMicros < 0 || ledger.accounts().values().stream().anyMatch(each -> each.balanceMicros() < 0)) {
                faults.add("a balance is negative, or balances and fees exceed the grants");
            }
        }
        if (!account(0, Collections.emptyMap()).addsUp()) {
            faults.add("this node's balance is not the sum of its payments");
        }
        return faults.stream()
                .map(fault -> new InvariantViolation(Invariant.MONEY_ADDS_UP, fault))
                .toList();
    }

    /** @param origin a payment or lock that the node holds */
    public Transfer transfer(Fact.Entry origin) {
        return Transfer.of(origin, node.history(), node.archive(), deals);
    }

    /** Whether a payment was signed for a {@link LedgerCommand.Pay#request}. */
    public boolean isSigned(Hash request) {
        return requests.payment(request) != null;
    }

    /** That payment. A node that rebuilds a damaged history has the request before it has fetched the payment again. */
    public Optional<Transfer> payment(Hash request) {
        return Optional.ofNullable(requests.payment(request))
                .filter(node.archive()::holds)
                .map(this::transfer);
    }

    /** The payments and locks that this node has repeated in the last 14 days, without those whose id was paid already. */
    public List<Transfer> repeated(long nowMillis) {
        return repeats.recent(nowMillis).stream()
                .map(this::transfer)
                .filter(transfer -> transfer.state() != Transfer.State.DUPLICATE)
                .toList();
    }

    public Finality finality(long nowMillis) {
        return Finality.of(node, nowMillis);
    }

    /** The signers of over {@link #FLOOD_STATEMENTS} new statements on the last day with any. */
    public SortedMap<PeerId, Integer> floods() {
        SortedMap<PeerId, Integer> floods = new TreeMap<>();
        for (Map.Entry<PeerId, Integer> signer : node.signers().entrySet()) {
            if (signer.getValue() > FLOOD_STATEMENTS) {
                floods.put(signer.getKey(), signer.getValue());
            }
        }
        return floods;
    }

    /** Whether the owner has set this peer's trust limit, which replaces the trust that admission grants. */
    public boolean hasOwnLimit(PeerId peer) {
        return wallets.trust().isSetByOwner(peer);
    }

    private Transfer transfer(Hash origin) {
        return transfer((Fact.Entry) requireNonNull(node.history().fact(origin)));
    }
}
