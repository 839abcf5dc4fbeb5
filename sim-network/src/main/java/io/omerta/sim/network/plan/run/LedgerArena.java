package io.omerta.sim.network.plan.run;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.catchup.Question;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.StatementMessages;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.plan.Challenge;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Honest nodes without a network or state machines: their real ledgers, juries and risk decisions, and a model of sessions. */
final class LedgerArena extends V2Arena {
    /** Nodes tick every minute. This is the longest interval at which they still count as online. */
    private static final long TICK_SECONDS = 300;

    private static final long MINUTE = 60;

    private final List<LedgerPeer> ledgers = new ArrayList<>();
    private final Map<Hosting, LedgerConsumer> consumers = new LinkedHashMap<>();

    /** Greetings take most of a run's time. They matter only where nodes go offline or choose witnesses. */
    private final boolean greets;

    LedgerArena(Challenge challenge, EventKernel kernel) {
        super(challenge, kernel);
        this.greets =
                !challenge.world().offline().isEmpty() || challenge.world().hasWitnesses();
    }

    @Override
    void start() {
        for (int node = 0; node < nodes(); node++) {
            ledgers.add(new LedgerPeer(this, node, greets));
        }
        after(MINUTE, "tick", this::tickAll);
        challenge
                .world()
                .absences()
                .forEach(period -> after(period.untilSeconds() + MINUTE, "tick", () -> tick(period.node())));
    }

    private void tickAll() {
        for (int node = 0; node < nodes(); node++) {
            tick(node);
        }
        after(TICK_SECONDS, "tick", this::tickAll);
    }

    private void tick(int node) {
        if (!isOnline(node)) {
            return;
        }
        long millis = 1000 * clockSeconds();
        MoneyNode money = ledgers.get(node).money;
        if (greets) {
            Parcel greeting = StatementMessages.greeting(millis);
            for (int other = 0; other < nodes(); other++) {
                if (other != node && isOnline(other)) {
                    money.receive(members.peer(other), greeting, millis);
                }
            }
        }
        money.tick(millis);
        history.stepped(node);
        money.question().ifPresent(question -> {
            question.witnesses().forEach(juror -> ask(ledgers.get(node), juror, question));
            after(MINUTE, "tick", () -> tick(node));
        });
    }

    private void ask(LedgerPeer asking, PeerId juror, Question question) {
        int node = members.node(juror);
        if (node < 0) {
            answers.asJuror(question.locks(), asking.money.books())
                    .ifPresent(words -> asking.call("hear_word", juror, words, ValueList.EMPTY));
        } else if (isOnline(node)) {
            LedgerPeer asked = ledgers.get(node);
            asking.call(
                    "hear_word",
                    juror,
                    asked.call("own_words", ValueList.of(question.locks())),
                    asked.call("own_balances", ValueList.of(question.accounts())));
        }
    }

    @Override
    MoneyNode money(int node) {
        return ledgers.get(node).money;
    }

    @Override
    boolean hasGossip() {
        return false;
    }

    /** Checking all would double the cost of an attempt. */
    @Override
    int restartedNodes() {
        return 1;
    }

    @Override
    void tell(int node, Struct statement) {
        long millis = 1000 * clockSeconds();
        PeerId gateway = members.peer(Members.GATEWAY);
        money(node).join(gateway, millis);
        money(node).receive(gateway, StatementMessages.telling(millis, List.of(statement)), millis);
        money(node).leave(gateway);
    }

    @Override
    void request(Rental rental, MoneyLock draft) {
        if (draft.amountMicros() > 0) {
            LedgerPeer provider = ledgers.get(rental.provider);
            Struct asked = members.writer(draft.account())
                    .lock(
                            draft.before(),
                            draft.provider(),
                            draft.amountMicros(),
                            draft.rateMicros(),
                            clockSeconds() - MINUTE,
                            draft.endSeconds(),
                            List.of(),
                            clockSeconds(),
                            List.of(),
                            draft.id());
            Value.Int ahead =
                    (Value.Int) provider.call("ahead_asked", draft.account(), new Value.Int(draft.rateMicros()));
            rental.offered(draft.id(), provider.call("would_begin", asked), ahead.value());
        }
    }

    @Override
    void propose(int witness, AttackLock lock) {
        if (lock.lock.startSeconds() <= clockSeconds()) {
            signature(witness, (Struct) lock.signed().get(0))
                    .ifPresent(signature -> lock.add(members.peer(witness), signature));
        }
    }

    /** What an honest witness answers. */
    Optional<Signature> signature(int witness, Struct lock) {
        return isOnline(witness) && ledgers.get(witness).call("witness_lock", lock) instanceof Signature signature
                ? Optional.of(signature)
                : Optional.empty();
    }

    @Override
    void rent(Rental rental) {
        new LedgerProvider(this, ledgers.get(rental.provider), rental).begin();
    }

    @Override
    void host(Hosting hosting) {
        LedgerConsumer consumer =
                new LedgerConsumer(this, ledgers.get(hosting.consumer), hosting, consumers.get(hosting.renewed));
        consumers.put(hosting, consumer);
        consumer.begin();
    }
}
