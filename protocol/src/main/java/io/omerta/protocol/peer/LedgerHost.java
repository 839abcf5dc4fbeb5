package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberNode;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** Connects a peer's ledger and its member list to frames, the journal and timers. */
final class LedgerHost {
    private static final long TICK_TIMER = -4;
    private static final long MEMBERS_TIMER = -6;

    private static final long MEMBERS_TICK_MILLIS = 60_000;

    /** A statement may name a time so far ahead that its nanoseconds would overflow. */
    private static final long TICK_DELAY_MILLIS_MAX = 1_000L * 365 * MoneyTerms.DAY;

    private final PeerLedger ledger;
    private final MemberNode members;

    /** The time for which the tick timer runs. */
    private long tickMillis = PeerLedger.NO_TICK;

    private long forgetsAtMillis;
    private boolean isStarted;
    private boolean isMembersTimerRunning;

    LedgerHost(PeerLedger ledger, MemberNode members) {
        this.ledger = ledger;
        this.members = members;
    }

    PeerLedger ledger() {
        return ledger;
    }

    MemberNode members() {
        return members;
    }

    void beforeInput(PeerTurn turn) {
        ledger.sendWith((to, payload) -> turn.send(to, Frame.Kind.MONEY, payload));
        if (isStarted) {
            ledger.advance(turn.nowMillis());
        }
    }

    void start(List<byte[]> memberLists, PeerTurn turn) {
        ledger.start(turn.nowMillis());
        members.start(memberLists, new MemberTurn(turn, ledger));
        isStarted = true;
        tickMillis = PeerLedger.NO_TICK;
        scheduleTick(turn);
    }

    void obey(MemberCommand command, PeerTurn turn) {
        members.obey(command, turn.sessions().chain(), new MemberTurn(turn, ledger));
        scheduleMembers(turn);
    }

    void negotiated(PeerId neighbour, boolean comparesLists, PeerTurn turn) {
        if (comparesLists) {
            members.join(neighbour, new MemberTurn(turn, ledger));
            scheduleMembers(turn);
        } else {
            members.leave(neighbour);
        }
    }

    void receiveOfMembers(PeerId from, Parcel payload, PeerTurn turn) {
        members.receive(from, payload, new MemberTurn(turn, ledger));
        scheduleMembers(turn);
    }

    void expire(long timer, PeerTurn turn) {
        if (timer == TICK_TIMER) {
            tick(turn);
        } else if (timer == MEMBERS_TIMER) {
            isMembersTimerRunning = false;
            members.doubtOffers();
            members.tick(new MemberTurn(turn, ledger));
            scheduleMembers(turn);
        }
    }

    private void scheduleMembers(PeerTurn turn) {
        if (!isMembersTimerRunning && members.needsTick()) {
            isMembersTimerRunning = true;
            turn.startTimer(MEMBERS_TIMER, MEMBERS_TICK_MILLIS);
        }
    }

    private void tick(PeerTurn turn) {
        ledger.tick(turn.nowMillis());
        if (turn.nowMillis() >= forgetsAtMillis) {
            forgetsAtMillis = turn.nowMillis() + 1_000L * MoneyTerms.DAY;
            ledger.forgetOld(turn.sessions()::rememberedSessions);
        }
        tickMillis = PeerLedger.NO_TICK;
        scheduleTick(turn);
    }

    /** A timer that the ledger no longer needs is left to run: a tick too many does no harm. */
    void scheduleTick(PeerTurn turn) {
        long dueMillis = ledger.tickDueMillis();
        if (isStarted && dueMillis != tickMillis && dueMillis != PeerLedger.NO_TICK) {
            tickMillis = dueMillis;
            turn.startTimer(TICK_TIMER, Math.max(0, Math.min(dueMillis - turn.nowMillis(), TICK_DELAY_MILLIS_MAX)));
        }
    }
}
