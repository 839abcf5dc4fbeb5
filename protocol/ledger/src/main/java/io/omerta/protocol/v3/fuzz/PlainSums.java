package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks {@link Claim#PLAIN_SUMS} by double entry over what the members were told to sign. It knows neither slots nor clearing. */
public final class PlainSums {
    /** @param reference the lock, the payment, or the id that its owner has given it */
    private record Transfer(Hash reference, PeerId from, PeerId to, long micros) {}

    private final Log log;

    /** By the id of the statement that owes each: a payment, closing or release. */
    private final Map<Hash, Transfer> transfers = new LinkedHashMap<>();

    /** The releases that a consumer may sign: for its last receipt, or for nothing if it has forgotten that. */
    private final Map<Hash, Transfer> receipts = new LinkedHashMap<>();

    private final Set<PeerId> restored = new LinkedHashSet<>();

    PlainSums(Log log) {
        this.log = log;
    }

    /** Leaves out empty accounts. */
    public static Map<PeerId, Long> balances(Ledger ledger) {
        Map<PeerId, Long> balances = new TreeMap<>();
        ledger.accounts().forEach((id, account) -> balances.put(id, account.balanceMicros()));
        balances.values().removeIf(micros -> micros == 0);
        return balances;
    }

    public static List<Fact> facts(History history) {
        List<Fact> facts = new ArrayList<>();
        history.forEach(facts::add);
        return facts;
    }

    /** All that a member holds, each after those that it names. */
    public static List<Statement> statements(Member member) {
        List<Statement> all = new ArrayList<>();
        member.node().archive().forEach(all::add);
        all.sort(Comparator.comparingInt(statement -> member.node().archive().rank(statement.id())));
        return all;
    }

    void signed(Hash statement, Hash reference, PeerId from, PeerId to, long micros) {
        transfers.put(statement, new Transfer(reference, from, to, micros));
    }

    void receipt(Hash lock, PeerId from, PeerId to, long micros) {
        receipts.put(lock, new Transfer(lock, from, to, micros));
    }

    void restored(Member member) {
        restored.add(member.id);
    }

    /** @param members all honest and connected, with equal ledgers */
    void end(List<Member> members) {
        Member end = members.get(0);
        Map<PeerId, Long> sums = new TreeMap<>();
        members.forEach(member -> sums.put(
                member.id,
                Club.GRANT
                        - end.node().history().terms().feeMicros()
                                * end.ledger().account(member.id).length()));
        for (Transfer transfer : owed(end)) {
            sums.merge(transfer.from(), -transfer.micros(), Long::sum);
            sums.merge(transfer.to(), transfer.micros(), Long::sum);
        }
        if (Collections.min(sums.values()) < 0) {
            boolean hasRivalOutcomes = facts(end.node().history()).stream()
                    .anyMatch(fact -> fact instanceof Outcome outcome
                            && end.slots().candidates(outcome.slot()).size() > 1);
            Claim.PLAIN_SUMS.require(
                    !restored.isEmpty() || hasRivalOutcomes,
                    "a member has overspent, although it always knew what it owed");
            log.count(Count.NEGATIVE_PLAIN_SUMS, 1);
            return;
        }
        for (Member member : members) {
            long sum = requireNonNull(sums.get(member.id));
            long balance = end.ledger().balanceMicros(member.id);
            Claim.PLAIN_SUMS.require(
                    balance == sum,
                    member + " has " + Log.credits(balance) + ", and its plain sum is " + Log.credits(sum));
            Claim.PLAIN_SUMS.require(
                    end.firm().balanceMicros(member.id) == sum, "the balance of " + member + " has not become firm");
            // An account keeps ten fees, and pays one.
            Claim.PLAIN_SUMS.require(
                    member.node().spendableMicros()
                            >= sum - 11 * member.node().history().terms().feeMicros(),
                    member + " cannot spend its money");
        }
    }

    /** Each payment, and the highest total of each lock, of which a copy has survived. */
    private Collection<Transfer> owed(Member end) {
        List<Transfer> survived = new ArrayList<>();
        transfers.forEach((id, transfer) -> {
            if (end.holds(id)) {
                survived.add(transfer);
            } else {
                Claim.PLAIN_SUMS.require(!restored.isEmpty(), "a statement has vanished without a restore");
                log.count(Count.STATEMENTS_WITHOUT_A_COPY, 1);
            }
        });
        for (Fact fact : facts(end.node().history())) {
            if (fact instanceof Outcome release && !transfers.containsKey(release.id())) {
                Transfer receipt = requireNonNull(receipts.get(release.lock().id()));
                if (release.totalMicros() == receipt.micros()) {
                    survived.add(receipt);
                } else {
                    Claim.PLAIN_SUMS.require(
                            release.totalMicros() == 0 && restored.contains(receipt.from()),
                            "a lock was released for another total than its last receipt");
                }
            }
        }
        survived.addAll(topUps(end));
        Map<Hash, Transfer> highest = new LinkedHashMap<>();
        survived.forEach(transfer -> highest.merge(
                transfer.reference(), transfer, (one, other) -> one.micros() >= other.micros() ? one : other));
        return highest.values();
    }

    /** A top-up is a copy of its total too: restores can take every copy of the outcome for which it was signed. */
    private List<Transfer> topUps(Member end) {
        List<Transfer> totals = new ArrayList<>();
        for (Fact fact : facts(end.node().history())) {
            if (fact instanceof TopUp topUp && end.ledger().counts(topUp.id())) {
                Optional<Transfer> signed = Stream.concat(transfers.values().stream(), receipts.values().stream())
                        .filter(total ->
                                total.reference().equals(topUp.lock()) && total.micros() == topUp.totalMicros())
                        .findFirst();
                Claim.PLAIN_SUMS.require(signed.isPresent(), "a lock was topped up to a total that nobody had signed");
                totals.add(signed.orElseThrow());
            }
        }
        return totals;
    }
}
