package io.omerta.scenarios.run.model;

import io.omerta.scenarios.load.PresetLoader;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The notices of all replications of one variant, each subject once. */
public final class RunNotices {
    private final Scenario scenario;
    private final boolean endedEarly;
    private final Map<String, Notice> bySubject = new LinkedHashMap<>();

    public RunNotices(Scenario scenario, List<ReplicationFindings> findings) {
        this.scenario = scenario;
        this.endedEarly = findings.stream().noneMatch(each -> each.undone().isEmpty());
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (ReplicationFindings each : findings) {
            each.notices()
                    .forEach(notice -> bySubject.merge(
                            notice.subject(),
                            notice,
                            (first, later) -> first.unanimous() && !later.unanimous() ? later : first));
            each.notices().stream()
                    .map(Notice::subject)
                    .distinct()
                    .forEach(subject -> counts.merge(subject, 1, Integer::sum));
        }
        bySubject
                .values()
                .removeIf(notice -> notice.unanimous() && counts.getOrDefault(notice.subject(), 0) < findings.size());
    }

    /** Whether no replication used a key. */
    boolean isUnused(String key) {
        Notice notice = bySubject.get(key);
        return notice != null && notice.unanimous();
    }

    /** @param said warnings from before the run, which know better why a key is unused */
    public List<Warning> warnings(List<Warning> said) {
        if (endedEarly && isUnused(NetworkUse.NETWORK)) {
            return List.of(); // it ended before its first message, and is warned of for that
        }
        List<Warning> warnings = new ArrayList<>();
        for (Notice notice : bySubject.values().stream()
                .sorted(Comparator.comparing(Notice::unanimous))
                .toList()) {
            if (!notice.unanimous()) {
                warnings.add(warning(notice));
            } else if (notice.subject().equals(NetworkUse.NETWORK)) {
                keysOfMessages()
                        .forEach(key -> warnings.add(new Warning(
                                WarningId.UNUSED_SETTING,
                                key + " has no effect on delay or loss: the workload sent no message")));
            } else if (!isDefaultOverlay(notice)
                    && said.stream()
                            .noneMatch(other -> other.message().contains(notice.subject() + " has no effect"))) {
                warnings.add(warning(notice));
            }
        }
        return warnings;
    }

    private static Warning warning(Notice notice) {
        return new Warning(notice.id(), notice.sentence());
    }

    private boolean isDefaultOverlay(Notice notice) {
        return notice.subject().equals(NetworkUse.OVERLAY)
                && scenario.mesh().network().overlay() instanceof OverlaySpec.Complete
                && (scenario.swarm() == null || !scenario.swarm().varies(NetworkUse.OVERLAY));
    }

    /** The keys that say how messages travel and are not at their default. Every scenario must name a preset, so a built-in one is left out. */
    private List<String> keysOfMessages() {
        NetworkModel network = scenario.mesh().network();
        ScenarioDraft text = ScenarioDraft.of(scenario);
        Map<String, Boolean> set = new LinkedHashMap<>();
        set.put("preset", !PresetLoader.shippedNames().contains(String.valueOf(text.value("network.preset"))));
        set.put("contention", network.contention() == Contention.NONE);
        set.put("loss", !network.loss());
        set.put("transport", network.transport() != null);
        Stream.of("assignment", "regions", "connections", "delay_law", "buffer")
                .forEach(key -> set.put(key, text.has("network." + key)));
        return set.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(key -> "network." + key.getKey())
                .toList();
    }
}
