package io.omerta.node.supply;

import io.omerta.node.peer.Gift;
import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.RestoredAccount;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.Recovery;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.steward.SupplyBlocks;
import io.omerta.protocol.supply.Admitted;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies the {@link SupplyPolicy} on a live node. Each {@link #step} starts at most one portion, chosen from what the chain shows at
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
    private final Map<PeerId, Long> calledSeconds = new HashMap<>();
    private long attemptSeconds;

    /** @param file for what is not on the chain */
    public Steward(LivePeer peer, Members members, Path file) throws IOException {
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

    /** Does what is due now. */
    public synchronized void step() throws IOException {
        if (peer.listening().isPresent() || !hasReserve()) {
            return;
        }
        followMemberList();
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

    /** False while a restored node does not know its last lock. */
    public boolean maySign() {
        return look(own -> own.money()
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
        boolean hasCalled = false;
        for (PeerId member : admitted()) {
            if (members.isSteward(member)) {
                notes.forget(member);
            } else if (members.canBePaid(member)) {
                notes.see(member, now);
            } else if (!hasCalled && now - calledSeconds.getOrDefault(member, 0L) >= MoneyTerms.HOUR) {
                hasCalled = true;
                calledSeconds.put(member, now);
                members.call(member);
            }
        }
    }

    private void payNext(SupplyState state) {
        long now = state.nowSeconds();
        if (state.isWaiting()
                || isSigning(state)
                || (state.pendingSession().isPresent() && now - attemptSeconds < RETRY_SECONDS)) {
            return;
        }
        List<Admitted> connected = state.members().stream()
                .filter(member -> members.canBePaid(member.peer()))
                .toList();
        List<Admitted> due = state.policy().due(connected, state.payableMicros(), 0, now);
        if (!due.isEmpty()) {
            attemptSeconds = now;
            Gift gift = peer.gift(due.get(0).peer(), state.policy().portionMicros());
            append(SupplyBlocks.portion(gift.receiver(), gift.micros(), gift.session()));
            command(gift.command());
        }
    }

    /** The snapshot is out of date if the announced session has signed since, so only a failure counts as its end. */
    private boolean isSigning(SupplyState state) {
        return state.pendingSession()
                .flatMap(session -> peer.book().machine(Gift.key(session)))
                .filter(machine -> !machine.state().name().equals("FAILED"))
                .isPresent();
    }

    /** Pays a gift from the reserve, outside the policy. */
    public synchronized void transfer(Gift gift) {
        append(SupplyBlocks.transfer(gift.receiver(), gift.micros(), gift.session()));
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
        return look(own -> own.stewardship().isSteward());
    }

    public List<PeerId> admitted() {
        return look(own -> own.stewardship().admitted());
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
