package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pitest.mutationtest.engine.MutationDetails;

class MutantSampleTest {
    /** The code to mutate. */
    public static final class Fee implements LongUnaryOperator {
        @Override
        public long applyAsLong(long micros) {
            if (micros < 0) {
                return 0;
            }
            return micros > 100 ? micros * 2 : micros + 1;
        }
    }

    @TempDir
    private Path folder;

    private long fee(String version, long micros) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(
                        new URL[] {folder.resolve(version).toUri().toURL()},
                        getClass().getClassLoader()) {
                    @Override
                    public Class<?> loadClass(String name) throws ClassNotFoundException {
                        return name.equals(Fee.class.getName()) ? findClass(name) : super.loadClass(name);
                    }
                }) {
            return ((LongUnaryOperator) loader.loadClass(Fee.class.getName())
                            .getConstructor()
                            .newInstance())
                    .applyAsLong(micros);
        }
    }

    @Test
    void aVariantOfAnAttackIsJudgedOnItsOwn() {
        Scenario attack = ScenarioLoader.load(Path.of("attacks-v3", "l16-unpaid-vm.yaml"), List.of());
        Scenario defended = attack.variants().get(0).scenario();
        Scenario control = attack.variant(
                Objects.requireNonNull(attack.attack()).controls().get(0).variant());

        assertEquals("", MutantStage.finding(defended));
        assertTrue(MutantStage.finding(defended.with(control.subject())).startsWith("violated"));
    }

    /** Two comparisons with two mutants each, two operations and the second return. */
    @ParameterizedTest
    @CsvSource({"-5, 2, 1", "7, 6, 4", "100, 6, 5", "200, 6, 4"})
    void onlyAMutantWhoseProbeWasReachedChangesTheResult(long micros, int reaches, int changes) throws Exception {
        MutantSample sample = new MutantSample();
        List<MutationDetails> mutants = sample.shuffled(List.of(Fee.class.getName()), 3);
        sample.writeProbed(mutants, folder.resolve("probed"));
        long right = fee("probed", micros);
        List<Integer> reached = MutantProbes.take();
        List<Integer> changed = new ArrayList<>();
        for (int i = 0; i < mutants.size(); i++) {
            sample.writeMutated(mutants.get(i), folder.resolve("mutated"));
            if (fee("mutated", micros) != right) {
                changed.add(i);
            }
        }

        assertEquals(new Fee().applyAsLong(micros), right);
        assertEquals(List.of(7, reaches, changes), List.of(mutants.size(), reached.size(), changed.size()));
        assertTrue(reached.containsAll(changed));
    }
}
