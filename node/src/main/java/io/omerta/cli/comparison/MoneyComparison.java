package io.omerta.cli.comparison;

import io.omerta.node.wallet.Amount;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Where the ledgers of live nodes say what they said in no simulated run.
 *
 * @param slackMicros by how much a session's payment may lie outside those of the simulated runs
 */
record MoneyComparison(List<Ledgers> runs, Ledgers live, long slackMicros) {
    /**
     * Rentals are paid by whole seconds, and on live nodes both their start and their end may be late.
     *
     * @param latenessMillis the most that this computer has added to a message's delay
     */
    static long slackMicros(long microsPerHour, double latenessMillis) {
        return (long) Math.ceil(microsPerHour / 3_600.0 * (1 + Math.ceil(2 * latenessMillis / 1_000)));
    }

    /** The least and the most that a session has paid in the simulator. */
    LongSummaryStatistics simulatedMicros(Hash session) {
        return runs.stream().mapToLong(run -> run.paidMicros(session)).summaryStatistics();
    }

    /** In words; empty if every ledger treats the session as in some simulated run, and it has paid as much. */
    List<String> differences(Hash session) {
        List<String> differences = new ArrayList<>();
        for (int node = 0; node < live.nodes(); node++) {
            Set<String> expected = new TreeSet<>();
            for (Ledgers run : runs) {
                expected.add(run.entry(session, node).standing());
            }
            String seen = live.entry(session, node).standing();
            if (!expected.contains(seen)) {
                differences.add(text("ledger of node_" + node, String.join(" or ", expected), seen));
            }
        }
        LongSummaryStatistics simulated = simulatedMicros(session);
        long paid = live.paidMicros(session);
        if (paid < simulated.getMin() - slackMicros || paid > simulated.getMax() + slackMicros) {
            differences.add(text("credits paid", range(simulated.getMin(), simulated.getMax()), Amount.text(paid)));
        }
        return differences;
    }

    /** Balances that differ for another reason than the payments of sessions, in words. */
    List<String> otherBalances() {
        List<Map<Ledgers.View, Long>> simulated =
                runs.stream().map(Ledgers::restMicros).toList();
        List<String> differences = new ArrayList<>();
        live.restMicros().forEach((view, micros) -> {
            Set<Long> expected = new TreeSet<>();
            simulated.stream().filter(run -> run.containsKey(view)).forEach(run -> expected.add(run.get(view)));
            if (!expected.contains(micros)) {
                differences.add(text(
                        "balance of " + view + " without its sessions' payments",
                        expected.isEmpty()
                                ? "none"
                                : expected.stream().map(Amount::text).collect(Collectors.joining(" or ")),
                        Amount.text(micros)));
            }
        });
        return differences;
    }

    static String range(long fromMicros, long toMicros) {
        return Amount.text(fromMicros) + (fromMicros == toMicros ? "" : " to " + Amount.text(toMicros));
    }

    private static String text(String what, String simulated, String live) {
        return what + ": " + simulated + " in the simulator, " + live + " on live nodes";
    }
}
