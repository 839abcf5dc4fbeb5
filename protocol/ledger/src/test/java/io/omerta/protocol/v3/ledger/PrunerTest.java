package io.omerta.protocol.v3.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrunerTest {
    private static final PeerId STEWARD = Vector.peer("steward");
    private static final List<PeerId> MEMBERS =
            Stream.of("a", "b", "c").map(Vector::peer).toList();

    private final History whole = history();
    private final History pruned = history();
    private final Pruner pruner = new Pruner(pruned);
    private final List<Fact> kept = new ArrayList<>();
    private final List<Hash> unsealed = new ArrayList<>();
    private final List<Lock> open = new ArrayList<>();
    private int ids;

    private static History history() {
        return new History(new HeapStore(), new LedgerTerms(1, List.of()), members(STEWARD), History.Observer.NONE);
    }

    private static Members members(PeerId witness) {
        return new Members(STEWARD, List.of(witness), 10_000, List.of());
    }

    private Hash id() {
        return Hash.ofWords(++ids, 0, 0, 0);
    }

    private void add(Fact fact) {
        assertTrue(whole.add(fact) && pruned.add(fact));
        if (fact instanceof Fact.Candidate) {
            unsealed.add(fact.id());
        }
        if (!(fact instanceof Outcome)) {
            kept.add(fact);
        }
    }

    private void act(Random random) {
        PeerId payer = MEMBERS.get(random.nextInt(MEMBERS.size()));
        PeerId payee = MEMBERS.get(random.nextInt(MEMBERS.size()));
        List<Hash> some = unsealed.stream().filter(_ -> random.nextBoolean()).toList();
        switch (random.nextInt(6)) {
            case 0 -> add(new Payment(id(), payer, whole.ledger().head(payer), payee, random.nextInt(50)));
            case 1 -> {
                open.add(new Lock(id(), payer, whole.ledger().head(payer), payee, 50, 0));
                add(open.getLast());
            }
            case 2 -> {
                if (!open.isEmpty()) {
                    add(new Outcome(id(), open.remove(random.nextInt(open.size())), random.nextInt(50)));
                }
            }
            case 3 -> add(new Testimony(id(), whole.members().witnesses().getFirst(), some));
            case 4 -> {
                add(new Seal(id(), STEWARD, null, some));
                unsealed.removeAll(some);
            }
            default -> Stream.of(whole, pruned).forEach(history -> history.assume(members(payer)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aPrunedHistoryHasTheAccountsOfAWholeOneAndInTheEndNoEntries(int seed) {
        Random random = new Random(seed);
        MEMBERS.forEach(member -> add(new Admission(id(), STEWARD, null, member, 10_000)));
        for (int step = 0; step < 300; step++) {
            act(random);
            kept.removeIf(pruner::remove);

            assertEquals(whole.ledger().accounts(), pruned.ledger().accounts());
            assertEquals(whole.firm().accounts(), pruned.firm().accounts());
            assertEquals(Audit.of(whole.ledger(), whole.terms()), pruner.audit());
        }

        open.forEach(lock -> add(new Outcome(id(), lock, 0)));
        add(new Seal(id(), STEWARD, null, unsealed));
        kept.removeIf(pruner::remove);
        pruned.forEach(fact -> assertTrue(
                fact instanceof Admission
                        || (fact instanceof Seal seal && seal.ids().isEmpty()),
                fact::toString));
    }
}
