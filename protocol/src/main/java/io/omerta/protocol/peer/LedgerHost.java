package io.omerta.protocol.peer;

import io.omerta.protocol.members.KeptList;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.PeerLedger;
import java.util.List;

/** Connects a peer's ledger to frames, the journal and timers. */
final class LedgerHost {
    private static final long TICK_TIMER = -4;

    /** A statement may name a time so far ahead that its nanoseconds would overflow. */
    private static final long TICK_DELAY_MILLIS_MAX = 1_000L * 365 * MoneyTerms.DAY;

    private final PeerLedger ledger;

    /** The time for which the tick timer runs. */
    private long tickMillis = PeerLedger.NO_TICK;

    private long forgetsAtMillis;
    private boolean isStarted;

    LedgerHost(PeerLedger ledger) {
        this.ledger = ledger;
    }

    PeerLedger ledger() {
        return ledger;
    }

    void beforeInput(PeerTurn turn) {
        ledger.sendWith((to, payload) -> turn.send(to, Frame.Kind.MONEY, payload));
        if (isStarted) {
            ledger.advance(turn.nowMillis());
        }
    }

    void start(List<byte[]> memberLists, PeerTurn turn) {
        ledger.start(KeptList.read(memberLists), turn.nowMillis());
        isStarted = true;
        tickMillis = PeerLedger.NO_TICK;
        scheduleTick(turn);
    }

    void obey(MemberCommand command, PeerTurn turn) {
        ledger.obey(command).ifPresent(why -> turn.refused(PeerRefusal.MEMBER_LIST, why));
    }

    void afterInput(PeerTurn turn) {
        ledger.listToKeep().ifPresent(list -> turn.append(PeerJournal.Part.MEMBERS, list.encode()));
        scheduleTick(turn);
    }

    void expire(long timer, PeerTurn turn) {
        if (timer == TICK_TIMER) {
            tick(turn);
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
    private void scheduleTick(PeerTurn turn) {
        long dueMillis = ledger.tickDueMillis();
        if (isStarted && dueMillis != tickMillis && dueMillis != PeerLedger.NO_TICK) {
            tickMillis = dueMillis;
            turn.startTimer(TICK_TIMER, Math.max(0, Math.min(dueMillis - turn.nowMillis(), TICK_DELAY_MILLIS_MAX)));
        }
    }
}
