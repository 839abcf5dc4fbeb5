package io.omerta.protocol.money;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Whom a node trusts before it has traded. */
public final class Anchors {
    /** How many anchors a member has that is no founder. */
    public static final int COUNT = 3;

    private Anchors() {}

    /**
     * The first trust limits. Founders trust each other. A later member trusts its inviters and then the founders with
     * most money, three in all: a liar among them can take what it is trusted for, once.
     */
    public static SortedMap<PeerId, Long> introductions(
            RuleSet rules, PeerId self, Map<PeerId, Long> grantsMicros, List<PeerId> inviters) {
        Stream<PeerId> founders = richestFirst(grantsMicros);
        Stream<PeerId> anchors = grantsMicros.containsKey(self)
                ? founders.filter(founder -> !founder.equals(self))
                : Stream.concat(inviters.stream(), founders).distinct().limit(COUNT);
        SortedMap<PeerId, Long> trusted = new TreeMap<>();
        anchors.forEach(anchor -> trusted.put(anchor, rules.get(ProtocolRule.INTRODUCED_TRUST)));
        return trusted;
    }

    private static Stream<PeerId> richestFirst(Map<PeerId, Long> grantsMicros) {
        return new TreeMap<>(grantsMicros)
                .entrySet().stream()
                        .sorted(Map.Entry.<PeerId, Long>comparingByValue().reversed())
                        .map(Map.Entry::getKey);
    }
}
