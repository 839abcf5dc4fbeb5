package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the attacker's identities say when honest nodes ask them as witnesses or meters. */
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

    /** The provider, who is the attacker too, signs a running time that bears the total out. */
    Optional<Struct> asMeter(PeerId meter, MoneyLock lock) {
        return ask("meter").map(all -> members.writer(meter)
                .meterTotal(
                        lock.id(),
                        all ? lock.amountMicros() : 0,
                        members.writer(lock.provider()).count(lock.id(), MoneyTerms.DAY)));
    }
}
