package io.omerta.sim.network.club;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.world.Mishap;
import io.omerta.sim.network.world.Participants;
import io.omerta.sim.network.world.Self;
import io.omerta.sim.network.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A drawn club as a {@link World} has it. Its nodes begin with empty ledgers. */
final class ClubParticipants implements Participants {
    private final Club club;
    private final ClubPlan plan;
    private final HeapStore empty = new HeapStore();

    ClubParticipants(Club club) {
        this.club = club;
        this.plan = club.plan;
    }

    World world() {
        List<Mishap> mishaps = new ArrayList<>();
        plan.members().forEach(member -> addHours(member, mishaps));
        // A small club leaves nodes unused, which the charts would count as running.
        for (int node = count(); node < club.network.nodes(); node++) {
            mishaps.add(new Mishap.Absence(0, Mishap.NEVER, node, true));
        }
        plan.events().forEach(event -> mishaps.addAll(mishapsOf(event)));
        addSeparation(mishaps);
        mishaps.addAll(club.attackers.restarts());
        return new World(this, rules(), World.Wiring.complete(count(), World.Wiring.HEADER_BYTES, true), mishaps);
    }

    private World.Rules rules() {
        ClubSpec spec = club.spec;
        Set<MoneyRule> rules = EnumSet.allOf(MoneyRule.class);
        spec.without().forEach(rules::remove);
        MoneyTerms locks = MoneyTerms.of(club.rules).with(rules);
        LedgerTerms ledger = LedgerTerms.of(club.rules, spec.ledger().without());
        return World.Rules.of(
                new Reader(
                        new io.omerta.protocol.v3.statement.Network(Hash.of(new byte[Hash.BYTES]), locks, ledger),
                        club.identities.hasher(),
                        club.identities.verifier()),
                club.peer(ClubPlan.STEWARD),
                spec.protocol().known(),
                club.identities,
                Club.RATE_MICROS,
                club.memberTrustMicros());
    }

    private void addHours(int member, List<Mishap> mishaps) {
        for (int minute = 0; minute <= plan.lastMinute(); minute = plan.nextSwitch(member, minute)) {
            if (!plan.isOnline(member, minute)) {
                boolean isOff = minute == 0 || plan.habit(member).shutsDown();
                mishaps.add(new Mishap.Absence(nanos(minute), backNanos(member, minute), member, isOff));
            }
        }
    }

    private List<Mishap> mishapsOf(ClubPlan.Event event) {
        int member = event.member();
        long at = nanos(event.minute()) + event.delayMillis() * VirtualTime.MILLISECOND;
        Mishap off = new Mishap.Absence(at, backNanos(member, event.minute()), member, true);
        return switch (event.kind()) {
            case BACKS_UP -> List.of(new Mishap.Backup(at, member));
            case LEAVES, POWER_CUT -> List.of(off);
            case RESTORES_BACKUP -> List.of(off, new Mishap.Restore(at, member, nanos(event.other() + 1) - 1));
            case RESTORES_KEYS -> List.of(off, new Mishap.Restore(at, member, Mishap.Restore.ONLY_KEYS));
            case HAS_WRONG_CLOCK ->
                List.of(new Mishap.WrongClock(at, nanos(event.until()), member, event.other() * VirtualTime.SECOND));
            case JOINS, HOLIDAY, IS_CUT_OFF, IS_EXPELLED, BECOMES_STEWARD, IS_APPOINTED, IS_REPLACED_AS_WITNESS ->
                List.of();
        };
    }

    private void addSeparation(List<Mishap> mishaps) {
        BitSet side = new BitSet();
        plan.cutOff().forEach(event -> side.set(event.member()));
        plan.cutOff().stream()
                .limit(1)
                .forEach(event -> mishaps.add(new Mishap.Split(nanos(event.minute()), nanos(event.until()), side)));
    }

    /** When a member's computer is next on after a minute. */
    private long backNanos(int member, int minute) {
        int next = plan.isOnline(member, minute + 1) ? minute + 1 : plan.nextSwitch(member, minute + 1);
        return next > plan.lastMinute() ? Mishap.NEVER : nanos(next);
    }

    private static long nanos(int minute) {
        return minute * VirtualTime.MINUTE;
    }

    @Override
    public int count() {
        return club.count();
    }

    @Override
    public Self self(int node) {
        return selfOf(node, club.member(node).identity);
    }

    @Override
    public Self alias(int node, int number) {
        return selfOf(node, club.identities.of((1L + number) * count() + node));
    }

    private static Self selfOf(int node, NodeIdentity identity) {
        return new Self(node, identity, Chain.begin(World.EPOCH_MILLIS, identity.signer(), identity.hasher()));
    }

    @Override
    public OptionalInt address(PeerId peer) {
        int node = club.node(peer);
        return node < 0 ? OptionalInt.empty() : OptionalInt.of(node);
    }

    @Override
    public Optional<PeerId> peer(int address) {
        return Optional.of(club.peer(address));
    }

    @Override
    public @Nullable Conduct conduct(int node) {
        return club.attackers.behaviour(node, club.nowNanos());
    }

    @Override
    public boolean isHonest(int node) {
        return club.isHonest(node);
    }

    @Override
    public HeapStore newStore() {
        return empty.sibling();
    }

    @Override
    public ComputePort machines(int node) {
        return club.trade.vms(club.member(node));
    }

    @Override
    public boolean accept(int one, int other) {
        return club.keys.accept(one, other);
    }
}
