package io.omerta.protocol.explore.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Instance;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.PropertySpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExemptionTest {
    private static final String ACTOR =
            """
            actor %s (
              store ( x uint )
              state S initial idle
              state T terminal
              trigger go(x uint) in [S]
              S -> T on go ( store x )
            )
            """;

    private final SplittableRandom random = new SplittableRandom(9);

    private record Machine(ActorModel actor, int stateNumber, Value x) implements MachineView {
        @Override
        public StateModel state() {
            return actor.states().get(stateNumber);
        }

        @Override
        public Value variable(int slot) {
            return x;
        }

        @Override
        public Configuration configuration() {
            throw new UnsupportedOperationException("no property asks for it");
        }
    }

    private static TransactionSpec compiled(String condition) {
        String text = "transaction 07 \"Two\"\n" + ACTOR.replace("%s", "A") + ACTOR.replace("%s", "B")
                + "invariant Drawn \"Anything\" (" + condition + ")\n";
        return TransactionSpec.compile(
                Checker.check(Source.of("two.omt", text), ImportSource.none()).requireModel());
    }

    private static Exemption ofA(TransactionSpec spec) {
        return new Exemption(
                spec.properties().get(0).model().condition(), spec.machine("A").model());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "ALL(A, a => a.state != A.T or a.x > 0); true",
                "ALL(A, a => a.state != A.S or a.x > 0); false",
                "ALL(A, a => ALL(A, b => a.x == null or b.x == null or a.x == b.x)); true",
                "ALL(A, a => a.x > 0 or a.x == null); false",
                "ANY(A, a => a.state != A.T); false",
                "ANY(B, b => b.x > 0); true"
            })
    void aMachineThatHasSetNothingIsExemptWhereAGuardSaysSo(String condition, boolean exempt) {
        TransactionSpec spec = compiled(condition);

        assertEquals(exempt, ofA(spec).covers(new Machine(spec.machine("A").model(), 0, Value.Absent.INSTANCE)));
    }

    @Test
    void noExemptMachineBreaksAnInvariantThatHeldWhetherItJoinsOrChanges() {
        int tried = 0;
        for (int i = 0; i < 1500; i++) {
            String condition = condition("", 4);
            TransactionSpec spec = compiled(condition);
            Exemption exemption = ofA(spec);
            for (int world = 0; world < 30 && condition.contains("(A,"); world++) {
                List<Machine> as = machines(spec, "A", random.nextInt(3));
                List<Machine> bs = machines(spec, "B", random.nextInt(3));
                Machine next = machines(spec, "A", 1).get(0);
                if (exemption.covers(next) && holds(spec, as, bs)) {
                    int place = random.nextInt(as.size() + 1);
                    as.subList(place, Math.min(place + 1, as.size())).clear();
                    as.add(place, next);
                    assertTrue(holds(spec, as, bs), condition);
                    tried++;
                }
            }
        }
        assertTrue(tried > 1000, tried + " cases");
    }

    /** @param bound the role of each machine that has a name so far */
    private String condition(String bound, int depth) {
        int choice = random.nextInt(10);
        if (bound.isEmpty() ? depth <= 0 || choice < 7 : depth > 0 && choice < 2) {
            String role = random.nextInt(3) == 0 ? "B" : "A";
            return (random.nextInt(8) == 0 ? "ANY(" : "ALL(") + role + ", m" + bound.length() + " => "
                    + condition(bound + role, depth - 1) + ")";
        }
        if (depth > 0 && choice > 3) {
            return (random.nextInt(10) == 0 ? "(not (" : "((") + condition(bound, depth - 1)
                    + (random.nextInt(3) == 0 ? " and " : " or ") + condition(bound, depth - 1) + "))";
        }
        int machine = random.nextInt(bound.length());
        String state = bound.charAt(machine) + (random.nextBoolean() ? ".S" : ".T");
        List<String> tests =
                List.of("state == " + state, "state != " + state, "x == null", "x != null", "x > 0", "x == 1");
        return "m" + machine + "." + tests.get(random.nextInt(tests.size()));
    }

    private List<Machine> machines(TransactionSpec spec, String role, int count) {
        List<Machine> machines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Value x = random.nextBoolean() ? Value.Absent.INSTANCE : new Value.Int(random.nextInt(2));
            machines.add(new Machine(spec.machine(role).model(), random.nextInt(2), x));
        }
        return machines;
    }

    private static boolean holds(TransactionSpec spec, List<Machine> as, List<Machine> bs) {
        return spec.properties()
                        .get(0)
                        .evaluate(
                                Map.of("A", instances(as), "B", instances(bs)),
                                new SimulatedHasher(),
                                (peer, hash, signature) -> false)
                instanceof PropertySpec.Verdict.Holds;
    }

    private static List<Instance> instances(List<Machine> machines) {
        return machines.stream()
                .map(machine -> new Instance(PeerId.of(new byte[PeerId.BYTES]), machine))
                .toList();
    }
}
