package io.omerta.sim.agents.decision;

import java.util.List;
import org.apiguardian.api.API;

/**
 * What the ledger of an agent's own node shows. Nodes have the names of the scenario, and amounts are micro-credits.
 *
 * @param quorum how many testimonies decide a statement
 * @param grantMicros what a new member gets
 * @param spendableMicros the most that one more payment of this node may take
 * @param witnessing what this node does as a witness: testify, withhold or equivocate
 * @param entries the latest that concern this node and the latest others, oldest first
 * @param refusal why the node has refused an order since the agent last saw this, or ""
 */
@API(status = API.Status.STABLE)
public record LedgerView(
        String steward,
        List<Witness> witnesses,
        int quorum,
        long grantMicros,
        long spendableMicros,
        String witnessing,
        List<Member> members,
        List<Entry> entries,
        String refusal) {

    public LedgerView {
        witnesses = List.copyOf(witnesses);
        members = List.copyOf(members);
        entries = List.copyOf(entries);
    }

    /**
     * @param owingMinutes for how long it has owed a testimony, in whole minutes
     * @param signedForRivals whether the ledger has proof that it has testified for two rivals
     */
    public record Witness(String name, long owingMinutes, boolean signedForRivals) {}

    /** @param standing listed, unlisted or expelled */
    public record Member(String name, String standing, long balanceMicros) {}

    /**
     * A statement that competes for a slot.
     *
     * @param name as the agent calls it: e1, e2 ...
     * @param kind payment, lock, outcome, repeat or top-up
     * @param state lost to a rival, waiting for money, counted, firm, or sealed as well as firm
     * @param testified the witnesses that have; none once the slot is sealed
     * @param rivals how many other statements its slot has
     */
    public record Entry(
            String name,
            String kind,
            String payer,
            String payee,
            long micros,
            String state,
            List<String> testified,
            int rivals) {

        public Entry {
            testified = List.copyOf(testified);
        }
    }
}
