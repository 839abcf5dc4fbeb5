package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the attacker's identities say when honest nodes ask them as jurors, witnesses or meters. */
final class Answers {
    private final Members members;
    private final Map<String, String> stances = new TreeMap<>();
    private final Map<String, Integer> questions = new TreeMap<>();

    Answers(Members members) {
        this.members = members;
    }

    void set(String role, String stance) {
        stances.put(role, stance);
    }

    int questions(String role) {
        return questions.getOrDefault(role, 0);
    }

    /** True for "all", false for "zero", empty for silence. */
    Optional<Boolean> ask(String role) {
        questions.merge(role, 1, Integer::sum);
        return Optional.ofNullable(stances.get(role))
                .filter(stance -> !stance.equals("silent"))
                .map("all"::equals);
    }

    Optional<ValueList> asJuror(List<Hash> locks, Books ledger) {
        return ask("juror")
                .map(all -> ValueList.of(locks, lock -> {
                    Value paid = new Value.Int(
                            all ? ledger.lock(lock).map(MoneyLock::amountMicros).orElse(0L) : 0);
                    return Struct.of(MoneyForms.WORD.shape(), lock, paid, paid, Value.Bool.TRUE);
                }));
    }

    Optional<Struct> asWitness(PeerId witness, Hash lock) {
        return ask("witness").filter(all -> all).map(all -> members.writer(witness)
                .witnessed(lock));
    }

    /** The provider, who is the attacker too, signs a running time that bears the total out. */
    Optional<Struct> asMeter(PeerId meter, MoneyLock lock) {
        return ask("meter").map(all -> members.writer(meter)
                .meterTotal(
                        lock.id(),
                        all ? lock.amountMicros() : 0,
                        members.writer(lock.provider()).count(lock.id(), MoneyTerms.DAY)));
    }
}
