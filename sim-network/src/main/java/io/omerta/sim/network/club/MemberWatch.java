package io.omerta.sim.network.club;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;

/** Reports what a member's peer does to its owner and to the audit. */
record MemberWatch(Member member, ClubTrade trade, MoneyObserver ofMoney) implements PeerObserver {
    @Override
    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
        stepsOf(session).stepped(Step.of(outcome.next(), input, outcome));
    }

    @Override
    public SessionObserver.Steps stepsOf(SessionKey session) {
        return new SessionObserver.Steps() {
            private int state = -1;

            @Override
            public void stepped(Step step) {
                // Steps that are replayed from the journal were seen when they happened.
                if (member.obstacle.isEmpty()) {
                    trade.stepped(session, step.after(), state != step.after().stateNumber());
                }
                state = step.after().stateNumber();
            }
        };
    }

    @Override
    public void refused(SessionRefusal reason, String detail) {}

    @Override
    public void refused(PeerRefusal reason, String detail) {}
}
