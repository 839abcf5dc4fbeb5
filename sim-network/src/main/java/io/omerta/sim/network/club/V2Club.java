package io.omerta.sim.network.club;

import io.omerta.protocol.host.Machine;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.session.ledger.TrueLedger;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;
import java.util.stream.Stream;

/** A club of protocol v2. It is looked at every minute. */
final class V2Club implements ClubVersion {
    /** As often as a live node checks. */
    private static final int INVARIANTS_MINUTES = 60;

    private final Club club;
    private final ClubTrade trade;
    private final ClubSteward steward;
    private final Agenda agenda;
    private final TrueLedger truth;
    private final V2Owners owners;
    private final V2Audit audit;

    V2Club(ClubParts parts) {
        this.club = parts.club();
        this.trade = parts.trade();
        this.steward = parts.steward();
        this.agenda = parts.agenda();
        this.truth = new TrueLedger(club, club.reader);
        this.owners = new V2Owners(club, steward, parts.commands());
        this.audit = new V2Audit(club, trade, truth, parts.membership());
    }

    @Override
    public Machine node(Member member) {
        MoneyObserver money = new MoneyObserver() {
            @Override
            public void heard(Struct statement) {
                truth.received(member.node, statement, club.nowNanos());
            }

            @Override
            public void declined(PeerId consumer, Decline reason) {
                trade.declined(member.node, club.node(consumer), reason);
            }

            @Override
            public void lied(PeerId liar) {
                club.member(club.node(liar)).isConvicted = true;
            }
        };
        return new V2Node(club, member, new MemberWatch(member, trade, money), trade.vms(member));
    }

    @Override
    public void advise(int minute) {
        if (club.spec.hasMemberList() && minute % ClubSteward.ADMISSION_MINUTES == 0) {
            steward.act(minute);
        }
        owners.act(minute);
    }

    @Override
    public void audit(int minute) {
        int auditMinute = club.plan.auditMinute();
        if (minute % INVARIANTS_MINUTES == 0 || minute == auditMinute) {
            club.requireInvariants();
        }
        if (minute == auditMinute) {
            audit.readLedgers();
        } else if (minute > auditMinute) {
            audit.spend();
        }
        if (!isOver()) {
            agenda.wakeAt(minute + 1);
        }
    }

    @Override
    public boolean isOver() {
        return audit.isOver();
    }

    @Override
    public List<Check> checks() {
        return audit.checks();
    }

    @Override
    public List<Observation> observations() {
        return Stream.of(
                        audit.observations(),
                        new ClubReport(club, trade, steward).observations(),
                        owners.observations())
                .flatMap(List::stream)
                .toList();
    }
}
