package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberNode;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Protocol v2 within a peer: connects its ledger to frames, the journal, timers and sessions. */
final class ProtocolV2 implements ProtocolVersion {
    /** What begins by itself, or by its owner, in version 1; the rest follows from a lock, or only reads. */
    private static final List<String> BEGINNING_OF_VERSION_1 = List.of(
            ShippedTransactions.ESCROW_LOCK.id(),
            ShippedTransactions.HEALTH_CHECK.id(),
            ShippedTransactions.BEACON.id());

    static final long TICK_TIMER = -4;
    static final long NEWS_TIMER = -5;

    /** Who knows version 2 says something each minute. */
    private static final long SILENCE_MILLIS = 3 * MoneyNode.TICK_MILLIS;

    private final MoneyNode node;
    private final MemberNode members;
    private final PeerObserver observer;
    private final Checkups checkups;
    private final ReserveGuard reserve;
    private final ComputePort machines;
    private final long fromMillis;
    private final int replayedEntries;

    /** Neighbours that have not said anything of money yet, and since when they are there. */
    private final TreeMap<PeerId, Long> silent = new TreeMap<>();

    /** Those of whom the observer was told that they stay silent. They may only have been listening, after a restore. */
    private final TreeSet<PeerId> mute = new TreeSet<>();

    private long forgetsAtMillis;
    private boolean isAnnouncing;
    private boolean isStarted;

    ProtocolV2(
            Peer.Setup setup,
            MoneySetup money,
            ReserveGuard reserve,
            PeerObserver observer,
            ReplayedPeer.@Nullable Handover ledger) {
        this.node = ledger == null ? new MoneyNode(setup.identity(), money, observer.ofMoney()) : ledger.node();
        this.replayedEntries = ledger == null ? 0 : ledger.entries();
        this.members = new MemberNode(setup.identity());
        this.observer = observer;
        this.checkups = new Checkups(
                setup.identity(),
                setup.transactions(),
                setup.limits().features().contains(Feature.QUIET_CHAINS));
        this.reserve = reserve;
        this.machines = setup.compute();
        this.fromMillis = money.fromMillis();
        node.exemptFromTrust(lock -> reserve.stewardship().isPortion(lock));
    }

    @Override
    public NativeLibrary natives(NativeLibrary ofEarlierVersions) {
        NativeLibrary natives = node.natives().added(ofEarlierVersions);
        return reserve.guarded(natives.changed("omerta.money", "hourly_rate", usual -> (at, arguments) -> {
            OptionalLong price = machines.hourlyMicros(at.session(), (PeerId) arguments.get(0));
            return price.isEmpty() ? usual.call(at, arguments) : new Value.Int(price.getAsLong());
        }));
    }

    /** Once v2 is in force, v1 sessions only end. */
    @Override
    public Programs transactions(Programs programs) {
        return programs.overFrom(fromMillis, BEGINNING_OF_VERSION_1);
    }

    @Override
    public void onCommand(PeerCommand command, PeerTurn turn) {
        if (command instanceof PeerCommand.NeighbourJoined joined) {
            join(joined.peer(), turn.nowMillis());
        } else if (command instanceof PeerCommand.NeighbourLeft left) {
            leave(left.peer());
        } else if (command instanceof PeerCommand.Trust trust) {
            node.trust(trust.peer(), trust.micros());
        } else if (command instanceof PeerCommand.ReleaseDisputed) {
            node.releaseDisputed();
        }
    }

    private void join(PeerId neighbour, long nowMillis) {
        silent.put(neighbour, nowMillis);
        node.join(neighbour, nowMillis);
    }

    @Override
    public void onNegotiated(PeerId neighbour, Negotiation negotiation, PeerTurn turn) {
        if (negotiation.uses(neighbour, Feature.MEMBER_LISTS)) {
            members.join(neighbour, new MemberTurn(turn, node));
        } else {
            members.leave(neighbour);
        }
        if (negotiation.uses(neighbour, Feature.LAZY_ANNOUNCEMENTS)) {
            node.announceLazilyTo(neighbour);
        }
    }

    private void leave(PeerId neighbour) {
        silent.remove(neighbour);
        mute.remove(neighbour);
        node.leave(neighbour);
        members.leave(neighbour);
    }

    @Override
    public boolean onFrame(PeerId from, Frame frame, PeerTurn turn) {
        if (frame.kind() == Frame.Kind.MEMBERS) {
            members.receive(from, frame.content(), new MemberTurn(turn, node));
            return true;
        }
        if (frame.kind() != Frame.Kind.MONEY) {
            return false;
        }
        if (silent.remove(from) != null || mute.remove(from)) {
            observer.knowsVersion1Alone(from, false);
        }
        node.receive(from, frame.content(), turn.nowMillis());
        return true;
    }

    void obey(MemberCommand command, PeerTurn turn) {
        members.obey(command, turn.ownChain(), new MemberTurn(turn, node));
    }

    MemberNode members() {
        return members;
    }

    MoneyNode node() {
        return node;
    }

    @Override
    public void beforeInput(PeerTurn turn) {
        node.writeTo(new MoneyEffects() {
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
        // Books never go back: before the journal is read, this would make all of it news of this moment.
        if (isStarted) {
            node.advance(turn.nowMillis());
        }
    }

    @Override
    public void start(PeerJournal journal, PeerTurn turn) {
        if (replayedEntries == 0) {
            node.start(journal.money(), turn.nowMillis());
        } else {
            node.replay(journal.money().subList(replayedEntries, journal.money().size()));
            node.advance(turn.nowMillis());
        }
        members.start(journal.members(), new MemberTurn(turn, node));
        isStarted = true;
        turn.startTimer(TICK_TIMER, MoneyNode.TICK_MILLIS);
    }

    @Override
    public void onTimer(long timer, PeerTurn turn) {
        if (timer == TICK_TIMER) {
            node.tick(turn.nowMillis());
            if (turn.nowMillis() >= forgetsAtMillis) {
                forgetsAtMillis = turn.nowMillis() + 1_000L * MoneyTerms.DAY;
                node.forgetOld(turn::rememberedSessions);
            }
            members.tick(new MemberTurn(turn, node));
            silent.entrySet().removeIf(neighbour -> {
                boolean isOver = turn.nowMillis() - neighbour.getValue() >= SILENCE_MILLIS;
                if (isOver) {
                    mute.add(neighbour.getKey());
                    observer.knowsVersion1Alone(neighbour.getKey(), true);
                }
                return isOver;
            });
            turn.startTimer(TICK_TIMER, MoneyNode.TICK_MILLIS);
        } else if (timer == NEWS_TIMER) {
            isAnnouncing = false;
            node.announce(turn.nowMillis());
        }
        checkups.due(turn.nowMillis(), node).forEach(turn::command);
    }

    /** An input has been taken: what is new is announced soon, with what comes meanwhile. */
    @Override
    public void afterInput(PeerTurn turn) {
        if (!isAnnouncing && node.hasNews()) {
            isAnnouncing = true;
            turn.startTimer(NEWS_TIMER, MoneyNode.NEWS_MILLIS);
        }
    }
}
