package io.omerta.sim.network.shared;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.UnpaidTime;
import io.omerta.sim.network.session.history.Earnings;
import io.omerta.sim.network.session.history.PlainSums;
import io.omerta.sim.network.session.history.ProviderLosses;
import io.omerta.sim.network.world.Dossier;
import io.omerta.sim.network.world.FirmPayment;
import io.omerta.sim.network.world.Ruling;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the shared ledger and the honest full nodes show when a run is over. */
final class SharedVerdict {
    /** What a provider was not paid under one lock of a faulty consumer. */
    record Loss(Lease lease, long micros) {}

    final Findings agreement = new Findings();
    final Findings sums = new Findings();
    final Findings earnings = new Findings();
    final Findings firmness = new Findings();
    final Findings bounds = new Findings();
    final List<Loss> losses = new ArrayList<>();
    final Ruling ruling;
    final long contestedSlots;

    private final SharedWorld world;
    private final Residents residents;
    private final LedgerNode shared;
    private final History history;

    /** The nodes of honest members that are still there, and the shared ledger. */
    private final BitSet staying = new BitSet();

    SharedVerdict(SharedWorld world) {
        this.world = world;
        this.residents = world.residents;
        this.shared = world.ledger().node();
        this.history = shared.history();
        IntStream.range(0, residents.count())
                .filter(node -> world.network.isUp(node) && residents.isHonest(node))
                .forEach(staying::set);
        staying.stream().filter(node -> node != residents.shared).forEach(this::judgeAgreement);
        this.contestedSlots = judgeSums();
        this.ruling = world.nodes.dossier().judge(history, staying);
        judgeFirmness();
        Map<List<Integer>, List<Lease>> toCheats = new LinkedHashMap<>();
        for (Lease lease : world.leases().all()) {
            if (lease.lock != null && !lease.provider.isFaulty && lease.consumer.isFaulty) {
                toCheats.computeIfAbsent(List.of(lease.provider.number, lease.providerDisk), _ -> new ArrayList<>())
                        .add(lease);
            } else if (lease.lock != null && !lease.provider.isFaulty) {
                judgeEarnings(lease, lease.lock);
            }
        }
        bounds.held(toCheats.isEmpty() ? 1 : 0);
        toCheats.values().forEach(this::judgeSalesToCheats);
    }

    private void judgeAgreement(int node) {
        LedgerNode own = world.nodes.ledger(node);
        String name = world.network.population().id(node);
        expect(
                agreement,
                own.archive().digest().equals(shared.archive().digest()),
                () -> name + " and the shared ledger hold different statements");
        expect(
                agreement,
                own.history().members().equals(history.members()),
                () -> name + " and the shared ledger have different witnesses");
        boolean areEqual = history.ledger().accounts().keySet().stream()
                .allMatch(account -> own.history().ledger().balanceMicros(account)
                                == history.ledger().balanceMicros(account)
                        && own.history().firm().balanceMicros(account)
                                == history.firm().balanceMicros(account));
        expect(agreement, areEqual, () -> name + " and the shared ledger have different balances");
    }

    /** Only a node that runs repeats and tops up. */
    private long judgeSums() {
        PlainSums plain = PlainSums.of(history);
        plain.balancesMicros(account -> residents.node(account) != residents.shared && stays(account))
                .forEach((account, sum) -> {
                    long held = history.ledger().balanceMicros(account);
                    expect(
                            sums,
                            held == sum,
                            () -> name(account) + " has " + UnpaidTime.credits(held) + " instead of "
                                    + UnpaidTime.credits(sum));
                });
        return plain.contestedSlots();
    }

    private void judgeFirmness() {
        Stream<PeerId> honest = history.members().witnesses().stream().filter(this::stays);
        Optional<String> owed = Dossier.owed(history, honest, peer -> world.nodes.ledger(residents.node(peer)));
        Stream.concat(ruling.violations().stream(), owed.stream())
                .forEach(violation -> expect(firmness, false, () -> violation));
        firmness.held(1);
        for (Lease lease : world.leases().all()) {
            if (lease.wasFirm) {
                FirmPayment firm = new FirmPayment(requireNonNull(lease.lock).id(), 0);
                expect(
                        firmness,
                        !firm.isLostIn(history.ledger()) || ruling.explain(firm).isPresent(),
                        () -> "the lock of " + describe(lease) + " was firm, and no longer counts");
            }
        }
    }

    /** Either side can see to it that a receipt is paid, but only the consumer can repeat a lock that its lost disk has displaced. */
    private void judgeEarnings(Lease lease, MoneyLock lock) {
        boolean hasConsumerForgotten = lease.consumer.disksLost > lease.consumerDisk;
        boolean canProviderClose = !lease.provider.hasLeft && lease.provider.disksLost == lease.providerDisk;
        boolean isOwed = lease.consumer.hasLeft
                ? canProviderClose && lease.consumer.disksLost == 0
                : canProviderClose || !hasConsumerForgotten;
        if (isOwed && lease.earnedMicros > 0) {
            long missing = lease.earnedMicros - history.ledger().promisedMicros(lock.id());
            expect(
                    earnings,
                    missing <= 0,
                    () -> "nobody has signed for " + UnpaidTime.credits(missing) + " of the rental of "
                            + describe(lease));
        }
    }

    /** @param leases of one provider, on one of its disks */
    private void judgeSalesToCheats(List<Lease> leases) {
        Resident provider = leases.getFirst().provider;
        Set<Hash> firm = new LinkedHashSet<>();
        List<Earnings.Sale> sales = new ArrayList<>();
        long rateMicros = residents.limits(provider).rateMicros();
        for (Lease lease : leases) {
            Hash lock = requireNonNull(lease.lock).id();
            sales.add(new Earnings.Sale(
                    provider.number,
                    lock,
                    lease.consumer.id(),
                    lease.earnedMicros,
                    lease.earnedMicros,
                    lease.askedNanos));
            rateMicros = Math.max(rateMicros, lease.terms.rateMicros());
            if (lease.wasFirm) {
                firm.add(lock);
            }
            long unpaid = lease.earnedMicros - history.ledger().paidMicros(lock);
            if (unpaid > 0) {
                losses.add(new Loss(lease, unpaid));
            }
        }
        ProviderLosses lost = ProviderLosses.of(
                world.rules,
                sales,
                List.of(),
                history,
                firm::contains,
                _ -> false,
                consumer -> residents.limits(provider).memberMicros()
                        + provider.introducedMicros.getOrDefault(consumer, 0L));
        long allowance = ProviderLosses.allowanceMicros(world.rules, rateMicros, leases.getLast().askedNanos);
        expect(
                bounds,
                lost.beyondTrust() <= allowance,
                () -> name(provider.id()) + " has lost " + UnpaidTime.credits(lost.atItsRisk()) + ", which is "
                        + UnpaidTime.credits(lost.beyondTrust() - allowance)
                        + " more than its trust limits and allowance");
    }

    private boolean stays(PeerId peer) {
        Resident resident = residents.find(peer);
        int node = residents.node(peer);
        return node >= 0 && staying.get(node) && (resident == null || !resident.hasLeft);
    }

    private String describe(Lease lease) {
        return name(lease.consumer.id()) + " with " + name(lease.provider.id()) + " on day "
                + lease.askedNanos / VirtualTime.DAY;
    }

    String name(PeerId peer) {
        Resident resident = residents.find(peer);
        return resident == null ? "an outsider" : resident.name;
    }

    private void expect(Findings findings, boolean holds, Supplier<String> what) {
        findings.expect(holds, world.network.kernel().now(), what);
    }
}
