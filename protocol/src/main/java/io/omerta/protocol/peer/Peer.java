package io.omerta.protocol.peer;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.StructuralHash;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One peer: its sessions and its ledger, as one machine. Frames, the parts of the journal and the numbers of timers
 * keep them apart: sessions have the timers from 0 up.
 */
public final class Peer implements Machine {
    /**
     * What a peer rests on.
     *
     * @param chain as it was before the peer's first input; what is appended since comes from the journal
     * @param transactions that the peer takes part in
     * @param compute machines that sessions are about
     */
    public record Setup(
            NodeIdentity identity,
            Chain chain,
            List<TransactionSpec> transactions,
            AddressBook addresses,
            ComputePort compute,
            LedgerSetup ledger,
            SessionLimits limits) {

        public Setup {
            transactions = List.copyOf(transactions);
        }
    }

    private final Setup setup;
    private final PeerObserver observer;
    private final LedgerHost ledgerHost;
    private final ExchangeFirst exchangeFirst;
    private final SessionHost.Setup sessionSetup;
    private final SessionHost sessions;

    /** Of the rentals that were open at an upgrade. They wait for the input after the start, which only reads. */
    private List<SessionCommand> dueClosings = List.of();

    public Peer(Setup setup, PeerObserver observer) {
        this(setup, observer, UnaryOperator.identity(), Programs.of(setup.transactions(), setup.identity()));
    }

    /**
     * @param senses what the machines of sessions are told in place of what the peer knows, for peers that lie
     * @param programs of the peer's transactions, which it may share with peers of its thread that have the same terms
     */
    public Peer(Setup setup, PeerObserver observer, UnaryOperator<NativeLibrary> senses, Programs programs) {
        PeerLedger ledger = setup.ledger().open(setup.identity(), observer.ofMoney());
        this.setup = setup;
        this.observer = observer;
        this.ledgerHost = new LedgerHost(ledger);
        this.exchangeFirst = new ExchangeFirst(ledger);
        this.sessionSetup = sessionSetup(setup, programs, senses.apply(ledger.natives(setup.compute())));
        this.sessions = new SessionHost(sessionSetup, observer);
    }

    /** For work on a journal, which holds the answers of all native functions. */
    static SessionHost.Setup replaying(Setup setup, List<TransactionSpec> transactions) {
        return sessionSetup(setup, Programs.of(transactions, setup.identity()), NativeLibrary.empty());
    }

    private static SessionHost.Setup sessionSetup(Setup setup, Programs programs, NativeLibrary natives) {
        return new SessionHost.Setup(
                setup.identity(),
                setup.chain(),
                ShippedTransactions.withRoomForLocks(programs),
                setup.addresses(),
                ChainTrust.NONE,
                natives,
                setup.limits());
    }

    /** The own chain as it is now. */
    public Chain chain() {
        return sessions.chain();
    }

    public SessionHost sessions() {
        return sessions;
    }

    /** To be read between two inputs only. */
    public PeerLedger ledger() {
        return ledgerHost.ledger();
    }

    /** The members and keys, as far as this peer knows. */
    public Membership members() {
        return ledger().members();
    }

    /** By which two peers that have taken the same inputs are known to be in the same state: the own chain and all sessions. */
    public Fingerprint fingerprint() {
        StructuralHash hash = new StructuralHash().add(chain().checkpoint().hash());
        sessions.addTo(hash);
        return new Fingerprint(hash.high(), hash.low());
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        PeerTurn turn = new PeerTurn(setup.addresses(), sessions, observer, nowNanos, effects);
        ledgerHost.beforeInput(turn);
        if (!dueClosings.isEmpty()) {
            dueClosings.forEach(turn::command);
            dueClosings = List.of();
        }
        if (input instanceof Input.Start start) {
            start(PeerJournal.split(start.journal()), turn);
        } else if (input instanceof Input.MessageReceived message) {
            receive(message, turn);
        } else if (input instanceof Input.TimerFired fired && fired.timer() < 0) {
            expire(fired.timer(), turn);
        } else if (input instanceof Input.Command command) {
            obey(command, turn);
        } else {
            turn.toSessions(input);
        }
        exchangeFirst.afterInput(turn);
        ledgerHost.afterInput(turn);
    }

    /** An input that gives the ledger's node a call of the host, for a simulation in which it stands for many members. */
    public void onLedger(long nowNanos, Consumer<LedgerNode> call, Effects effects) {
        PeerTurn turn = new PeerTurn(setup.addresses(), sessions, observer, nowNanos, effects);
        ledgerHost.beforeInput(turn);
        call.accept(ledger().node());
        exchangeFirst.afterInput(turn);
        ledgerHost.afterInput(turn);
    }

    private void start(PeerJournal journal, PeerTurn turn) {
        ledgerHost.start(journal.members(), turn);
        EarlierSessions earlier = EarlierSessions.of(setup, journal);
        dueClosings = earlier.dueClosings();
        turn.toSessions(new Input.Start(earlier.beforeThoseOf(journal)));
    }

    private void receive(Input.MessageReceived message, PeerTurn turn) {
        Frame frame = Frame.of(sessionSetup.programs().received(message.parcel()));
        if (frame == null) {
            observer.refused(PeerRefusal.NO_FRAME, message.payload().length + " bytes");
            return;
        }
        PeerId from = setup.addresses().peer(message.from()).orElse(null);
        if (frame.kind() == Frame.Kind.SESSION) {
            // Envelopes are signed: whom the link is with does not matter.
            Input.MessageReceived ofSession = new Input.MessageReceived(message.from(), frame.content());
            if (from == null || !exchangeFirst.takesMessage(from, ofSession, turn)) {
                turn.toSessions(ofSession);
            }
        } else if (from == null) {
            observer.refused(PeerRefusal.UNKNOWN_SENDER, "address " + message.from());
        } else {
            ledger().receive(from, frame.content(), turn.nowMillis());
        }
    }

    private void expire(long timer, PeerTurn turn) {
        if (timer == ExchangeFirst.TIMER) {
            exchangeFirst.expire(turn);
        } else {
            ledgerHost.expire(timer, turn);
        }
    }

    private void obey(Input.Command input, PeerTurn turn) {
        if (exchangeFirst.takesCommand(input, turn)) {
            return;
        }
        PeerCommand own = PeerCommand.of(input);
        MemberCommand ofList = MemberCommand.of(input);
        if (own instanceof PeerCommand.NeighbourJoined joined) {
            ledger().join(joined.peer(), turn.nowMillis());
        } else if (own instanceof PeerCommand.NeighbourLeft left) {
            ledger().leave(left.peer());
        } else if (own instanceof PeerCommand.Trust trust) {
            ledger().trust(trust.peer(), trust.micros());
        } else if (ofList != null) {
            ledgerHost.obey(ofList, turn);
        } else {
            turn.toSessions(input);
        }
    }
}
