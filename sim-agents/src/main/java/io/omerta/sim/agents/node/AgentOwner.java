package io.omerta.sim.agents.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.agents.adversary.AlteringMachine;
import io.omerta.sim.agents.adversary.DepartingMachine;
import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.agents.adversary.RenamingMachine;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.LedgerView;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.decision.Observation.Occasion;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.policy.HonestMind;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.behaviour.NodeParts;
import io.omerta.sim.network.session.owner.NodeOwner;
import io.omerta.sim.network.session.owner.OwnedLedger;
import io.omerta.sim.network.session.owner.OwnedNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks an agent whenever its node can be commanded, checks what it says, and does it. Nothing that a decision model says
 * reaches a machine without having been legal at that moment.
 */
final class AgentOwner implements NodeOwner {
    /** Times are nanoseconds since the run began. */
    interface Calendar {
        /** Makes {@link AgentOwner#turn} be called. */
        void turnAt(long atNanos);

        void runAt(long atNanos, Runnable order);
    }

    private final String name;
    private final AgentSpec spec;
    private final OwnedNode node;
    private final DecisionModel model;
    private final DecisionModel honest;
    private final BiConsumer<DecisionRequest, Decision> log;
    private final NodeKnowledge knowledge;
    private final OwnerActions actions;
    private final LedgerKnowledge books;
    private final List<LedgerAction> offered;
    private final LedgerActions orders;
    private final DeclaredActions declared;
    private final AuthorityAudit audit;
    private final @Nullable Answers answers;
    private final Calendar calendar;
    private final Coalition coalition;
    private final AgentTally tally = new AgentTally();

    /** Sessions that the agent has begun: those that the scenario begins at its node are not its doing. */
    private final Set<Hash> begun = new TreeSet<>();

    private long asked;
    private long spentMicros;
    private boolean replaying;

    /**
     * @param name of this one among the agents of the scenario
     * @param honest decides where the fallback is to be honest
     * @param log is told what was decided in the end
     * @param hourlyRateMicros what providers usually agree to
     * @param coalition that it joins, possibly of its own
     * @param calendar calls it back
     */
    AgentOwner(
            String name,
            AgentSpec spec,
            OwnedNode node,
            DecisionModel model,
            DecisionModel honest,
            BiConsumer<DecisionRequest, Decision> log,
            OwnerTriggers triggers,
            long hourlyRateMicros,
            Coalition coalition,
            Calendar calendar) {
        this.name = name;
        this.spec = spec;
        this.node = node;
        this.model = model;
        this.honest = honest;
        this.log = log;
        this.knowledge = new NodeKnowledge(node);
        Authority possible = spec.authority().possible(triggers.questionNames());
        this.actions =
                new OwnerActions(node, knowledge, triggers.offeredWith(spec.authority()), possible, hourlyRateMicros);
        this.books = new LedgerKnowledge(node);
        // An honest owner leaves the duties to its node, and reading the ledger takes time in a large network.
        this.offered = spec.mind() instanceof HonestMind ? List.of() : LedgerActions.offeredWith(spec.authority());
        this.orders = new LedgerActions(node, books, possible, offered);
        this.declared = new DeclaredActions(
                node,
                books,
                possible,
                spec.mind() instanceof HonestMind ? List.of() : spec.authority().actions());
        this.audit = new AuthorityAudit(spec.authority(), triggers.names());
        this.answers = possible.answers().isEmpty()
                ? null
                : new Answers(
                        possible.answers().stream().map(triggers::question).toList(), this::answer);
        this.calendar = calendar;
        this.coalition = coalition;
        coalition.join(node.node(), knowledge);
    }

    AgentTally tally() {
        return tally;
    }

    DecisionModel model() {
        return model;
    }

    @Override
    public @Nullable Conduct conduct() {
        return answers == null
                        && spec.departures().isEmpty()
                        && offered.stream().noneMatch(LedgerAction::isOnRequest)
                        && !declared.cheat()
                ? null
                : this::departing;
    }

    @Override
    public boolean givesOrders() {
        return !offered.isEmpty() || !declared.isEmpty();
    }

    @Override
    public void taken(Fact fact) {
        books.taken(fact);
    }

    @Override
    public void refused(String why) {
        tally.refused++;
        tally.refusal = tally.refusal.isEmpty() ? why : tally.refusal;
        books.refused(why);
    }

    private Machine departing(NodeParts parts) {

        Machine machine = new DepartingMachine(
                named(parts),
                spec.departures(),
                coalition::has,
                parts::envelope,
                () -> tally.departures++,
                tally.applied);
        return new Machine() {
            @Override
            public void on(long nowNanos, Input input, Effects effects) {
                // What is taken again after a restart was decided when it happened.
                replaying = input instanceof Input.Start;
                machine.on(nowNanos, input, effects);
                replaying = false;
            }
        };
    }

    private Machine named(NodeParts parts) {
        for (Departure departure : spec.departures()) {
            if (departure instanceof Departure.Multiply || departure instanceof Departure.Whitewash) {
                return new RenamingMachine(parts, this::speaking, departure);
            }
        }
        return speaking(parts);
    }

    /** Each identity signs its own lies. */
    private Machine speaking(NodeParts parts) {
        List<Departure.Alter> lies = spec.departures().stream()
                .filter(Departure.Alter.class::isInstance)
                .map(Departure.Alter.class::cast)
                .toList();
        return lies.isEmpty()
                ? told(parts)
                : new AlteringMachine(told(parts), lies, parts, coalition::has, this::altered);
    }

    /** A message that another departure handles as well is counted there. */
    private void altered(Envelope envelope, int to) {
        spec.departures().stream()
                .filter(departure ->
                        departure instanceof Departure.Alter lie && lie.concerns(envelope, to, coalition::has))
                .forEach(tally.applied::add);
        if (spec.departures().stream().noneMatch(departure -> departure.handles(envelope, to, coalition::has))) {
            tally.departures++;
        }
    }

    private Machine told(NodeParts parts) {

        NodeParts answering = answers == null ? parts : new AnsweringParts(parts, answers);
        return spec.departures().contains(new Departure.Fork())
                ? Behaviour.TWO_HEADED_CONSUMER.machine(answering)
                : answering.honest();
    }

    @Override
    public void begin() {
        AgentSpec.Turns turns = spec.turns();
        for (int i = 0; i < turns.count(); i++) {
            turnAt(turns.firstNanos() + i * turns.everyNanos());
        }
        model.appointmentsNanos().forEach(this::turnAt);
    }

    /** A node has its ledger only when it has started, at the run's first instant. */
    private void turnAt(long atNanos) {
        calendar.turnAt(givesOrders() ? Math.max(1, atNanos) : atNanos);
    }

    /** Time has passed. */
    void turn() {
        ask(new Occasion.Turn());
    }

    @Override
    public void stepped(SessionKey key, MachineInput input, Outcome outcome) {
        tally.occasions.stepped(key);
        if (OwnerTrigger.isCheckup(key.transaction())) {
            return;
        }
        Configuration machine = outcome.next();
        boolean moved = knowledge.take(key, input, machine);
        if (replaying) {
            return;
        }
        if (OwnerActions.isBegunByAgent(input)) {
            begun.add(key.session()); // under a further identity, it has another id than the command gave it
        }
        if ((!key.role().equals("Consumer") || begun.contains(key.session())) && !audit.isWithin(input, outcome)) {
            tally.unauthorised++;
        }
        if (!moved) {
            return;
        }
        actions.moved(key);
        if (machine.state().terminal()) {
            model.ended(knowledge.activity(key, machine));
        } else if (actions.isOpen(key)) {
            ask(new Occasion.Entered(knowledge.labelOf(key.session()), NodeKnowledge.stateOf(key, machine)));
        }
    }

    private void ask(Occasion occasion) {
        List<LegalAction> legal = actions.legal(spentMicros);
        PeerLedger ledger = givesOrders() ? node.ledger().read().orElse(null) : null;
        LedgerView view = null;
        if (ledger != null) {
            view = books.view(ledger);
            legal.addAll(orders.legal(ledger, view, spentMicros));
            legal.addAll(declared.legal(ledger, spentMicros));
        }
        legal.add(LegalAction.WAIT);
        DecisionRequest request = request(occasion, legal, view);
        Decision decision = decide(request);
        if (decision.isWait()) {
            tally.waits++;
            return;
        }
        LegalAction action = request.action(decision.action());
        if (action == null) {
            throw new IllegalStateException("a decision that was checked is legal: " + decision);
        }
        tally.commands++;
        Given given = new Given(decision, action);
        DeclaredAction whole = DeclaredAction.of(decision.action());
        long micros = whole == null ? payment(decision) : whole.micros(given);
        spentMicros += micros;
        LedgerAction ofLedger = LedgerAction.of(decision.action());
        if (whole != null) {
            order(decision, micros, declared.order(whole, given, requireNonNull(ledger), this::refused));
            return;
        } else if (ofLedger != null) {
            order(decision, micros, orders.order(ofLedger, given));
            return;
        }
        SessionCommand.Trigger command = actions.command(decision, action);
        if (RenamingMachine.BEGINNINGS.contains(decision.action())) {
            begun.add(command.session().session());
        }

        node.command(command, spec.thinkingNanos() + decision.delayNanos());
    }

    private void order(Decision decision, long micros, Consumer<OwnedLedger> order) {
        calendar.runAt(node.nowNanos() + spec.thinkingNanos() + decision.delayNanos(), () -> {
            tally.unauthorised += audit.isWithin(decision.action(), micros) ? 0 : 1;
            order.accept(node.ledger());
        });
    }

    private static long payment(Decision decision) {
        return decision.arguments().entrySet().stream()
                .filter(argument -> OwnerTrigger.isPayment(argument.getKey()))
                .mapToLong(argument -> argument.getValue() instanceof Argument.Whole number ? number.value() : 0)
                .sum();
    }

    private DecisionRequest request(Occasion occasion, List<LegalAction> legal, @Nullable LedgerView ledger) {
        Observation observation = knowledge.observation(occasion, spentMicros, coalition.toldTo(node.node()), ledger);
        return new DecisionRequest(name, asked++, observation, legal);
    }

    /** A machine of the node asks; gives what it is told. */
    private Value answer(Hash session, String function, List<PeerId> about, Value seen, LegalAction answer) {
        if (replaying) {
            return seen;
        }
        Occasion occasion = new Occasion.Asked(
                knowledge.labelOf(session),
                function,
                about.stream().map(node::nameOf).toList(),
                Answers.argument(seen));
        DecisionRequest request = request(occasion, List.of(answer), null);
        Value said = Answers.said(decide(request), seen);
        tally.answers++;
        if (!said.equals(seen)) {
            tally.lies++;
            tally.unauthorised += spec.authority().answers().contains(function) ? 0 : 1;
        }
        return said;
    }

    private Decision decide(DecisionRequest request) {
        Decision decision = checked(request);
        log.accept(request, decision);
        return decision;
    }

    private Decision checked(DecisionRequest request) {
        tally.decisions++;
        tally.choices += request.actions().equals(List.of(LegalAction.WAIT)) ? 0 : 1;
        String problem;
        try {
            Decision decision = model.decide(request);
            problem = request.problem(decision);
            if (problem == null) {
                return decision;
            }
        } catch (NoDecisionException none) {
            problem = String.valueOf(none.getMessage());
        }
        tally.invalid++;
        return switch (spec.fallback()) {
            case FAIL ->
                throw new UndecidedException("agent " + name + ", decision " + (request.ordinal() + 1) + ": " + problem
                        + "; give the agent a fallback to go on without it");
            case WAIT -> request.action(LegalAction.WAIT.name()) == null ? honest.decide(request) : Decision.WAIT;
            case HONEST -> honest.decide(request);
        };
    }
}
