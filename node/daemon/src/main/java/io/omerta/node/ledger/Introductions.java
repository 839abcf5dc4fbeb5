package io.omerta.node.ledger;

import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Whom a node trusts before it has traded: its inviters, or after an import those whom it trusted before. */
final class Introductions {
    private Introductions() {}

    /** Inviters that are given without a full key are not trusted. */
    static SortedMap<PeerId, Long> of(RuleSet rules, PeerId self, NetworkTerms terms, NodeFolder folder) {
        SortedMap<PeerId, Long> carried = terms.network().baseId().isPresent()
                ? new MigrationFiles(folder).carried().trustMicros()
                : new TreeMap<>();
        return !carried.isEmpty()
                ? carried
                : Anchors.introductions(
                        rules,
                        self,
                        Map.of(),
                        folder.introduced().stream()
                                .filter(inviter -> inviter.peer().length() == 2 * PeerId.BYTES)
                                .map(inviter -> PeerId.ofHex(inviter.peer()))
                                .toList());
    }
}
