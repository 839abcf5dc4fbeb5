package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.workload.Capabilities;
import io.omerta.scenarios.workload.HeapEstimator;
import java.util.Locale;
import java.util.Optional;

/** Refuses a run whose workload or economy knows that it cannot fit the heap, which may take hours to fill. {@link HeapWatch} ends the others. */
public final class HeapEstimate {
    private HeapEstimate() {}

    /** Why the scenario, or one of its variants, cannot fit the heap of this process; empty if it may. */
    public static Optional<String> shortage(Scenario scenario) {
        return shortage(scenario, Runtime.getRuntime().maxMemory());
    }

    /** @throws InvalidInputException if there is a {@link #shortage} */
    public static void requireRoom(Scenario scenario) {
        shortage(scenario).ifPresent(why -> {
            throw new InvalidInputException(scenario.name() + ": " + why);
        });
    }

    static Optional<String> shortage(Scenario scenario, long heapBytes) {
        if (scenario.variants().isEmpty()) {
            return of(scenario).filter(need -> need.bytes() > heapBytes).map(need -> text(need, heapBytes));
        }
        return scenario.variants().stream()
                .flatMap(
                        variant -> shortage(variant.scenario(), heapBytes)
                                .map(why -> "variant \"" + variant.name() + "\": " + why)
                                .stream())
                .findFirst();
    }

    private static String text(HeapEstimator.Need need, long heapBytes) {
        double mib = need.bytes() / (1 << 20);
        return String.format(
                Locale.ROOT,
                "one replication needs an estimated %,.0f MiB of heap or more, but the limit is %,d MiB: %s. Use %s, or set OMERTA_JAVA_OPTS=-Xmx%.0fg",
                mib,
                heapBytes >> 20,
                need.cause(),
                need.cheaper(),
                Math.ceil(3 * mib / 1_024));
    }

    public static Optional<HeapEstimator.Need> of(Scenario scenario) {
        if (scenario.subject() instanceof Subject.Economy economy) {
            return economy.study()
                    .heap()
                    .map(heap -> new HeapEstimator.Need(heap.bytes(), heap.cause(), heap.cheaper()));
        }
        return Capabilities.of(scenario, HeapEstimator.class).flatMap(workload -> workload.heap(scenario));
    }
}
