package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** No two honest parties, whatever their roles, ever hold different final results of one session (S4). */
public final class OneResult implements SessionCheck {
    private final Variable lock = new Variable("lock_hash");
    private final Variable attestation = new Variable("attestation");
    private final Variable settlement = new Variable("settlement_hash");
    private final Map<Hash, Value> locks = new LinkedHashMap<>();
    private final Map<Hash, Value> attestations = new LinkedHashMap<>();
    private final Map<Hash, Value> settlements = new LinkedHashMap<>();
    private final Findings findings = new Findings();

    @Override
    public String id() {
        return "one-result";
    }

    @Override
    public String statement() {
        return "no two honest peers hold different final results of one session";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return transaction.equals("00")
                ? Interest.NONE.andSetting(List.of("lock_hash"))
                : Interest.arrivalsIn(
                        "SESSION_COMPLETE",
                        "SESSION_ENDED",
                        "DONE",
                        "SETTLED",
                        "SETTLED_UNDER_PROTEST",
                        "AWAITING_ACKNOWLEDGEMENTS",
                        "CLOSED");
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.isOf("00")) {
            if (lock.isSetBy(step)) {
                compare(step, locks, lock.in(step.machine()));
            }
        } else if (step.enters("Provider", "SESSION_COMPLETE")
                || step.enters("Consumer", "SESSION_ENDED")
                || step.enters("Witness", "DONE")) {
            compare(step, attestations, attestation.in(step.machine()));
        } else if (step.isOf("02")
                && (step.settles("Consumer")
                        || step.settles("Provider")
                        || step.enters("Witness", "AWAITING_ACKNOWLEDGEMENTS")
                        || step.enters("Witness", "CLOSED"))) {
            compare(step, settlements, settlement.in(step.machine()));
        }
    }

    private void compare(SessionStep step, Map<Hash, Value> known, Value result) {
        if (result instanceof Value.Absent) {
            return;
        }
        Value first = known.putIfAbsent(step.key().session(), result);
        if (first == null || Value.areEqual(first, result)) {
            findings.held(1);
        } else {
            findings.expect(false, step.timeNanos(), () -> step + " with " + result + ", where another has " + first);
        }
    }
}
