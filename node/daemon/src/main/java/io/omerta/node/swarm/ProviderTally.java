package io.omerta.node.swarm;

import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.TaskResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds up what each provider did for a job, for its owner to read. No decision depends on it. */
final class ProviderTally {
    /** @param millis the running time of an attempt that ran to an end; otherwise -1 */
    record Entry(String provider, long millis, long failures, long wrong, long notices) {
        static Entry rented(String provider) {
            return new Entry(provider, -1, 0, 0, 0);
        }

        static Entry notice(String provider) {
            return new Entry(provider, -1, 0, 0, 1);
        }

        static Entry lost(String provider) {
            return new Entry(provider, -1, 1, 0, 0);
        }

        static Entry outvoted(String provider, long results) {
            return new Entry(provider, -1, 0, results, 0);
        }

        static Entry of(String provider, JobEvent.Ended end) {
            return new Entry(
                    provider,
                    end.kind() == TaskResult.Kind.SETUP_FAILED ? -1 : end.millis(),
                    end.kind() == TaskResult.Kind.SUCCEEDED ? 0 : 1,
                    0,
                    0);
        }
    }

    private static final class Sums {
        final List<Long> millis = new ArrayList<>();
        long failures;
        long wrong;
        long notices;

        ProviderSummary summary(String provider) {
            Collections.sort(millis);
            int count = millis.size();
            return new ProviderSummary(
                    provider,
                    count,
                    failures,
                    wrong,
                    count == 0 ? 0 : (millis.get((count - 1) / 2) + millis.get(count / 2)) / 2,
                    notices);
        }
    }

    private final Map<String, Sums> providers = new TreeMap<>();

    void add(Entry entry) {
        Sums sums = providers.computeIfAbsent(entry.provider(), provider -> new Sums());
        sums.failures += entry.failures();
        sums.wrong += entry.wrong();
        sums.notices += entry.notices();
        if (entry.millis() >= 0) {
            sums.millis.add(entry.millis());
        }
    }

    List<ProviderSummary> summaries() {
        return providers.entrySet().stream()
                .map(each -> each.getValue().summary(each.getKey()))
                .toList();
    }
}
