package io.omerta.node.wallet;

import io.omerta.protocol.peer.v3.Finality;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code omerta node status} says about the ledger: two lines while all is well. */
public record LedgerText(LedgerReport report, PeerId self, Function<PeerId, String> names) {
    /** A witness testifies at least every ten minutes, so one that has taken this long is away. */
    private static final long LATE_MILLIS = 15 * 60_000;

    private static final int LISTED_MAX = 10;

    public List<StatusLine> lines() {
        List<StatusLine> lines = new ArrayList<>();
        lines.add(StatusLine.field("ledger", summary()));
        lines.add(StatusLine.field(
                "witnesses", joined(finality().witnesses().stream().map(this::witness))));
        List<Finality.Contest> contests = finality().contests();
        contests.stream()
                .limit(LISTED_MAX)
                .forEach(contest -> lines.add(StatusLine.item("contested", contest(contest))));
        if (contests.size() > LISTED_MAX) {
            lines.add(StatusLine.item(
                    "contested", contests.size() - LISTED_MAX + " more slots; \"omerta node witnesses\" lists them"));
        }
        lines.addAll(offices().lines());
        Stream.of(silence(), debt()).flatMap(Optional::stream).forEach(text -> lines.add(StatusLine.warning(text)));
        report.floods().forEach((signer, count) -> lines.add(StatusLine.warning(flood(signer, count))));
        finality().witnesses().forEach(witness -> doubleTestimony(witness).ifPresent(lines::add));
        repeats().ifPresent(text -> lines.add(StatusLine.note(text)));
        return lines;
    }

    private Finality finality() {
        return report.finality();
    }

    private String summary() {
        if (report.isFetching()) {
            return "incomplete; the node is fetching statements from its neighbours";
        } else if (report.offices().lags()) {
            return "incomplete; the node lacks statements that a newer term names";
        }
        int undecided = finality().undecided();
        List<PeerId> late = finality().witnesses().stream()
                .filter(this::isLate)
                .map(Finality.Witness::peer)
                .toList();
        int missing = finality().quorum() - (finality().witnesses().size() - late.size());
        if (undecided == 0 || missing <= 0) {
            return "no known gaps";
        }
        return "no known gaps; " + count(undecided, "statement") + " will be firm when "
                + (missing < late.size() ? missing + " of " : "") + named(late)
                + (missing == 1 ? " is" : " are") + " back";
    }

    private boolean isLate(Finality.Witness witness) {
        Long sinceMillis = witness.owingSinceMillis();
        return sinceMillis != null && report.nowMillis() - sinceMillis >= LATE_MILLIS;
    }

    private String witness(Finality.Witness witness) {
        String since = isLate(witness) ? "silent since " + owingSince(witness) : "";
        String lag = joined(Stream.of(witness.behind() == 0 ? "" : witness.behind() + " behind", since)
                .filter(part -> !part.isEmpty()));
        return name(witness.peer()) + (lag.isEmpty() ? "" : " (" + lag + ")");
    }

    /** Empty if it owes no testimony. */
    public static String owingSince(Finality.Witness witness) {
        Long millis = witness.owingSinceMillis();
        return millis == null ? "" : Instant.ofEpochSecond(millis / 1_000).toString();
    }

    public String contest(Finality.Contest contest) {
        String account = name(contest.slot().account());
        List<String> rivals = contest.rivals().stream()
                .limit(LISTED_MAX)
                .map(rival -> statement(rival.fact()) + " (" + rival.testimonies() + " of "
                        + finality().witnesses().size() + " witnesses)")
                .toList();
        return (contest.slot().isOutcome() ? "a lock of " + account + " has" : account + " has signed") + " "
                + contest.rivals().size()
                + (contest.slot().isOutcome() ? " outcomes: " : " entries for one slot: ") + rivals.get(0)
                + (contest.isDecided() ? " has won against " : " leads against ")
                + String.join(" and ", rivals.subList(1, rivals.size()))
                + (contest.slot().isOutcome()
                        ? ". An honest payer's node tops up to the highest"
                        : ". An honest payer's node repeats what loses");
    }

    private String statement(Fact.Candidate candidate) {
        if (candidate instanceof Fact.Outcome outcome) {
            return Amount.text(outcome.totalMicros()) + " credits to "
                    + name(outcome.lock().payee());
        } else if (candidate instanceof Fact.Payment payment) {
            return Amount.text(payment.amountMicros()) + " credits to " + name(payment.payee());
        } else if (candidate instanceof Fact.Lock lock) {
            return "a lock of " + Amount.text(lock.amountMicros()) + " credits for " + name(lock.payee());
        }
        return candidate instanceof Fact.Repeat repeat ? "a repeat of " + statement(repeat.origin()) : "a top-up";
    }

    public OfficeText offices() {
        return new OfficeText(report.offices(), self, names);
    }

    private Optional<String> silence() {
        List<PeerId> silent = finality().silent();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        PeerId steward = finality().steward();
        String fact = (silent.size() == 1 ? "the witness " : "the witnesses ") + named(silent)
                + (silent.size() == 1 ? " has" : " have") + " been silent for "
                + ProtocolRule.WITNESS_SILENCE
                        .text(finality().silenceMillis())
                        .replaceFirst("^1 d$", "a day")
                        .replaceFirst(" d$", " days")
                + (finality().isStalled()
                        ? ", so nothing becomes firm. Trade goes on within the providers' limits"
                        : "");
        if (silent.contains(steward)) {
            return Optional.of(fact + ". Without the steward " + name(steward)
                    + " nothing is sealed and nobody is admitted. If it has left for good, "
                    + OfficeText.appoint(finality().isStalled()));
        }
        return Optional.of(fact + ". "
                + offices()
                        .stewardRuns("omerta node witnesses " + (finality().isStalled() ? "--force " : "")
                                + "--replace " + OfficeText.ids(silent)));
    }

    private Optional<String> debt() {
        return report.debtMicros() == 0
                ? Optional.empty()
                : Optional.of(
                        "this node is in debt by " + Amount.text(report.debtMicros())
                                + " credits: it has spent income that a rival has displaced, or money that it had spent before a restore."
                                + " Its last payments wait, and it can pay again once it has earned that much or a member has paid it");
    }

    private String flood(PeerId signer, int statements) {
        return name(signer) + " has signed " + statements + " statements in a day, which every member must store. "
                + (signer.equals(self)
                        ? "Check the programs that use this node"
                        : "Ask its owner why, since only \"omerta node expel " + OfficeText.ids(List.of(signer))
                                + "\" on the steward stops it");
    }

    /** A warning until the slot is sealed, since the testimony can still do harm. */
    private Optional<StatusLine> doubleTestimony(Finality.Witness witness) {
        Slots.DoubleTestimony proof = witness.proof();
        if (proof == null) {
            return Optional.empty();
        }
        String text = name(witness.peer())
                + " has testified for two rivals, as a restored or a lying witness does (testimonies "
                + brief(proof.testimony()) + " and " + brief(proof.otherTestimony())
                + " in \"omerta node history --json\"). Ask its owner. "
                + (witness.peer().equals(finality().steward())
                        ? "Without a restore, the members should choose another steward"
                        : "Without a restore: "
                                + offices()
                                        .stewardRuns("omerta node witnesses --replace "
                                                + OfficeText.ids(List.of(witness.peer()))));
        boolean isOpen = finality().contests().stream()
                .flatMap(contest -> contest.rivals().stream())
                .anyMatch(rival -> rival.fact().id().equals(proof.candidate()));
        return Optional.of(isOpen ? StatusLine.warning(text) : StatusLine.note(text));
    }

    private Optional<String> repeats() {
        List<Transfer> repeated = report.repeated();
        return repeated.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "this node has repeated " + count(repeated.size(), "payment")
                                + " that had lost to rivals, so that each is paid once: "
                                + joined(repeated.stream()
                                        .limit(LISTED_MAX)
                                        .map(each -> Amount.text(TransferText.micros(each)) + " credits to "
                                                + name(each.payee())))
                                + ". That is normal after a restore. Otherwise a copy of this node's folder is in use; stop one of them");
    }

    private String name(PeerId peer) {
        return peer.equals(self) ? "this node" : names.apply(peer);
    }

    private String named(List<PeerId> peers) {
        return joined(peers.stream().map(this::name));
    }

    private static String brief(Hash id) {
        return id.toHex().substring(0, 12);
    }

    private static String joined(Stream<String> parts) {
        return parts.collect(Collectors.joining(", "));
    }

    private static String count(int number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }
}
