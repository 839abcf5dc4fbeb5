package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.node.FuzzedNetwork.CREDIT;

import io.omerta.protocol.money.node.MoneyMesh.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Model-based fuzzing of whole ledgers, without sessions. A seed gives a small network and a history of mishaps and frauds. After each
 * of these episodes, all ledgers must reach the {@link TrueBalances}. The benchmark of mutants loads this class by its name.
 */
public final class LedgerFuzzer implements LongConsumer {
    private record Episode(String name, Runnable action) {}

    /** @throws AssertionError with the history so far, if a check fails */
    @Override
    public void accept(long seed) {
        run(new FuzzedNetwork(seed), seed);
    }

    static void run(FuzzedNetwork network, long seed) {
        FuzzedTrade trade = new FuzzedTrade(network);
        FuzzedMishaps mishaps = new FuzzedMishaps(network, trade);
        FuzzedFrauds frauds = new FuzzedFrauds(network, trade);
        List<Episode> episodes = List.of(
                new Episode("audit", mishaps::audit),
                new Episode("night", mishaps::night),
                new Episode("partition", mishaps::partition),
                new Episode("quiet days", mishaps::quietDays),
                new Episode("long absence", mishaps::longAbsence),
                new Episode("newcomer", mishaps::newcomer),
                new Episode("isolation", mishaps::isolation),
                new Episode("lost disk", mishaps::lostDisk),
                new Episode("double spend", frauds::doubleSpend),
                new Episode("overspend", frauds::overspend),
                new Episode("Sybil consumers", frauds::sybilConsumers),
                new Episode("Sybil providers", frauds::sybilProviders),
                new Episode("two closings", frauds::twoClosings),
                new Episode("deceived witnesses", frauds::deceivedWitnesses));
        List<String> history = new ArrayList<>();
        try {
            Node founder = network.members.get(0);
            network.reachedBy(founder).forEach(member -> trade.rent(founder, member, 12 * CREDIT));
            network.settle();
            for (int left = network.any(3, 5, 8); left > 0; left--) {
                Episode episode = network.anyOf(episodes);
                history.add(episode.name);
                episode.action.run();
                network.settle();
                if (network.oneIn(2)) {
                    network.audit.restart(network.anyOf(network.members));
                    network.pass(5);
                }
            }
            history.add("double spend in a partition");
            frauds.doubleSpendInAPartition();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + ", " + network.members.size() + " members, "
                            + network.mesh.terms.grantsMicros().size() + " founders, " + network.graceDays
                            + " days of grace, " + history + ": " + e.getMessage(),
                    e);
        }
    }
}
