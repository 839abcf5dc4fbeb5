package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberNode;
import io.omerta.protocol.money.LedgerNatives;
import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Connects a peer's ledger, of any protocol version, and its member list to frames, the journal, timers and sessions. */
final class LedgerHost implements ProtocolVersion {
    /** What begins by itself, or by its owner, in version 1; the rest follows from a lock, or only reads. */
    private static final List<String> BEGINNING_OF_VERSION_1 = List.of(
            ShippedTransactions.ESCROW_LOCK.id(),
            ShippedTransactions.HEALTH_CHECK.id(),
            ShippedTransactions.BEACON.id());

    static final long TICK_TIMER = -4;
    private static final long NEWS_TIMER = -5;
    private static final long MEMBERS_TIMER = -6;

    /** A statement may name a time so far ahead that its nanoseconds would overflow. */
    private static final long TICK_DELAY_MILLIS_MAX = 1_000L * 365 * MoneyTerms.DAY;

    private final PeerLedger ledger;
    private final MemberNode members;
    private final ComputePort machines;
    private final long fromMillis;
    private final int replayedEntries;

    /** The time for which the tick timer runs. */
    private long tickMillis = PeerLedger.NO_TICK;

    private long forgetsAtMillis;
    private boolean isAnnouncing;
    private boolean isStarted;
    private boolean isMembersTimerRunning;

    LedgerHost(Peer.Setup setup, LedgerSetup money, PeerObserver observer, ReplayedPeer.@Nullable Handover replayed) {
        this.ledger = replayed == null ? money.open(setup.identity(), observer.ofMoney()) : replayed.ledger();
        this.replayedEntries = replayed == null ? 0 : replayed.entries();
        this.members = new MemberNode(setup.identity(), money.firstMembers());
        this.machines = setup.compute();
        this.fromMillis = money.fromMillis();
    }

    PeerLedger ledger() {
        return ledger;
    }

    MemberNode members() {
        return members;
    }

    @Override
    public NativeLibrary natives(NativeLibrary ofEarlierVersions) {
        NativeLibrary natives = ledger.natives().added(ofEarlierVersions);
        return natives.changed(LedgerNatives.MONEY, "hourly_rate", usual -> (at, arguments) -> {
            OptionalLong price = machines.hourlyMicros(at.session(), (PeerId) arguments.get(0));
            return price.isEmpty() ? usual.call(at, arguments) : new Value.Int(price.getAsLong());
        });
    }

    /** Once the ledger is in force, v1 sessions only end. */
    @Override
    public Programs transactions(Programs programs) {
        return programs.overFrom(fromMillis, BEGINNING_OF_VERSION_1);
    }

    @Override
    public void beforeInput(PeerTurn turn) {
        ledger.writeTo(new MoneyEffects() {
            @Override
            public void send(PeerId to, Parcel payload) {
                turn.send(to, Frame.Kind.MONEY, payload);
            }

            @Override
            public void append(byte[] entry) {
                turn.append(PeerJournal.Part.MONEY, entry);
            }

            @Override
            public boolean keepsEntries() {
                return turn.keepsEntries();
            }
        });
        // A ledger's time never goes back: before the journal is read, this would make all of it news of this moment.
        if (isStarted) {
            ledger.advance(turn.nowMillis());
        }
    }

    @Override
    public void start(PeerJournal journal, PeerTurn turn) {
        if (replayedEntries == 0) {
            ledger.start(journal.money(), turn.nowMillis());
        } else {
            ledger.resume(
                    journal.money().subList(replayedEntries, journal.money().size()), turn.nowMillis());
        }
        members.start(journal.members(), new MemberTurn(turn, ledger));
        isStarted = true;
        tickMillis = PeerLedger.NO_TICK;
        scheduleTick(turn);
    }

    @Override
    public void onCommand(PeerCommand command, PeerTurn turn) {
        if (command instanceof PeerCommand.NeighbourJoined joined) {
            ledger.join(joined.peer(), turn.nowMillis());
        } else if (command instanceof PeerCommand.NeighbourLeft left) {
            ledger.leave(left.peer());
            members.leave(left.peer());
        } else if (command instanceof PeerCommand.Trust trust) {
            ledger.trust(trust.peer(), trust.micros());
        }
    }

    void obey(MemberCommand command, PeerTurn turn) {
        members.obey(command, turn.ownChain(), new MemberTurn(turn, ledger));
        scheduleMembers(turn);
    }

    @Override
    public void onNegotiated(PeerId neighbour, Negotiation negotiation, PeerTurn turn) {
        if (negotiation.uses(neighbour, Feature.MEMBER_LISTS)) {
            members.join(neighbour, new MemberTurn(turn, ledger));
            scheduleMembers(turn);
        } else {
            members.leave(neighbour);
        }
    }

    @Override
    public boolean onFrame(PeerId from, Frame frame, PeerTurn turn) {
        if (frame.kind() == Frame.Kind.MEMBERS) {
            members.receive(from, frame.content(), new MemberTurn(turn, ledger));
            scheduleMembers(turn);
        } else if (frame.kind() == Frame.Kind.MONEY) {
            ledger.receive(from, frame.content(), turn.nowMillis());
        } else {
            return false;
        }
        return true;
    }

    @Override
    public void onTimer(long timer, PeerTurn turn) {
        if (timer == TICK_TIMER) {
            tick(turn);
        } else if (timer == NEWS_TIMER) {
            isAnnouncing = false;
            ledger.announce(turn.nowMillis());
        } else if (timer == MEMBERS_TIMER) {
            isMembersTimerRunning = false;
            members.doubtOffers();
            members.tick(new MemberTurn(turn, ledger));
            scheduleMembers(turn);
        }
    }

    private void scheduleMembers(PeerTurn turn) {
        if (!isMembersTimerRunning && !ledger.ticksEveryMinute() && members.needsTick()) {
            isMembersTimerRunning = true;
            turn.startTimer(MEMBERS_TIMER, MoneyClock.TICK_MILLIS);
        }
    }

    private void tick(PeerTurn turn) {
        ledger.tick(turn.nowMillis());
        if (turn.nowMillis() >= forgetsAtMillis) {
            forgetsAtMillis = turn.nowMillis() + 1_000L * MoneyTerms.DAY;
            ledger.forgetOld(turn::rememberedSessions);
        }
        if (ledger.ticksEveryMinute()) {
            members.tick(new MemberTurn(turn, ledger));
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

    /** An input has been taken: what is new is announced soon, with what comes meanwhile. */
    @Override
    public void afterInput(PeerTurn turn) {
        scheduleTick(turn);
        if (!isAnnouncing && ledger.hasNews()) {
            isAnnouncing = true;
            turn.startTimer(NEWS_TIMER, PeerLedger.NEWS_MILLIS);
        }
    }
}
