package io.omerta.node.membership;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.protocol.v3.node.MonetaryPolicy.Decision;
import io.omerta.protocol.v3.node.MonetaryPolicy.Reading;
import io.omerta.protocol.v3.node.MonetaryPolicy.Stance;
import io.omerta.protocol.wire.PeerId;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the {@link MonetaryPolicy} in a steward's node: once a day, and when its owner approves somebody or changes a bound. Thread-safe. */
public final class StewardPolicy {
    /** {@code supply} has them all. */
    private static final int STATUS_DECISIONS_MAX = 12;

    private record Turn(long day, Optional<MonetaryPolicy> bounds) {}

    private final LocalMember node;
    private final NodeMembers members;
    private final EventLog log;
    private final Approvals approvals;

    /** The last one in which nothing was left to do. */
    private @Nullable Turn done;

    public StewardPolicy(LocalMember node, EventLog log) {
        this.node = node;
        this.members = new NodeMembers(node);
        this.log = log;
        this.approvals = new Approvals(node.folder(), log::warn);
    }

    /** Empty while the policy is off. */
    private Optional<MonetaryPolicy> bounds() {
        NodeConfig config = node.config();
        return config.get(ConfigKey.POLICY)
                ? Optional.of(new MonetaryPolicy(
                        config.get(ConfigKey.POLICY_GRANT_MAX),
                        config.get(ConfigKey.POLICY_RAISE),
                        config.get(ConfigKey.POLICY_PERIOD),
                        config.get(ConfigKey.POLICY_ADMISSIONS),
                        config.get(ConfigKey.POLICY_GROWTH)))
                : Optional.empty();
    }

    private long today() {
        return dayOf(node.peer().nowMillis());
    }

    private static long dayOf(long millis) {
        return Math.floorDiv(millis, 1_000L * MoneyTerms.DAY);
    }

    /** The later day until which a restore holds all releases back. */
    private static Optional<Long> heldUntil(MonetaryPolicy policy, LedgerNode ledger, long day) {
        return Optional.ofNullable(ledger.restoredMillis())
                .map(millis -> policy.firstReleaseDay(dayOf(millis)))
                .filter(first -> first > day);
    }

    private <T> T ask(Function<LedgerNode, T> question) {
        return node.ledger().read(own -> question.apply(own.node()));
    }

    /** Takes the approvals that would create a grant, if the policy is on, and returns the peers that still wait of those. */
    synchronized List<PeerId> approve(List<PeerId> peers) {
        Membership list = members.membership();
        List<PeerId> paced = peers.stream()
                .filter(peer -> !list.isListed(peer) && !list.denied().contains(peer))
                .toList();
        if (bounds().isEmpty() || paced.isEmpty()) {
            return List.of();
        }
        Map<PeerId, Integer> next = valid();
        paced.forEach(peer -> next.putIfAbsent(peer, ask(ledger -> removals(ledger, peer))));
        if (list.listed().size() + next.size() > MemberList.MEMBERS_MAX) {
            throw new NodeRefusedException("nobody was approved, because a network has at most "
                    + MemberList.MEMBERS_MAX + " members, with those that wait");
        }
        approvals.set(next);
        done = null;
        step();
        return paced.stream().filter(valid()::containsKey).toList();
    }

    /** In the order of their release. */
    synchronized List<PeerId> waiting() {
        return List.copyOf(valid().keySet());
    }

    synchronized void withdraw(List<PeerId> peers) {
        Map<PeerId, Integer> next = approvals.get();
        peers.forEach(next::remove);
        approvals.set(next);
    }

    /** Without those that have been listed or removed since their approval. */
    private Map<PeerId, Integer> valid() {
        Map<PeerId, Integer> all = approvals.get();
        return all.isEmpty()
                ? all
                : ask(ledger -> {
                    all.entrySet()
                            .removeIf(row -> ledger.history().roll().isListed(row.getKey())
                                    || removals(ledger, row.getKey()) > row.getValue());
                    return all;
                });
    }

    private static int removals(LedgerNode ledger, PeerId peer) {
        return ledger.history().roll().removals(peer).size();
    }

    /** Signs what is due, and returns false if something holds that up. It asks nothing of the peer while the policy is off and nobody waits. */
    public synchronized boolean step() {
        Turn turn = new Turn(today(), bounds());
        if (turn.equals(done) || (turn.bounds().isEmpty() && approvals.get().isEmpty())) {
            return true;
        } else if (!members.isSteward(members.membership())) {
            approvals.set(Map.of()); // they are not the next steward's
            done = turn;
            return true;
        }
        while (hindrance().isEmpty()) {
            approvals.set(valid());
            Optional<MemberCommand> due = due(turn);
            if (due.isEmpty()) {
                done = turn;
                return true;
            }
            members.sign(due.get(), "the monetary policy has signed nothing");
            if (due.get() instanceof MemberCommand.Enact signed) {
                log.info(
                        "monetary policy",
                        "decision",
                        text(new Decision(
                                signed.note(),
                                signed.grantMicros(),
                                signed.peers().size())));
            }
        }
        return false;
    }

    /** Without a policy, an approval is an admission. */
    private Optional<MemberCommand> due(Turn turn) {
        List<PeerId> waiting = List.copyOf(approvals.get().keySet());
        if (turn.bounds().isEmpty()) {
            return waiting.isEmpty() ? Optional.empty() : Optional.of(new MemberCommand.Admit(waiting));
        }
        MonetaryPolicy policy = turn.bounds().get();
        return ask(ledger -> {
            Reading now = read(policy, ledger, waiting.size(), turn.day());
            return policy.next(now, policy.stance(now))
                    .map(decision -> new MemberCommand.Enact(
                            decision.note().isRaise() ? granted(ledger) : waiting.subList(0, decision.admissions()),
                            decision.grantMicros(),
                            decision.note()));
        });
    }

    private static List<PeerId> granted(LedgerNode ledger) {
        Membership list = ledger.memberships().present();
        return list.listed().stream().filter(list::mayHaveGrant).toList();
    }

    private static Reading read(MonetaryPolicy policy, LedgerNode ledger, int waiting, long day) {
        return policy.read(
                ledger.history(),
                granted(ledger),
                ledger.memberships().present().grantMicros(),
                heldUntil(policy, ledger, day).isPresent() ? 0 : waiting,
                day);
    }

    /** The bounds hold only over a whole history. A disk that was rolled back does not show, so every start waits for a member. */
    private Optional<String> hindrance() {
        Membership list = members.membership();
        return node.access()
                .out()
                .or(() -> members.obstacle(list))
                .or(node::wrongClock)
                .or(() -> ask(ledger -> {
                    List<PeerId> others = list.listed().stream()
                            .filter(peer -> !peer.equals(node.peerId()))
                            .toList();
                    if (ledger.office().isRestoring()) {
                        return Optional.of("this node was restored, and has not heard from all members");
                    } else if (ledger.office().mayLackDecisions()) {
                        return Optional.of("this node was restored, and too few witnesses have sent it their history");
                    }
                    return others.isEmpty() || others.stream().anyMatch(ledger.links()::isInStepWith)
                            ? Optional.empty()
                            : Optional.of("no member is connected that has sent this node its history");
                }));
    }

    /** Adds to the answer of {@code status}. Every member sees the decisions. */
    public void describe(ObjectNode status) {
        List<PeerId> waiting = waiting();
        bounds().ifPresent(policy -> status.put("policy", summary(policy, waiting.size())));
        if (!waiting.isEmpty()) {
            status.put("approved", members.names(waiting) + "; they wait for the monetary policy");
        }
        addDecisions(status, STATUS_DECISIONS_MAX);
    }

    /** Adds the latest decisions to an answer, if there are any. */
    ObjectNode addDecisions(ObjectNode answer, int most) {
        List<Decision> all = ask(ledger -> MonetaryPolicy.decisions(ledger.history()));
        if (!all.isEmpty()) {
            ArrayNode lines = answer.putArray("policy_decisions");
            if (all.size() > most) {
                lines.add((all.size() - most) + " earlier ones are in \"omerta node supply\"");
            }
            all.stream().skip(Math.max(0, all.size() - most)).forEach(decision -> lines.add(text(decision)));
        }
        return answer;
    }

    private String summary(MonetaryPolicy policy, int waiting) {
        Optional<String> other = members.otherSteward(members.membership());
        if (other.isPresent()) {
            return "idle, because this node is not the steward";
        }
        Reading now = ask(ledger -> read(policy, ledger, waiting, today()));
        Stance stance = policy.stance(now);
        String raise = now.grantMicros() >= policy.grantMaxMicros()
                ? "; the grant has reached policy.grant_max"
                : now.hasRaised() ? "; the grant was raised in that time" : "";
        String held = ask(ledger -> heldUntil(policy, ledger, now.day()))
                .map(day -> "; this node was restored and may have forgotten admissions, so it releases none before "
                        + LocalDate.ofEpochDay(day) + ", unless you switch the policy off")
                .orElse("");
        return hindrance().map(why -> "waits, because " + why).orElse("on") + "; "
                + cause(stance.cause(), now.medianMicros()) + ", and the grant is " + Amount.text(now.grantMicros())
                + "; " + now.released() + " of " + policy.allowance(now, stance) + " admissions released in "
                + policy.periodDays() + " days" + raise + held;
    }

    private static String text(Decision decision) {
        PolicyNote note = decision.note();
        return LocalDate.ofEpochDay(note.day()) + ": "
                + (note.isRaise()
                        ? "raised the grant to " + Amount.text(decision.grantMicros()) + " credits"
                        : "released " + decision.admissions()
                                + (decision.admissions() == 1 ? " admission" : " admissions"))
                + "; " + cause(note.cause(), note.medianMicros());
    }

    private static String cause(PolicyNote.Cause cause, long medianMicros) {
        return switch (cause) {
                    case MONEY_SHORT -> "money is short";
                    case MONEY_STEADY -> "money is steady";
                    case MONEY_PLENTIFUL -> "money is plentiful";
                    case AGENT -> "an agent has decided";
                }
                + ": the median member holds " + Amount.text(medianMicros) + " credits";
    }
}
