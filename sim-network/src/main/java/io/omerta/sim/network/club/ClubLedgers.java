package io.omerta.sim.network.club;

import io.omerta.protocol.host.Machine;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The nodes of a club, their owners and their audit. Nodes are silent while nothing happens, and so is the model. */
final class ClubLedgers {
    /** The fee of an entry, and the ten that an account keeps. */
    static final long CHARGE_MICROS = 11 * LedgerTerms.STANDARD.feeMicros();

    private final ClubParts parts;
    private final Club club;
    private final ClubSpec.Ledger settings;

    private final Copies copies;
    private final ClubOwners owners;
    private final ClubAudit audit;
    private final WakeUps wakeUps;

    ClubLedgers(ClubParts parts, ClubSpec.Ledger settings, WorkloadContext context) {
        this.parts = parts;
        this.club = parts.club();
        this.settings = settings;

        this.copies = new Copies(club);
        this.owners = new ClubOwners(parts, context.streams());
        this.audit = new ClubAudit(parts, copies);
        this.wakeUps = new WakeUps(parts, context);
        parts.computers().observe(copies);
    }

    /** As a member's node has it, or had it last. Empty while it has not started on its present disk. */
    static Optional<LedgerNode> ledger(Member member) {
        return Optional.ofNullable(member.peer).map(Peer::ledger).map(PeerLedger::node);
    }

    Machine node(Member member) {
        Watch watch = new Watch(member);

        Peer.Setup setup = new Peer.Setup(
                member.identity,
                member.chain,
                club.spec.protocol().known(),
                club.addresses(),
                parts.trade().vms(member),
                LedgerSetup.of(club.ledgerReader, member.store, club.peer(ClubPlan.STEWARD), Club.RATE_MICROS)
                        .withMemberTrustMicros(
                                settings.memberTrustNanos() / VirtualTime.SECOND * Club.RATE_MICROS / MoneyTerms.HOUR)
                        .withObserver(watch),
                SessionLimits.OF_NODE);
        MoneyObserver declines = new MoneyObserver() {
            @Override
            public void declined(PeerId consumer, Decline reason) {
                parts.trade().declined(member.node, club.node(consumer), reason);
            }
        };
        return new ClubNode(club, member, setup, new MemberWatch(member, parts.trade(), declines), watch::afterInput);
    }

    /** Before the computers connect. */
    void prepare(int minute) {
        club.plan.members().forEach(node -> parts.computers().followPlan(node, minute));
        owners.appoint(minute);
    }

    /** The owners look at their nodes, before they rent. */
    void advise(int minute) {
        owners.act(minute);
    }

    void audit(int minute) {
        audit.act(minute);
        wakeUps.after(minute);
    }

    boolean isOver() {
        return audit.isOver();
    }

    List<Check> checks() {
        return audit.checks();
    }

    List<String> losses() {
        return audit.losses();
    }

    List<Observation> observations() {
        ClubReport report = new ClubReport(club, parts.trade(), parts.steward());
        return Stream.of(audit.observations(), report.observations(), report.ofLedger(), owners.observations())
                .flatMap(List::stream)
                .toList();
    }

    /** Reports what a node takes and pays. */
    private final class Watch implements V3Observer {
        private final Member member;
        private boolean hasNews;

        Watch(Member member) {
            this.member = member;
        }

        @Override
        public void taken(Statement statement) {
            hasNews = true;
            copies.taken(member, statement);
            club.dossier.taken(member.node, ledger(member).orElseThrow().history(), statement);
            if (statement.kind() == Kind.ADMISSION
                    && copies.fact(statement.id()) instanceof Fact.Admission admission
                    && admission.member().equals(club.peer(member.node))) {
                member.grantMicros = Math.max(member.grantMicros, admission.grantMicros());
                parts.agenda().wakeAt(club.minute() + 1L);
            }
        }

        @Override
        public void paid(PeerId payee, long micros, Hash id) {
            audit.paid(member.node, id);
        }

        @Override
        public void refused(String why) {
            audit.refused(member.node, why);
        }

        void afterInput() {
            if (hasNews) {
                hasNews = false;
                ledger(member).ifPresent(this::noteFirm);
            }
        }

        private void noteFirm(LedgerNode ledger) {
            club.dossier.read(member.node, ledger.history());
            for (Deal deal : member.sales) {
                MoneyLock lock = deal.lock;
                if (deal.firmNanos < 0
                        && lock != null
                        && ledger.history().firm().counts(lock.id())) {
                    deal.firmNanos = club.nowNanos();
                }
            }
        }
    }
}
