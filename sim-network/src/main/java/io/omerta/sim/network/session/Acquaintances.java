package io.omerta.sim.network.session;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The terms and initial trust limits of simulated full nodes. Founders and newcomers are set up exactly as live nodes are. Members of
 * an established network trust their neighbours and trading partners, and have missed nothing before the run.
 */
final class Acquaintances {
    private final SessionPopulation population;
    private final Membership members;
    private final SessionsSpec spec;
    private final MoneyTerms terms;
    private final SortedMap<PeerId, Long> grants = new TreeMap<>();
    private final List<SortedMap<PeerId, Long>> introduced = new ArrayList<>();

    Acquaintances(SessionPopulation population, SessionsSpec spec, Overlay overlay) {
        this.population = population;
        this.members = population.members();
        this.spec = spec;

        List<SortedMap<PeerId, Long>> traded = new ArrayList<>();
        for (int node = 0; node < population.nodes(); node++) {
            PeerId peer = population.peer(node);
            if (members.isOriginal(node)) {
                grants.put(peer, population.incomeMicros(peer));
            }
            traded.add(new TreeMap<>());
        }
        Set<MoneyRule> rules = EnumSet.allOf(MoneyRule.class);
        rules.removeAll(spec.metered().without());
        this.terms = MoneyTerms.of(spec.ruleSet()).with(rules);
        for (int node = 0; node < population.nodes(); node++) {
            List<Integer> partners = neighbours(overlay, node);
            partners.addAll(population.isConsumer(node) ? population.providersOf(node) : List.of());
            for (int partner : partners) {
                trust(traded.get(node), partner);
                trust(traded.get(partner), node);
            }
        }

        for (int node = 0; node < population.nodes(); node++) {
            introduced.add(members.isEstablished(node) ? traded.get(node) : introductions(node));
        }
    }

    private static List<Integer> neighbours(Overlay overlay, int node) {
        return IntStream.range(0, overlay.degree(node))
                .mapToObj(i -> overlay.neighbour(node, i))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private void trust(Map<PeerId, Long> limits, int partner) {
        if (members.isEstablished(partner) && !members.isStranger(partner)) {
            limits.put(population.peer(partner), spec.metered().dealtMicros());
        }
    }

    private SortedMap<PeerId, Long> introductions(int node) {
        return Anchors.introductions(
                terms.rules(),
                population.peer(node),
                grants,
                members.isOriginal(node) ? List.of() : List.of(population.peer(members.inviter(node))));
    }

    /** What the first members begin with. */
    SortedMap<PeerId, Long> grantsMicros() {
        return grants;
    }

    MoneyTerms terms() {
        return terms;
    }

    /** Whom a node trusts when it begins, and for how much. */
    SortedMap<PeerId, Long> introducedMicros(int node) {
        return introduced.get(node);
    }

    /** A live node connects to the peers that it trusts: adds links until founders and newcomers have three of their anchors. */
    Overlay withLinksToAnchors(Overlay overlay, RandomStreams streams) {
        if (overlay.isComplete() || IntStream.range(0, population.nodes()).allMatch(members::isEstablished)) {
            return overlay;
        }
        Set<OverlaySpec.Link> links = new LinkedHashSet<>();
        for (int node = 0; node < population.nodes(); node++) {
            List<Integer> linked = neighbours(overlay, node);
            if (!members.isEstablished(node)) {
                linked.addAll(introduced.get(node).keySet().stream()
                        .map(anchor -> population.addressOr(anchor, -1))
                        .sorted(Comparator.comparing(anchor -> !linked.contains(anchor)))
                        .limit(Anchors.COUNT)
                        .toList());
            }
            for (int other : linked) {
                links.add(new OverlaySpec.Link(Math.min(node, other), Math.max(node, other)));
            }
        }
        return Overlay.build(new OverlaySpec.Explicit(List.copyOf(links)), population.nodes(), streams);
    }
}
