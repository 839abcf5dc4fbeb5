package io.omerta.node.wallet;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.protocol.v3.ledger.Fact.Removal;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what waits in a node's offices, and names the command that ends each wait. */
public record OfficeText(OfficeReport report, PeerId self, Function<PeerId, String> names) {
    private static final int NAMED_MAX = 10;

    private static final String APPOINT =
            "agree on a member that runs \"omerta node rekey%s\"; the others then run \"omerta node rekey -\" with its invite";

    private static final String AGREE =
            "Ask the members who the steward is. Whoever follows the wrong one runs \"omerta node rekey -\" with an invite from the right one";

    /** None while all is well. */
    public List<StatusLine> lines() {
        return Stream.concat(
                        Stream.of(
                                        restore(),
                                        lag().or(this::stranded),
                                        term(),
                                        signedOff(),
                                        split(),
                                        tie(),
                                        unopened(),
                                        unlisted(),
                                        otherStewards(),
                                        cancelledAdmissions())
                                .flatMap(Optional::stream)
                                .distinct()
                                .map(StatusLine::warning),
                        cancelledRemovals().stream().map(StatusLine::note))
                .toList();
    }

    private PeerId steward() {
        return report.present().steward();
    }

    private Optional<String> restore() {
        if (!report.isRestoring()) {
            return Optional.empty();
        } else if (!steward().equals(self)) {
            return Optional.of("this witness was restored. It pays, but testifies only once a member has answered");
        }
        return Optional.of((report.unheard().isEmpty()
                        ? "this steward was restored. It pays, but nothing becomes firm until a member from before the restore has answered. If there is none"
                        : "this steward was restored, and is the only witness. It pays, but nothing becomes firm until it has heard from "
                                + named(report.unheard())
                                + ". Wait until they have been online. If they have left for good")
                + ", run \"omerta node witnesses --force\"; a payment that only they hold may then be overruled");
    }

    private Optional<String> lag() {
        return report.lags()
                ? Optional.of(
                        "a newer term names payments or seals that no neighbour has sent, so this ledger can differ from others;"
                                + " connect to a member that has them. If none has, " + APPOINT.formatted(" --force"))
                : Optional.empty();
    }

    private Optional<String> stranded() {
        return report.stranded().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "these witnesses testify no more, and their sign-offs name payments or seals that no neighbour has sent: "
                                + named(report.stranded())
                                + ". Connect to a member that has those. If none has, and too few other witnesses are online: "
                                + stewardRuns("omerta node witnesses --force"));
    }

    /** What the next term waits for, if one does. */
    public Optional<String> term() {
        if (report.signOffs().needsForce()) {
            return Optional.of("the witnesses have signed off for different terms, so nothing becomes firm. "
                    + stewardRuns("omerta node witnesses --force") + withoutSteward());
        }
        if (report.next().isPresent()
                && report.isRestoring()
                && report.signOffs().missing().equals(List.of(self))) {
            return restore();
        }
        return report.next().map(next -> {
            String missing = "the sign-offs of " + named(report.signOffs().missing());
            if (!report.isNextAccepted()) {
                return "the witnesses have signed off for the appointment of " + name(next.steward())
                        + ", which this node does not follow, so nothing becomes firm here. If the members have agreed on it, run"
                        + " \"omerta node rekey -\" with its invite. If not: "
                        + stewardRuns("omerta node witnesses --force");
            } else if (!next.signer().equals(steward())) {
                return "the appointment of " + name(next.steward()) + " waits for " + missing
                        + ", until over two thirds of the witnesses have run"
                        + " \"omerta node rekey -\" with its invite. If too many have left for good: "
                        + runs(next.steward(), "omerta node rekey --force")
                        + ". To keep the steward " + name(steward())
                        + " instead, run \"omerta node rekey -\" with an invite from it";
            }
            String change = next.steward().equals(steward())
                    ? "the change of witnesses to " + named(next.witnesses())
                            + (next.witnesses().size() == 1 ? " alone" : "")
                    : "the handover to " + name(next.steward());
            if (report.signOffs().missing().equals(List.of(steward()))
                    && !steward().equals(self)) {
                return change + " waits for the sign-off of the steward " + name(steward())
                        + ", whose \"omerta node status\" says why" + withoutSteward();
            }
            List<PeerId> away = report.signOffs().missing().stream()
                    .filter(witness -> !witness.equals(steward()))
                    .toList();
            return change + " waits for " + missing
                    + ", and begins when enough of them are online. If they have left for good: "
                    + stewardRuns("omerta node witnesses --force" + (away.isEmpty() ? "" : " --replace " + ids(away)))
                    + (waitingHandover().isPresent() ? ", and then hand over again" : "")
                    + withoutSteward();
        });
    }

    /** To whom. */
    private Optional<PeerId> waitingHandover() {
        return report.next()
                .filter(next ->
                        next.signer().equals(steward()) && !next.steward().equals(steward()))
                .map(Term::steward);
    }

    /** Those that stay are still a quorum. */
    private Optional<String> signedOff() {
        List<PeerId> gone = report.present().witnesses().stream()
                .filter(witness -> !witness.equals(steward())
                        && !report.signOffs().missing().contains(witness))
                .toList();
        return gone.isEmpty() || term().isPresent()
                ? Optional.empty()
                : Optional.of(
                        "these witnesses have signed off for an appointment that this node does not follow, and testify no more: "
                                + named(gone)
                                + ". If the members have agreed on it, run \"omerta node rekey -\" with the new steward's invite. If not: "
                                + stewardRuns("omerta node witnesses --replace " + ids(gone)));
    }

    private Optional<String> split() {
        return report.splits() == 0
                ? Optional.empty()
                : Optional.of("the witnesses have testified for rivals in "
                        + (report.splits() == 1 ? "a slot" : report.splits() + " slots")
                        + ", so that none has a quorum. What follows or depends on that counts, but never becomes firm. "
                        + stewardRuns("omerta node witnesses --force"));
    }

    private Optional<String> tie() {
        List<PeerId> away = report.tieBreakers();
        if (away.isEmpty() || away.contains(self)) {
            return Optional.empty();
        }
        return Optional.of("the witnesses have testified for rivals, and only " + named(away)
                + " can still decide between them. Until then, what follows or"
                + " depends on that counts, but is not firm. If " + (away.size() == 1 ? "it has" : "they have")
                + " left for good"
                + (away.contains(steward())
                        ? ", " + appoint(true)
                        : ": " + stewardRuns("omerta node witnesses --force --replace " + ids(away))));
    }

    private Optional<String> unopened() {
        return report.isOpened() || steward().equals(self)
                ? Optional.empty()
                : Optional.of("the new steward " + name(steward())
                        + " has not opened its term, so nothing is sealed and nobody is admitted."
                        + " Its node does that when it is online. If it has left for good, "
                        + APPOINT.formatted(report.present().witnesses().size() < 4 ? " --force" : ""));
    }

    private Optional<String> unlisted() {
        return report.unlisted().isEmpty() || report.next().isPresent()
                ? Optional.empty()
                : Optional.of("these witnesses are no members any more: " + named(report.unlisted()) + ". "
                        + stewardRuns("omerta node witnesses --replace " + ids(report.unlisted())));
    }

    private Optional<String> otherStewards() {
        return report.otherStewards().keySet().stream().findFirst().flatMap(this::otherSteward);
    }

    /** Empty unless a peer follows a steward that this node does not. */
    public Optional<String> otherSteward(PeerId peer) {
        return Optional.ofNullable(report.otherStewards().get(peer)).map(other -> {
            List<PeerId> followers = report.otherStewards().keySet().stream()
                    .filter(each -> Objects.equals(other, report.otherStewards().get(each)))
                    .toList();
            return named(followers) + (followers.size() == 1 ? " follows" : " follow")
                    + " another term, whose steward is " + name(other) + ", so their ledgers can differ from this one. "
                    + AGREE;
        });
    }

    /** For members that turn this node away although both are listed here. */
    public String refusal(List<PeerId> members) {
        return "these members turn this node away: " + named(members) + ". If that lasts, they follow another steward. "
                + AGREE;
    }

    private Optional<String> cancelledAdmissions() {
        List<PeerId> members = List.copyOf(report.waitingEntries().keySet());
        long waiting = report.waitingEntries().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of("the change of steward has cancelled the admission of " + named(members)
                        + (waiting == 0
                                ? ""
                                : ", so " + (waiting == 1 ? "a payment waits" : waiting + " payments wait"))
                        + ". To restore that: "
                        + stewardRuns("omerta node admit " + ids(members)) + ". If it was a thief's: "
                        + stewardRuns("omerta node expel " + ids(members)));
    }

    private Optional<String> cancelledRemovals() {
        List<PeerId> members = report.cancelled().stream()
                .flatMap(act -> act instanceof Removal removal ? Stream.of(removal.member()) : Stream.empty())
                .distinct()
                .toList();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of("the change of steward has cancelled the removal of " + named(members)
                        + ". If they are to be out: " + stewardRuns("omerta node expel " + ids(members)));
    }

    /** Why an appointment of this node could not begin unless it is forced. */
    public Optional<String> appointmentObstacle() {
        String force = "; \"omerta node rekey --force\" does without, and says first what that can undo";
        List<PeerId> others = report.present().witnesses().stream()
                .filter(witness -> !witness.equals(steward()))
                .toList();
        if (!LedgerTerms.STANDARD.isQuorum(report.present(), others)) {
            return Optional.of("an appointment needs the sign-off of the steward " + name(steward()) + ", as "
                    + (others.isEmpty() ? "the only witness" : "one of only " + (others.size() + 1) + " witnesses")
                    + ". If its node runs, use \"omerta node handover\" there. If not" + force.replaceFirst(";", ","));
        } else if (report.termRefusal().isEmpty()
                && (report.next()
                                .filter(next -> next.signer().equals(steward()))
                                .isPresent()
                        || !LedgerTerms.STANDARD.isQuorum(
                                report.present(),
                                others.stream()
                                        .filter(report.signOffs().missing()::contains)
                                        .toList()))) {
            return Optional.of("the witnesses sign off only once, and another term is before them"
                    + term().or(this::signedOff).map(wait -> ": " + wait).orElse("")
                    + ". If nobody is left for that" + force.replaceFirst(";", ","));
        }
        return report.termRefusal().map(why -> term().orElse(why + force));
    }

    /** What a forced term of this node can undo. */
    public String risk(boolean appoints) {
        return "a forced term does not wait for the present witnesses. A payment that is firm only at members that are away now can lose to a rival,"
                + " if its payer has signed one."
                + (report.unsealed() == 0
                        ? ""
                        : " The new witnesses decide again what has no seal: here " + report.unsealed()
                                + (report.unsealed() == 1 ? " statement." : " statements."))
                + (appoints
                        ? " Admissions, removals and seals of " + name(steward())
                                + " that this node has not received are cancelled."
                        : "")
                + (report.isRestoring() && report.present().previous() == null
                        ? " Member lists of release 0.5 that this restored node has not received count no more, so their members must be admitted again."
                        : "")
                + waitingHandover()
                        .filter(successor -> !appoints)
                        .map(successor -> " It takes the place of the handover to " + name(successor)
                                + ", so run \"omerta node handover " + ids(List.of(successor))
                                + "\" again if that is still wanted. The first one can still begin if its missing"
                                + " sign-offs arrive.")
                        .orElse("")
                + " The history shows the forced term for good";
    }

    private String withoutSteward() {
        return steward().equals(self) ? "" : ". Without the steward, " + appoint(true);
    }

    String stewardRuns(String command) {
        return runs(steward(), command);
    }

    private String runs(PeerId node, String command) {
        return node.equals(self)
                ? "Run \"" + command + "\""
                : "Ask " + (node.equals(steward()) ? "the steward " : "") + name(node) + " to run \"" + command + "\"";
    }

    /** The step when the steward has left for good. */
    static String appoint(boolean isForced) {
        return APPOINT.formatted(isForced ? " --force" : "");
    }

    private String name(PeerId peer) {
        return peer.equals(self) ? "this node" : names.apply(peer);
    }

    private String named(List<PeerId> peers) {
        return peers.stream().limit(NAMED_MAX).map(this::name).collect(Collectors.joining(", "))
                + (peers.size() > NAMED_MAX ? " and " + (peers.size() - NAMED_MAX) + " more" : "");
    }

    /** Names differ between nodes, so a command for another node has ids. */
    static String ids(List<PeerId> peers) {
        return peers.stream()
                .limit(4 * NAMED_MAX)
                .map(peer -> ShortPeerId.of(peer).hex())
                .collect(Collectors.joining(" "));
    }
}
