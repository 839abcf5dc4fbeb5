package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.RestoredAccount;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.steward.Stewardship;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a restore that runs within the peer, after {@link ChainRecovery}. It asks every peer that it knows of for the account's last
 * lock, and tells traces of the lost node from a second running one. {@link RestoredAccount} decides what may be signed meanwhile.
 */
public final class Recovery {
    private static final long TIMER = -20;
    private static final String CONFIRM = "confirm-restore";
    private static final long FIRST_RETRY_MILLIS = 2_000;
    private static final long RETRY_MILLIS_MAX = 60_000;

    /** An older program does not list its peers. Its gossip shows them within this time. */
    private static final long GOSSIP_MILLIS = 180_000;

    /** Peers that one round asks. */
    private static final int ASKED_MAX = 32;

    /** Only a journal can say so. Kept here because every input asks. */
    private boolean wasRestored;

    private final PeerParts parts;
    private final PeerId self;
    private final LockFetches fetches;
    private final Set<PeerId> neighbours = new TreeSet<>();

    /** An answer costs up to 256 signature checks, so each question admits one. */
    private final Set<PeerId> questioned = new TreeSet<>();

    private long retryMillis = FIRST_RETRY_MILLIS;
    private long concludesMillis;
    private int asked;
    private @Nullable Hash comparedLock;

    Recovery(PeerParts parts) {
        this.parts = parts;
        this.self = parts.setup.identity().peerId();
        this.fetches = new LockFetches(parts.setup.identity());
    }

    /** The input by which the owner lets a restored peer sign locks although some peers have not answered. */
    public static Input.Command confirmation() {
        return new Input.Command(CONFIRM, new byte[0]);
    }

    /** See {@link RestoredAccount#formerMillis}. */
    public static long formerMillis(Peer peer) {
        return account(peer).map(RestoredAccount::formerMillis).orElse(Long.MIN_VALUE);
    }

    /** Whether a restored peer still waits for the answers of others. */
    public static boolean isAsking(Peer peer) {
        return account(peer).filter(RestoredAccount::isAsking).isPresent();
    }

    /** Whether one of these statements proves that another node has locked this peer's money since a time. */
    public static boolean showAnotherSelf(Peer peer, List<byte[]> statements, long sinceMillis) {
        return ProtocolV2.money(peer)
                .filter(money -> statements.stream().anyMatch(each -> money.isOfAnotherSelf(each, sinceMillis)))
                .isPresent();
    }

    static boolean isForgottenLock(Peer peer, byte[] statement) {
        return account(peer)
                .filter(account -> account.isForgottenLock(statement))
                .isPresent();
    }

    private static Optional<RestoredAccount> account(Peer peer) {
        return ProtocolV2.money(peer).map(RestoredAccount::of);
    }

    /** The journal entries that tell a ledger that it was restored; see {@link RestoredAccount#journal}. */
    static List<byte[]> restoreEntries(long nowMillis, long formerMillis, boolean hasGap, Collection<PeerId> met) {
        return RestoredAccount.journal(nowMillis, formerMillis, hasGap, met).stream()
                .map(PeerJournal.Part.MONEY::entry)
                .toList();
    }

    /** See {@link Peer#journalOfSigned}. */
    static List<byte[]> recalled(List<byte[]> statements, long nowMillis) {
        return statements.stream()
                .filter(statement -> statement.length <= StatementReader.ENCODED_BYTES_MAX)
                .map(statement -> PeerJournal.Part.MONEY.entry(MoneyNode.recalled(statement, nowMillis)))
                .toList();
    }

    /** The blocks with which a steward's admissions agree again with its member list, if a restore has lost some. */
    public static List<Struct> readmissions(Peer peer) {
        PeerId self = peer.chain().owner();
        Membership members = peer.members();
        if (!members.steward().equals(Optional.of(self)) || !members.isNewerThan(peer.chain())) {
            return List.of();
        }
        Set<PeerId> others = new TreeSet<>(members.listed());
        others.remove(self);
        return V2Reserve.of(peer).readmissions(others);
    }

    /** Whether a peer may continue without all its blocks. Protocol v1 reads money from whole chains. */
    static boolean allowsGap(Peer.Setup setup, long nowMillis) {
        return setup.money().filter(money -> money.fromMillis() <= nowMillis).isPresent();
    }

    private @Nullable MoneyNode money() {
        return parts.money != null && parts.money.ledger() instanceof MoneyNode node ? node : null;
    }

    private @Nullable RestoredAccount restored() {
        MoneyNode money = money();
        return money != null && RestoredAccount.of(money).wasRestored() ? RestoredAccount.of(money) : null;
    }

    /** What this peer answers to one that asks what it has signed. */
    Recall.Answer answer(PeerId asker) {
        return Recall.of(money(), parts.views.view(asker), signedBy(asker), met());
    }

    List<byte[]> signedBy(PeerId peer) {
        MoneyNode money = money();
        return money == null ? List.of() : money.signedBy(peer);
    }

    private List<PeerId> met() {
        List<PeerId> listed = parts.money == null
                ? List.of()
                : parts.money.members().membership().listed();
        return Stream.of(listed, neighbours, parts.views.peers())
                .flatMap(Collection::stream)
                .toList();
    }

    /** Sees each input first, and returns whether it concerns no other part. */
    boolean takes(Input input, PeerTurn turn) {
        if (input instanceof Input.MessageReceived message) {
            return receive(message, turn);
        } else if (input instanceof Input.TimerFired fired && fired.timer() == TIMER) {
            askAgain(turn);
            return true;
        }
        return input instanceof Input.Command command && obey(command, turn);
    }

    private boolean obey(Input.Command input, PeerTurn turn) {
        RestoredAccount account = restored();
        PeerCommand command = PeerCommand.of(input);
        if (command instanceof PeerCommand.NeighbourJoined joined) {
            neighbours.add(joined.peer());
            // After the owner's confirmation, a late answer can still prevent a conflict.
            if (account != null && (account.isAsking() || account.isConfirmedByOwner())) {
                account.expect(Stream.of(joined.peer()));
                ask(joined.peer(), turn);
            }
        } else if (command instanceof PeerCommand.NeighbourLeft left) {
            neighbours.remove(left.peer());
            questioned.remove(left.peer());
        } else if (input.name().equals(CONFIRM) && account != null) {
            account.confirm();
        }
        return input.name().equals(CONFIRM);
    }

    /** Sees each input last. */
    void after(Input input, PeerTurn turn) {
        wasRestored = input instanceof Input.Start ? restored() != null : wasRestored;
        RestoredAccount account = wasRestored ? restored() : null;
        if (account == null) {
            return;
        }
        if (input instanceof Input.Start && account.isAsking()) {
            concludesMillis = account.answers() > 0 ? afterGossip(turn) : 0;
            expectAll(account);
            turn.startTimer(TIMER, 0);
        }
        if (input instanceof Input.TimerFired) {
            compareLastLock(account, turn);
        }
        if (account.hasTwin()) {
            turn.refused(PeerRefusal.ANOTHER_SELF, "a lock since the restore");
        }
        Stewardship stewardship = parts.reserve.stewardship();
        if (stewardship.isReserveInDoubt() && account.maySign() && !(input instanceof Input.Start)) {
            turn.command(new SessionCommand.Record(stewardship.recovery(turn.ownChain(), account.ownLocks())));
        }
    }

    /** A whole chain has recorded all peers already. */
    private static long afterGossip(PeerTurn turn) {
        return turn.ownChain().firstHeight() > 0 ? turn.nowMillis() + GOSSIP_MILLIS : 0;
    }

    private void askAgain(PeerTurn turn) {
        RestoredAccount account = restored();
        if (account == null || !account.isAsking()) {
            fetches.clear();
            return;
        }
        conclude(account, turn);
        List<PeerId> silent = account.silent();
        for (int i = 0; i < Math.min(ASKED_MAX, silent.size()); i++) {
            asked = (asked + 1) % silent.size();
            ask(silent.get(asked), turn);
        }
        turn.startTimer(TIMER, retryMillis);
        retryMillis = Math.min(RETRY_MILLIS_MAX, 2 * retryMillis);
    }

    private void ask(PeerId peer, PeerTurn turn) {
        questioned.add(peer);
        turn.sendFrame(peer, Recall.question());
    }

    private void expectAll(RestoredAccount account) {
        account.expect(Stream.concat(met().stream(), Recall.peersOf(Objects.requireNonNull(money()))));
    }

    private void conclude(RestoredAccount account, PeerTurn turn) {
        expectAll(account);
        if (turn.nowMillis() >= concludesMillis) {
            account.conclude();
        }
    }

    private boolean receive(Input.MessageReceived message, PeerTurn turn) {
        // Questions and answers are sent as bytes, which most simulated messages never become.
        boolean isRecall = message.parcel() instanceof Parcel.Bytes frame
                && (Recall.isQuestion(frame.bytes()) || Recall.isAnswer(frame.bytes()));
        if (!isRecall && (!wasRestored || fetches.isEmpty())) {
            return false;
        }
        PeerId from = parts.setup.addresses().peer(message.from()).orElse(null);
        RestoredAccount account = restored();
        if (from != null && isRecall && Recall.isQuestion(message.payload())) {
            turn.sendFrame(from, answer(from).toFrame());
            return true;
        } else if (from == null || account == null) {
            return false;
        } else if (!isRecall) {
            return fetches.receive(from, message.parcel(), account, turn);
        } else if (questioned.remove(from)) {
            take(from, Recall.parse(message.payload()), account, turn);
        }
        return true;
    }

    /** @param answer null if it cannot be read, as when an older program has made it too long */
    private void take(PeerId from, Recall.@Nullable Answer answer, RestoredAccount account, PeerTurn turn) {
        if (answer != null) {
            answer.signed().forEach(statement -> account.recall(statement.toByteArray()));
            NodeIdentity identity = parts.setup.identity();
            SignedHeader head = answer.head();
            if (head != null
                    && head.header().owner().equals(self)
                    && head.isSignedByOwner(identity.hasher(), identity.verifier())) {
                meetOwn(head, turn);
            }
            compareLastLock(account, turn);
        }
        if (!account.silent().contains(from)) {
            return;
        }
        Optional.ofNullable(answer)
                .flatMap(Recall.Answer::peers)
                .ifPresentOrElse(peers -> account.expect(peers.stream()), () -> concludesMillis = afterGossip(turn));
        if (answer == null || answer.mayLackLastLock()) {
            fetches.begin(from, account, turn);
        } else {
            account.answered(from);
            conclude(account, turn);
        }
    }

    /** Takes a verified head of the own identity. */
    void meetOwn(SignedHeader head, PeerTurn turn) {
        Chain own = turn.ownChain();
        Checkpoint told = head.checkpoint(parts.setup.identity().hasher());
        RestoredAccount account = restored();
        if (mayContain(own, told)) {
            return;
        }
        if (account == null || !allowsGap(parts.setup, turn.nowMillis())) {
            turn.refused(PeerRefusal.ANOTHER_SELF, "height " + told.height());
        } else if (head.header().timeMillis() > account.formerMillis()) {
            if (!isBeforeGap(own, told)) {
                turn.refused(PeerRefusal.ANOTHER_SELF, "height " + told.height());
            }
        } else if (told.height() >= own.firstHeight()) {
            // Only a peer that was offline at the restore knew these blocks.
            recordGap(account, told, turn);
        }
    }

    /** Neighbours store a chain's head only now and then, so a chain can seem whole and still lack a payment. */
    private void compareLastLock(RestoredAccount account, PeerTurn turn) {
        MoneyLock last = account.lastLock().orElse(null);
        if (last == null || Objects.equals(last.id(), comparedLock) || !allowsGap(parts.setup, turn.nowMillis())) {
            return;
        }
        comparedLock = last.id();
        Chain own = turn.ownChain();

        long signedMillis = 1_000 * (last.startSeconds() + RestoredAccount.BACKDATED_SECONDS);
        if (signedMillis
                        > Objects.requireNonNull(own.blockAt(own.firstHeight())).timeMillis()
                && signedMillis <= account.formerMillis()
                && !parts.reserve
                        .stewardship()
                        .locksIn(own.blocks(own.height()).stream())
                        .contains(last.id())) {
            recordGap(account, null, turn);
        }
    }

    private static void recordGap(RestoredAccount account, @Nullable Checkpoint head, PeerTurn turn) {
        account.noteGap();
        turn.command(
                new SessionCommand.Record(ChainGap.after(turn.ownChain(), head).toBody()));
    }

    /** A block that the archive has lost is no sign of a second node. */
    private static boolean mayContain(Chain chain, Checkpoint block) {
        long height = block.height();
        return chain.contains(block)
                || (height > chain.firstHeight() && height < chain.linkedHeight() && chain.hashAt(height) == null);
    }

    private static boolean isBeforeGap(Chain chain, Checkpoint block) {
        Chain earlier = chain.beforeGap();
        return earlier != null && (mayContain(earlier, block) || isBeforeGap(earlier, block));
    }
}
