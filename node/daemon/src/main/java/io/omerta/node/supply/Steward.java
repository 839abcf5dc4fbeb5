package io.omerta.node.supply;

import io.omerta.node.peer.Gift;
import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.RestoredAccount;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.Recovery;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.steward.GrantBook;
import io.omerta.protocol.steward.Reserve;
import io.omerta.protocol.steward.SupplyBlocks;
import io.omerta.protocol.supply.Admitted;
import io.omerta.protocol.supply.Grant;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies the {@link Grant} or the {@link SupplyPolicy} on a live node. Each {@link #step} starts at most one portion, chosen from what the chain shows at
 * that moment, so it needs no recovery after a crash. Thread-safe.
 */
public final class Steward {
    /** The time between two steps. Witnesses sign at most 30 locks of one account a minute. */
    public static final Duration PERIOD = Duration.ofSeconds(3);

    /** Every attempt adds a block to the chain, so a failed one is not repeated at once. */
    private static final long RETRY_SECONDS = 600;

    /** What a steward needs to know about other nodes. */
    public interface Members {
        /** Whether a member is connected and would accept this node's locks. */
        boolean canBePaid(PeerId member);

        boolean isSteward(PeerId member);

        /** Tries to connect. In a large network most members are not neighbours. */
        void call(PeerId member);
    }

    private final LivePeer peer;
    private final Members members;
    private final SupplyNotes notes;
    private final ReserveWatch watch;
    private final Map<PeerId, Long> calledSeconds = new HashMap<>();
    private long attemptSeconds;

    /** @param file for what is not on the chain */
    public Steward(LivePeer peer, Members members, ReserveWatch watch, Path file) throws IOException {
        this.watch = watch;
        this.peer = peer;
        this.members = members;
        this.notes = new SupplyNotes(file);
    }

    /** Stops portions until the owner confirms the reserve: a restored chain may lack its last payments and removals. */
    public static void requireConfirmation(Path file) throws IOException {
        SupplyNotes notes = new SupplyNotes(file);
        notes.setUnconfirmed(true);
        notes.save();
    }

    /** Does what is due now. Nothing is once the network has a base, which has completed the grants and left out the reserve. */
    public synchronized void step() throws IOException {
        if (peer.listening().isPresent()
                || !hasReserve()
                || LedgerList.base(look(Peer::members).extension()).isPresent()) {
            return;
        }
        followMemberList();
        if (grantMicros() > 0) {
            stepWithGrant();
            return;
        }
        noteWhoIsThere();
        SupplyState state = state();
        long now = state.nowSeconds();
        boolean mayPay = state.isOnline() && !isUnconfirmed() && maySign();
        if (mayPay && notes.decision(now).isEmpty()) {
            notes.decide(now, state.policy().isShort(state.members(), now));
        }
        notes.save();
        if (mayPay) {
            state.settled().forEach((lock, paid) -> append(SupplyBlocks.settled(lock, paid)));
            if (notes.decision(now).orElse(false)) {
                payNext(state);
            }
        }
    }

    private void stepWithGrant() throws IOException {
        boolean maySign = !isUnconfirmed() && maySign();
        notes.save();
        if (!maySign) {
            return;
        }
        Membership list = look(Peer::members);
        if (list.grantMicros() == 0) {
            publishGrant(grantMicros());
            return;
        }
        adoptGrant(new Grant(list.grantMicros()));
        SupplyState state = state();
        long now = state.nowSeconds();
        if (!state.isOnline()) {
            return;
        }
        state.settled().forEach((lock, paid) -> append(SupplyBlocks.settled(lock, paid)));
        if (isBusy(state) || !watch.isCurrent(now, list)) {
            return;
        }
        GrantBook book = look(watch::grants).orElseThrow();
        List<GrantBook.Entry> due = look(Steward::entitled).stream()
                .map(book::entry)
                .filter(entry -> book.dueMicros(entry, state.payableMicros(), now) > 0)
                .sorted(Comparator.comparingLong(GrantBook.Entry::paidSeconds))
                .toList();
        callOne(due.stream().map(GrantBook.Entry::member).toList(), now);
        due.stream()
                .filter(entry -> members.canBePaid(entry.member()))
                .findFirst()
                .ifPresent(entry -> {
                    setAdmitted(entry.member(), true); // audits compare a portion with the payer's own chain
                    pay(entry.member(), book.dueMicros(entry, state.payableMicros(), now), now);
                });
    }

    /** The members that are listed with a grant, without those proved to have cheated. */
    public static List<PeerId> entitled(Peer own) {
        return own.members().listed().stream()
                .filter(member -> own.members().hasGrant(member)
                        && !own.money().orElseThrow().belief().isExcluded(member))
                .toList();
    }

    /** Puts a grant on the member list; returns false if this node cannot sign that now. */
    public boolean publishGrant(long micros) {
        return look(own ->
                        own.members().steward().equals(Optional.of(own.chain().owner()))
                                && !own.members().hasConflict()
                                && !RestoredAccount.of(ProtocolV2.money(own).orElseThrow())
                                        .isAsking())
                && peer.command(new MemberCommand.SetGrant(micros).toInput());
    }

    /** Pays by this grant from now on. Lost blocks may hold portions, so after a gap the open grants wait for the owner. */
    public synchronized void adoptGrant(Grant grant) {
        Reserve own = look(self -> V2Reserve.of(self).snapshot());
        if (own.isBehindGap()) {
            look(Steward::entitled).stream()
                    .filter(member -> !own.suspended().contains(member))
                    .forEach(member -> append(SupplyBlocks.suspended(member)));
        }
        if (own.isBehindGap() || own.grantMicros() != grant.micros()) {
            append(SupplyBlocks.grant(grant));
        }
    }

    /** Records what a member has received so far, and resumes its grant. */
    public synchronized void resume(PeerId member, long micros) {
        append(SupplyBlocks.resumed(member, micros));
    }

    /** 0 while this node pays by the {@link SupplyPolicy}. */
    public long grantMicros() {
        return look(own -> V2Reserve.of(own).grantMicros());
    }

    /** False while a restored node does not know its last lock. */
    public boolean maySign() {
        return look(own -> ProtocolV2.money(own)
                .map(RestoredAccount::of)
                .filter(RestoredAccount::maySign)
                .isPresent());
    }

    /** Until the owner confirms, the list that neighbours have returned replaces the admissions that were lost in a gap. */
    private void followMemberList() {
        if (isUnconfirmed()) {
            look(Recovery::readmissions).forEach(this::append);
        }
    }

    private void noteWhoIsThere() {
        long now = peer.nowMillis() / 1_000;

        for (PeerId member : admitted()) {
            if (members.isSteward(member)) {
                notes.forget(member);
            } else if (members.canBePaid(member)) {
                notes.see(member, now);
            }
        }
        callOne(admitted(), now);
    }

    private void callOne(List<PeerId> wanted, long nowSeconds) {
        wanted.stream()
                .filter(member -> !members.canBePaid(member)
                        && nowSeconds - calledSeconds.getOrDefault(member, 0L) >= MoneyTerms.HOUR)
                .findFirst()
                .ifPresent(member -> {
                    calledSeconds.put(member, nowSeconds);
                    members.call(member);
                });
    }

    private boolean isBusy(SupplyState state) {
        return state.isWaiting()
                || isSigning(state)
                || (state.pendingSession().isPresent() && state.nowSeconds() - attemptSeconds < RETRY_SECONDS);
    }

    private void payNext(SupplyState state) {
        long now = state.nowSeconds();
        if (isBusy(state)) {
            return;
        }
        List<Admitted> connected = state.members().stream()
                .filter(member -> members.canBePaid(member.peer()))
                .toList();
        List<Admitted> due = state.policy().due(connected, state.payableMicros(), 0, now);
        if (!due.isEmpty()) {
            pay(due.get(0).peer(), state.policy().portionMicros(), now);
        }
    }

    private void pay(PeerId member, long micros, long nowSeconds) {
        attemptSeconds = nowSeconds;
        Gift gift = peer.gift(member, micros);
        append(SupplyBlocks.portion(gift.receiver(), gift.micros(), gift.session()));
        command(gift.command());
    }

    /** The snapshot is out of date if the announced session has signed since, so only a failure counts as its end. */
    private boolean isSigning(SupplyState state) {
        return state.pendingSession()
                .flatMap(session -> peer.book().machine(Gift.key(session)))
                .filter(machine -> !machine.state().name().equals("FAILED"))
                .isPresent();
    }

    /** Pays a gift from the reserve, outside the policy. */
    public synchronized void transfer(Gift gift, boolean coversSplit) {
        append(
                coversSplit
                        ? SupplyBlocks.cover(gift.receiver(), gift.micros(), gift.session())
                        : SupplyBlocks.transfer(gift.receiver(), gift.micros(), gift.session()));
        command(gift.command());
    }

    /** Sets the reserve and the policy. */
    public synchronized void setReserve(long micros, SupplyPolicy policy) throws IOException {
        append(SupplyBlocks.reserve(micros, policy));
        notes.reconsider();
        notes.save();
    }

    public synchronized void confirm() throws IOException {
        followMemberList();
        notes.setUnconfirmed(false);
        notes.save();
    }

    /** Adds a member to the list or removes it; returns whether that changed the list. */
    public synchronized boolean setAdmitted(PeerId member, boolean isAdmitted) {
        if (admitted().contains(member) == isAdmitted) {
            return false;
        }
        append(isAdmitted ? SupplyBlocks.admitted(member) : SupplyBlocks.removed(member));
        notes.forget(member);
        calledSeconds.remove(member);
        return true;
    }

    public boolean hasReserve() {
        return look(own -> V2Reserve.of(own).isSteward());
    }

    public List<PeerId> admitted() {
        return look(own -> V2Reserve.of(own).admitted());
    }

    public synchronized SupplyState state() {
        return look(own -> SupplyState.of(own, notes::seenSeconds, members::isSteward));
    }

    public synchronized boolean isUnconfirmed() {
        notes.noteRestore(look(Recovery::formerMillis));
        return notes.isUnconfirmed();
    }

    /** Whether money is short on a day; empty until the node has been online on it. */
    public synchronized Optional<Boolean> decision(long seconds) {
        return notes.decision(seconds);
    }

    private void append(Struct body) {
        command(new SessionCommand.Record(body));
    }

    private void command(SessionCommand command) {
        if (!peer.command(command)) {
            throw new IllegalStateException("the node is too busy to take a command; try again in a moment");
        }
    }

    private <T> T look(Function<Peer, T> question) {
        return peer.look(question).join();
    }
}
