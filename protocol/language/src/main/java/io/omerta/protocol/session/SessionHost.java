package io.omerta.protocol.session;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.envelope.Admission;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.envelope.SealedMessage;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.host.RunningTimers;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Surroundings;
import io.omerta.protocol.machine.TakenStep;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All sessions of one node: one host machine that runs the machines of its transactions.
 *
 * <p>A session begins at a node when a message moves the machine of the role that it addresses, or when the node's owner or
 * another transaction calls a trigger of it. What strangers send leaves nothing behind before its envelope is admitted, and
 * only a bounded number of early messages before the machine has moved. An ended session is remembered for a while and not
 * begun again; longer, freshness is for the transactions to check.
 *
 * <p>Every input that changes anything is in the journal, with what was asked outside, before any of its messages leaves;
 * after a restart the inputs are taken again, without their effects, and the timers run for what is left of their time.
 * What was about to be sent when the node stopped is lost, like any message can be.
 */
public final class SessionHost implements Machine {
    /** Machines that a node can begin in its life: beyond it, the names of their timers would coincide. */
    private static final long SESSIONS_EVER = 1L << 40;

    /** What an envelope adds to a body, at most. */
    private static final int ENVELOPE_BYTES = 1024;

    /** By the number of the timer. */
    private static final List<MachineInput> EXPIRIES = IntStream.range(0, Long.SIZE)
            .<MachineInput>mapToObj(MachineInput.Expired::new)
            .toList();

    private static final int NOWHERE = Integer.MIN_VALUE;

    private final NodeSurroundings.Shared node;
    private final PeerId self;
    private final Signer signer;
    private final PeerDirectory directory;
    private final SessionLimits limits;
    private final SessionObserver observer;
    private final Programs programs;
    private final SessionTable sessions;

    /** Tells this node from others among the {@link RecentSessions}. */
    private final int mark;

    private long numbers;

    /** That of the node, at hand for whoever looks after every input. */
    private Chain chain;

    /**
     * Parts of a node that its sessions rest on.
     *
     * @param chain of the node as it was before its first input; what is appended since comes from the journal
     * @param programs that the node takes part in, made with its hasher and verifier
     */
    public record Setup(
            NodeIdentity identity,
            Chain chain,
            Programs programs,
            PeerDirectory directory,
            ChainTrust trust,
            NativeLibrary natives,
            SessionLimits limits) {}

    public SessionHost(Setup setup, SessionObserver observer) {
        NodeIdentity identity = setup.identity();
        this.node = new NodeSurroundings.Shared(
                identity,
                new OwnChain(setup.chain(), identity.signer(), identity.hasher()),
                setup.natives(),
                setup.programs().segments(),
                setup.programs().states(setup.trust()),
                setup.limits());
        this.chain = setup.chain();
        this.self = identity.peerId();
        this.signer = identity.signer();
        this.directory = setup.directory();
        this.limits = setup.limits();
        this.observer = observer;
        this.mark = self.hashCode();
        this.sessions = new SessionTable(limits, setup.programs().recent, mark);
        this.programs = setup.programs();
    }

    /** The node's chain as it is now. */
    public Chain chain() {
        return chain;
    }

    /** Frees all blocks but the last. Only for a node whose transactions and peers never read older ones. */
    public void keepOnlyChainHead() {
        node.chain().keepOnlyHead();
        chain = node.chain().chain();
    }

    /** The machine of a session that has begun and not ended, or null. */
    public @Nullable Configuration configuration(SessionKey key) {
        Program.Part part = part(key.transaction(), key.role());
        Session session = part == null ? null : sessions.find(part, key.session());
        return session == null ? null : session.configuration();
    }

    /** Adds the machines of all sessions to the hash of a node's state. */
    public void addTo(StructuralHash hash) {
        for (Session session : sessions.begun()) {
            Fingerprint machine = session.configuration().fingerprint();
            hash.add(session.number).add(machine.high()).add(machine.low());
        }
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (input instanceof Input.Start start) {
            restore(nowNanos, start.journal(), effects);
            return;
        }
        boolean keeps = effects.keepsEntries();
        Turn turn = take(programs.borrowTurn().begin(nowNanos, keeps ? Answers.live() : Answers.UNKEPT), input);
        if (keeps && turn.isChanging()) {
            effects.append(new JournalEntry(nowNanos, input, turn.answers.heard()));
        }
        turn.carryOut(effects);
        programs.giveBack(turn);
    }

    @Override
    public void onMessage(long nowNanos, int from, Parcel message, Effects effects) {
        if (effects.keepsEntries()) {
            on(nowNanos, new Input.MessageReceived(from, message), effects);
            return;
        }
        Turn turn = programs.borrowTurn().begin(nowNanos, Answers.UNKEPT);
        receive(turn, message);
        follow(turn).carryOut(effects);
        programs.giveBack(turn);
    }

    @Override
    public boolean lendsRoomForTimers() {
        return programs.lendRoomForTimers();
    }

    @Override
    public void onTimer(long nowNanos, RunningTimers room, long timer, Effects effects) {
        if (!effects.keepsEntries() && room instanceof Session.Timers own && own.session().table == sessions) {
            Turn turn = programs.borrowTurn().begin(nowNanos, Answers.UNKEPT);
            expire(turn, own.session(), timer);
            follow(turn).carryOut(effects);
            programs.giveBack(turn);
        } else {
            on(nowNanos, new Input.TimerFired(timer), effects);
        }
    }

    /** @throws IllegalArgumentException if the journal was written by another version of the program */
    private void restore(long nowNanos, List<byte[]> journal, Effects effects) {
        journal.forEach(entry -> programs.giveBack(replay(entry)));
        for (Session session : sessions.begun()) {
            session.forEachArmed(timer -> effects.startTimer(
                    session.timers, timerName(session, timer), Math.max(0, session.deadlineNanos(timer) - nowNanos)));
        }
    }

    /**
     * Takes again what a journal entry records, without its effects.
     *
     * @throws IllegalArgumentException if it was written by another version of the program
     */
    Turn replay(byte[] entry) {
        HeldBlock held = HeldBlock.parse(entry);
        if (held != null) {
            node.chain().skipTo(held.block());
            chain = node.chain().chain();
            return programs.borrowTurn().begin(0, Answers.UNKEPT);
        }
        Remainder remainder = Remainder.parse(entry);
        if (remainder == null) {
            JournalEntry input = JournalEntry.decode(entry);
            return take(
                    programs.borrowTurn().begin(input.nowNanos(), Answers.replayed(input.answers())), input.input());
        }
        Turn turn = programs.borrowTurn().begin(0, Answers.UNKEPT);
        remainder.blocks().forEach(block -> append(block.body(), block.nowMillis()));
        remainder.ended().forEach(sessions::finish);
        numbers = Math.max(numbers, remainder.numbers());
        return turn;
    }

    /** The machines that have begun and not ended, or for which messages wait. */
    public Set<SessionKey> liveSessions() {
        return sessions.keys();
    }

    /** The ids of the open sessions, and of the ended ones that cannot begin again. */
    public Set<Hash> rememberedSessions() {
        return sessions.ids();
    }

    /** How many machines have taken a first step, ever. */
    long numbers() {
        return numbers;
    }

    private Turn take(Turn turn, Input input) {
        if (input instanceof Input.MessageReceived message) {
            receive(turn, message.parcel());
        } else if (input instanceof Input.TimerFired fired) {
            expire(turn, sessions.find(fired.timer() % SESSIONS_EVER), fired.timer());
        } else if (input instanceof Input.Command command) {
            obey(turn, command);
        }
        return follow(turn);
    }

    /** Calls the triggers that the machines of a turn have asked for. */
    private Turn follow(Turn turn) {
        for (Turn.Call call = turn.nextCall(); call != null; call = turn.nextCall()) {
            compose(turn, call);
        }
        return turn;
    }

    private void receive(Turn turn, Parcel parcel) {
        if (parcel.length() > limits.messageBytesMax()) {
            observer.refused(SessionRefusal.TOO_LARGE, parcel.length() + " bytes");
            return;
        }
        Mail mail = Mail.in(programs.received(parcel));
        if (mail == null) {
            observer.refused(Refusal.MALFORMED, "");
            return;
        }
        Session only = programs.recent.guess(mark, mail.route());
        if (only == null || only.table != sessions || !only.isOnly || !only.isMeantBy(mail)) {
            only = sessions.findOnly(mail);
        }
        if (only != null && (mail.isForEveryone() || only.part.role().equals(mail.recipientRole()))) {
            admit(turn, only, mail);
        } else {
            distribute(turn, parcel, mail);
        }
    }

    /** A message for a machine that is not there yet, or to a node that has none or several in the session. */
    private void distribute(Turn turn, Parcel parcel, Mail mail) {
        Program program = programs.find(mail.transaction());
        if (program == null) {
            observer.refused(SessionRefusal.UNKNOWN_MACHINE, mail.message());
            return;
        }
        if (!mail.isForEveryone()) {
            Session session = addressed(turn, program, mail.session(), mail.recipientRole(), mail.sender());
            if (session != null) {
                admit(turn, session, mail);
            }
            return;
        }

        List<Session> present = sessions.find(program, mail.session());
        if (present.isEmpty()) {
            observer.refused(SessionRefusal.NO_SESSION, mail.message());
        }
        for (int i = 0; i < present.size() && !turn.answers.areEarlier(); i++) {
            if (sessions.idle.refusesForSeveral(present.get(i), parcel.length())) {
                observer.refused(SessionRefusal.TOO_MANY_IDLE, present.get(i).key);
                return;
            }
        }
        turn.isForSeveral = true;
        for (int i = 0; i < present.size(); i++) {
            admit(turn, present.get(i), mail);
        }
    }

    private Program.@Nullable Part part(String transaction, String role) {
        Program program = programs.find(transaction);
        return program == null ? null : program.part(role);
    }

    /** The machine of a role in a session, which may be new, or null if there is none and may be none. */
    private @Nullable Session addressed(Turn turn, Program program, Hash id, String role, PeerId opener) {
        Program.Part part = program.part(role);
        if (part == null) {
            observer.refused(SessionRefusal.UNKNOWN_MACHINE, new SessionKey(program.id, id, role));
            return null;
        }
        Session known = sessions.find(part, id);
        return known == null ? opened(turn, part, id, opener) : known;
    }

    private @Nullable Session opened(Turn turn, Program.Part part, Hash id, PeerId opener) {
        SessionKey key = new SessionKey(part.program().id, id, part.role());
        if (sessions.isFinished(key)) {
            observer.refused(SessionRefusal.FINISHED, key);

        } else {
            boolean isOfLock = part.role().equals(part.program().roleForLocks) && sessions.lockRoom.takes(opener);
            if (isOfLock || opener.equals(self) || sessions.hasRoomFor(opener)) {
                Session session = new Session(key, part, opener, self, observer, programs.compares(id));
                session.isInLockRoom = isOfLock;
                return session;
            }
            observer.refused(SessionRefusal.TOO_MANY_SESSIONS, key);
        }
        return null;
    }

    private void admit(Turn turn, Session session, Mail mail) {
        Admission admission = session.part.admission();
        turn.windowBefore = session.window.size();
        if (mail instanceof SealedMessage sealed && admission.isMadeByTheSame(sealed)) {
            if (session.isCompared) {
                admission.compare(self, session.id, sealed);
            }
            Refusal refusal = admission.take(self, session.id, session.window, sealed);
            if (refusal == null) {
                step(turn, session, sealed.asInput());
            } else {
                observer.refused(refusal, mail.message());
            }
            return;
        }
        Admission.Verdict verdict = admission.admit(self, session.id, session.window, mail);
        if (verdict instanceof Admission.Verdict.Refused refused) {
            observer.refused(refused.reason(), mail.message());
        } else if (verdict instanceof Admission.Verdict.Admitted admitted) {
            step(turn, session, admitted.input());
        }
    }

    private void expire(Turn turn, @Nullable Session session, long name) {
        int timer = (int) (name / SESSIONS_EVER);

        if (session == null || !session.disarm(timer)) {
            observer.refused(SessionRefusal.NO_TIMER, Long.toString(name));
        } else {
            step(turn, session, EXPIRIES.get(timer));
        }
    }

    private void obey(Turn turn, Input.Command input) {
        SessionCommand command = SessionCommand.of(input);
        if (command instanceof SessionCommand.Trigger trigger) {
            trigger(turn, withSharedPeers(trigger));
        } else if (command instanceof SessionCommand.Record record
                && record.body().encodedBytes() <= Block.BODY_BYTES_MAX
                && !record.body().shape().name().equals(Block.GENESIS)) {
            turn.change();
            append(turn, record.body());
        } else {
            observer.refused(SessionRefusal.BAD_COMMAND, input.name());
        }
    }

    private SessionCommand.Trigger withSharedPeers(SessionCommand.Trigger read) {
        List<Value> arguments = new ArrayList<>(read.arguments());
        arguments.replaceAll(argument -> argument instanceof PeerId peer ? directory.shared(peer) : argument);
        return new SessionCommand.Trigger(read.session(), read.trigger(), arguments);
    }

    private void compose(Turn turn, Turn.Call call) {
        var composition = call.compose().composition();
        trigger(
                turn,
                new SessionCommand.Trigger(
                        new SessionKey(composition.transaction(), call.session(), composition.targetActor()),
                        composition.trigger(),
                        call.compose().arguments()));
    }

    private void trigger(Turn turn, SessionCommand.Trigger trigger) {
        SessionKey key = trigger.session();
        Program program = programs.find(key.transaction());
        if (program == null) {
            observer.refused(SessionRefusal.UNKNOWN_MACHINE, key);
            return;
        }
        Session session = addressed(turn, program, key.session(), key.role(), self);
        if (session != null) {
            step(turn, session, new MachineInput.Triggered(trigger.trigger(), trigger.arguments()));
        }
    }

    private void step(Turn turn, Session session, MachineInput input) {
        boolean isNew = session.number < 0;
        int blocks = turn.appended.size();
        if (isNew) {
            session.number = numbers++;
            take(turn, session, new MachineInput.Start());
        }
        if (!take(turn, session, input)) {
            numbers -= isNew ? 1 : 0;
            return;
        }
        Session displaced = session.goesOn() ? null : sessions.file(session);
        if (displaced != null) {
            displaced.forEachArmed(timer -> turn.cancelTimer(displaced.timers, timerName(displaced, timer)));
            observer.displaced(displaced.key);
        }
        if (isNew && !session.isKept() && turn.appended.size() == blocks) {
            // Were it written down, who repeats it would fill the journal.
            numbers--;
            observer.refused(SessionRefusal.NOTHING_BEGUN, session.key);
            return;
        }
        turn.change();
        if (turn.answers.areEarlier()) {
            turn.touched.add(session.key);
            if (session.hasEnded()) {
                turn.ended.add(session.key);
            }
        }
    }

    /** False if the input was one of too many that move no machine: nothing has changed then. */
    private boolean take(Turn turn, Session session, MachineInput input) {
        Surroundings surroundings = turn.surroundings.of(node, signer, session);
        long draws = session.draws;
        TakenStep step = session.isCompared
                ? turn.referee.step(session, input, surroundings)
                : turn.stepper.step(session, input, surroundings);
        int idleBytes = limits.idleBytesMax() == 0 ? 0 : IdleMessages.cost(step);
        if (idleBytes > 0) {
            if (!turn.answers.areEarlier() && !turn.isForSeveral && sessions.idle.refuses(session, step, idleBytes)) {
                step.takeBack();
                session.draws = draws;
                session.window.shrinkTo(turn.windowBefore);
                observer.refused(SessionRefusal.TOO_MANY_IDLE, session.key);
                return false;
            }
            sessions.idle.add(session, idleBytes);
        }

        for (int i = 0; step.mayAppendOrFault() && i < step.effectCount(); i++) {
            if (step.effect(i) instanceof MachineEffect.Append append
                    && append.body().encodedBytes() > Block.BODY_BYTES_MAX) {
                observer.refused(SessionRefusal.BLOCK_TOO_LARGE, append.block().name() + " of " + session.key);
                step.takeBack();
                return true;
            }
        }
        for (int i = 0; i < step.effectCount(); i++) {
            carryOut(turn, session, step.effect(i));
        }
        session.observer.stepped(step);
        return true;
    }

    private void carryOut(Turn turn, Session session, MachineEffect effect) {
        if (effect instanceof MachineEffect.Send send) {
            send(turn, session, send);
        } else if (effect instanceof MachineEffect.Append append) {
            session.hasActed = true;
            append(turn, append.body());
        } else if (effect instanceof MachineEffect.ArmTimer arm) {
            long deadlineNanos = turn.afterMillis(arm.delayMillis());
            session.arm(arm.timer());
            if (turn.answers.areEarlier()) {
                session.keepDeadline(arm.timer(), deadlineNanos);
            }
            turn.startTimer(session.timers, timerName(session, arm.timer()), deadlineNanos - turn.nowNanos);
        } else if (effect instanceof MachineEffect.CancelTimer cancel) {
            session.disarm(cancel.timer());
            turn.cancelTimer(session.timers, timerName(session, cancel.timer()));
        } else if (effect instanceof MachineEffect.Compose compose) {
            session.hasActed = true;
            turn.call(new Turn.Call(session.key.session(), compose));
        }
    }

    private void append(Turn turn, Struct body) {
        append(body, turn.nowMillis());
        turn.appended.add(body);
    }

    private void append(Struct body, long nowMillis) {
        node.chain().append(body, nowMillis);
        chain = node.chain().chain();
    }

    private void send(Turn turn, Session session, MachineEffect.Send send) {
        int address = directory.addressOr(send.to(), NOWHERE);
        if (address == NOWHERE) {
            observer.refused(SessionRefusal.UNSENDABLE, send.message().name() + " to " + send.to());
            return;
        }
        MessageModel message = send.message();
        if (send.body().encodedBytes() > limits.messageBytesMax() - ENVELOPE_BYTES) {
            observer.refused(
                    SessionRefusal.UNSENDABLE,
                    message.name() + " of " + send.body().encodedBytes() + " bytes");
            return;
        }
        int number = message.number();
        turn.send(
                address,
                new SealedMessage(
                        programs.writer(),
                        session.part.program().form(number),
                        session.id,
                        signer,
                        send,
                        session.nextSequence(number)));
    }

    private static long timerName(Session session, int timer) {
        return timer * SESSIONS_EVER + session.number;
    }
}
