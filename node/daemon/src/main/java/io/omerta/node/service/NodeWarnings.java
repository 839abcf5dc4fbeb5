package io.omerta.node.service;

import io.omerta.node.store.JournalException;
import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.node.MissingWitnesses;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.money.node.MoneyWarnings;
import io.omerta.protocol.peer.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the owner should act on although the node can take part in sessions. */
final class NodeWarnings {
    private static final int NEIGHBOURS_NAMED_MAX = 3;

    private NodeWarnings() {}

    static List<String> of(RunningNode node) {
        List<String> warnings = new ArrayList<>();
        changedTerms(node)
                .or(() -> missedSwitch(node))
                .ifPresentOrElse(warnings::add, () -> warnings.addAll(differences(node)));
        node.look(peer -> absentAnchors(peer, node)).ifPresent(warnings::add);
        node.look(peer -> missingWitnesses(peer, node)).ifPresent(warnings::add);
        node.look(LedgerCapacity::of).warning().ifPresent(warnings::add);
        JournalCare.warning(node.journalBytes()).ifPresent(warnings::add);
        node.unconfined().ifPresent(warnings::add);
        new NodeSupply(node).warning().ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<String> missedSwitch(RunningNode node) {
        return node.look(peer -> peer.money().map(MoneyWarnings::of))
                .flatMap(MoneyWarnings::refusedGrace)
                .map(lock ->
                        "this node has missed a switch of the grace period, and refuses payments of its trusted peer "
                                + node.names().text(lock.account()) + "; " + TermsDifference.TAKE_AN_INVITE);
    }

    private static List<String> differences(RunningNode node) {
        List<String> all = node.community().terms().differences().stream()
                .map(TermsDifference::text)
                .toList();
        return all.size() <= NEIGHBOURS_NAMED_MAX
                ? all
                : List.of(all.get(0), all.size() + " neighbours have other terms; \"omerta node peers\" marks them");
    }

    private static Optional<String> changedTerms(RunningNode node) {
        try {
            return TermsFile.holds(node.folder().terms(), node.peer().terms())
                    ? Optional.empty()
                    : Optional.of("the terms have changed since the node started; restart it to apply them");
        } catch (JournalException e) {
            return Optional.of(
                    node.folder().terms() + " cannot be read; copy it from another member before the next start");
        }
    }

    /** Names the anchors whose absence keeps the node from confirming payments. */
    static Optional<String> absentAnchors(Peer peer, RunningNode node) {
        return peer.money().filter(money -> !money.isAwake()).flatMap(money -> {
            MoneyWarnings warnings = MoneyWarnings.of(money);
            List<String> absent = Stream.concat(warnings.absentAnchors().stream(), warnings.departedAnchors().stream())
                    .distinct()
                    .filter(anchor -> !node.isConnected(anchor))
                    .map(node.names()::text)
                    .toList();
            long connected = money.jurors().stream().filter(node::isConnected).count();
            boolean isAboutToBeOnline = connected >= MoneySetup.COMPANIONS
                    || (connected > 0 && warnings.absentAnchors().stream().allMatch(node::isConnected));
            return absent.isEmpty() || isAboutToBeOnline
                    ? Optional.empty()
                    : Optional.of(WalletText.absentAnchors(absent, connected > 0));
        });
    }

    static Optional<String> missingWitnesses(Peer peer, RunningNode node) {
        return peer.money()
                .flatMap(MissingWitnesses::of)
                .map(missing -> WalletText.missingWitnesses(
                        missing.absent().stream().map(node.names()::text).toList(), missing.untilSeconds()));
    }
}
