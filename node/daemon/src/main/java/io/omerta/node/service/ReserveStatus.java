package io.omerta.node.service;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.Credits;
import io.omerta.node.supply.ReserveWatch;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.steward.ReserveFinding;
import io.omerta.protocol.steward.Stewardship;
import io.omerta.protocol.supply.Grant;
import io.omerta.protocol.wire.PeerId;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The results of the background audit, for people. */
final class ReserveStatus {
    private static final int FINDINGS_SHOWN_MAX = 8;

    private final RunningNode node;
    private final Map<PeerId, ReserveWatch.Holder> holders;
    private final List<ReserveFinding> findings;
    private final List<PeerId> stewards;

    /** Registers the metrics of reserves. */
    static void measure(RunningNode node) {
        ReserveWatch watch = node.community().reserves();
        GaugeWithCallback.builder()
                .name("omerta_reserve_finding_credits")
                .help("Credits that left a reserve other than as a grant or a handover")
                .labelNames("kind", "violation")
                .callback(each -> Stream.of(ReserveFinding.Kind.values())
                        .forEach(kind -> each.call(
                                watch.findings().stream()
                                                .filter(finding -> finding.kind() == kind)
                                                .mapToDouble(ReserveFinding::micros)
                                                .sum()
                                        / Credits.MICROS,
                                kind.name().toLowerCase(Locale.ROOT),
                                String.valueOf(kind.isViolation()))))
                .register(node.metrics());
        byHolder(
                node,
                "omerta_reserve_missing_credits",
                "By how much a holder's balance is below its reserve",
                holder -> (double) holder.missingMicros() / Credits.MICROS);
        byHolder(
                node,
                "omerta_reserve_audit_timestamp_seconds",
                "When a holder's chain was last read to its end; 0 if never",
                holder -> (double) holder.readSeconds());
    }

    private static void byHolder(
            RunningNode node, String name, String help, ToDoubleFunction<ReserveWatch.Holder> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("holder")
                .callback(each -> node.community()
                        .reserves()
                        .holders()
                        .forEach((id, holder) -> each.call(
                                value.applyAsDouble(holder), ShortPeerId.of(id).hex())))
                .register(node.metrics());
    }

    ReserveStatus(RunningNode node) {
        this.node = node;
        ReserveWatch watch = node.community().reserves();
        this.holders = watch.holders();
        this.findings = watch.findings();
        this.stewards = node.look(Peer::members).stewards();
    }

    /** A verdict for each holder, then the findings that are not among the {@link #warnings}. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        holders.forEach((id, holder) -> {
            if (holder.reserve().fundedMicros() > 0 || (holder.readSeconds() == 0 && stewards.contains(id))) {
                lines.add(node.names().text(id) + ": " + verdict(id, holder)
                        + (holder.readSeconds() == 0
                                ? ""
                                : "; " + Amount.text(holder.reserve().micros()) + " credits left, last answered at "
                                        + Instant.ofEpochSecond(holder.readSeconds())));
            }
        });
        lines.addAll(texts(false));
        return lines;
    }

    private String verdict(PeerId id, ReserveWatch.Holder holder) {
        if (findings.stream()
                .anyMatch(
                        finding -> finding.holder().equals(id) && finding.kind().isViolation())) {
            return "violated";
        } else if (!holder.doubts().isEmpty()) {
            return "inconclusive (" + holder.doubts().get(0) + ")";
        } else if (holder.reserve().grantMicros() == 0
                && node.look(Peer::members).grantMicros() > 0) {
            return "inconclusive (it has not switched to grants)";
        }
        return holder.missingMicros() > 0
                        || findings.stream()
                                .anyMatch(finding -> finding.holder().equals(id) && isDoubt(finding, node))
                ? "inconclusive"
                : "held";
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>(texts(true));
        holders.forEach((id, holder) -> {
            // Portions that the chain as read here does not show yet explain some of it.
            if (holder.missingMicros() > 0
                    && holder.missingMicros() > holder.unreadLocks().size() * Grant.PORTION_MICROS) {
                warnings.add(
                        node.names().text(id) + " holds " + Amount.text(holder.missingMicros())
                                + " credits less than its reserve: it has spent them, or this node's ledger or copy of its chain is not current");
            }
        });
        return warnings.stream()
                .map(text -> "reserve audit: " + text + ". \"omerta node supply --audit PEER\" lists the payments")
                .toList();
    }

    /** Whether the owner should ask about a finding.  */
    static boolean isWarning(ReserveFinding finding, RunningNode node) {
        return switch (finding.kind()) {
            case HANDOVER_OPEN -> true;
            case LOST -> node.look(peer -> exceedsGrants(finding, peer.members()));
            case UNLISTED -> !node.look(Peer::members).withoutGrant().contains(finding.receiver());
            case COVER -> !areCoversCredible(node);
            default -> finding.kind().isViolation();
        };
    }

    /** A cover is the holder's own claim. Each known double spender excuses one grant. */
    private static boolean areCoversCredible(RunningNode node) {
        double covered = node.community().reserves().findings().stream()
                .filter(finding -> finding.kind() == ReserveFinding.Kind.COVER)
                .mapToDouble(ReserveFinding::micros)
                .sum();
        return covered > 0
                && covered
                        <= node.look(peer -> (double) peer.members().grantMicros()
                                * peer.money().orElseThrow().belief().excluded().size());
    }

    /** Whether a finding rules out the verdict "held". */
    static boolean isDoubt(ReserveFinding finding, RunningNode node) {
        return finding.kind() == ReserveFinding.Kind.ABOVE_LIST || isWarning(finding, node);
    }

    /** Whether more is said to be in lost blocks than all grants together. */
    private static boolean exceedsGrants(ReserveFinding finding, Membership list) {
        int members = list.listed().size();
        return list.grantMicros() > 0 && finding.micros() / Math.max(1, members) > list.grantMicros();
    }

    private List<String> texts(boolean ofWarnings) {
        List<ReserveFinding> chosen = findings.stream()
                .filter(finding -> isWarning(finding, node) == ofWarnings)
                .toList();
        List<String> texts = new ArrayList<>(chosen.stream()
                .limit(FINDINGS_SHOWN_MAX)
                .map(finding -> text(finding, node))
                .toList());
        if (chosen.size() > FINDINGS_SHOWN_MAX) {
            texts.add((chosen.size() - FINDINGS_SHOWN_MAX) + " more findings of "
                    + Amount.text(chosen.stream()
                            .skip(FINDINGS_SHOWN_MAX)
                            .mapToLong(ReserveFinding::micros)
                            .reduce(0, Stewardship::sum))
                    + " credits in all");
        }
        return texts;
    }

    static String text(ReserveFinding finding, RunningNode node) {
        String credits = Amount.text(finding.micros()) + " credits";
        String paid = "paid " + credits + " from the reserve to "
                + (finding.receiver().equals(finding.holder())
                        ? "itself"
                        : node.names().text(finding.receiver()));
        return node.names().text(finding.holder()) + " "
                + switch (finding.kind()) {
                    case BAD_PORTION -> paid + " without admission, or beyond the daily portion";
                    case BEYOND_GRANT -> paid + " beyond the grant";
                    case WITHDRAWN -> paid + " by lowering the reserve";
                    case DIVERTED -> paid + ", neither as a grant nor as a handover";
                    case HANDOVER_OPEN -> paid + ", which is not known to have put them into a reserve yet";
                    case COVER -> paid + " to cover a split"
                            + (isWarning(finding, node) ? ", but this node knows of no double spend of that size" : "");
                    case UNLISTED -> paid + ", which is not on the member list now";
                    case ABOVE_LIST -> paid + " beyond the present grant";
                    case EARLIER_POLICY -> paid + " by the earlier policy, beyond a grant";
                    case LOST -> "says that it paid " + credits + " from the reserve in blocks that are lost";
                    case BY_OWNER -> paid + " outside its policy";
                    case KEPT -> "keeps " + credits + " of the founders' money beyond one grant, outside the reserve";
                };
    }
}
