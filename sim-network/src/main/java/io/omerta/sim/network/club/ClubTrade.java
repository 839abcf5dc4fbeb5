package io.omerta.sim.network.club;

import static io.omerta.sim.network.world.RentalCommands.METERING;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.rental.Parting;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.world.ProviderMachines;
import io.omerta.sim.network.world.RentalCommands;
import io.omerta.sim.network.world.StepObserver;
import io.omerta.sim.network.world.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The owners of a club's nodes: they rent and run VMs. */
final class ClubTrade {

    private static final long MINUTE_MICROS = Club.RATE_MICROS / Habit.HOUR;

    /** Locked beyond the planned use, and the shortest rental. */
    private static final int SPARE_MINUTES = 3;

    /** A provider may wait two hours before it serves. */
    private static final int WAIT_MINUTES = 150;

    private final Club club;
    private final StatementReader reader;
    private final Map<Hash, Deal> deals = new LinkedHashMap<>();

    ClubTrade(Club club) {
        this.club = club;
        this.reader = new StatementReader(club.identities.hasher(), club.identities.verifier());
    }

    List<Deal> rentals() {
        return List.copyOf(deals.values());
    }

    List<Deal> rentalsBetweenHonest() {
        return deals.values().stream()
                .filter(deal -> club.isHonest(deal.consumer) && club.isHonest(deal.provider))
                .toList();
    }

    /** Rents for as much of the wish as the consumer can pay with money that it has had for a day. */
    void rent(ClubPlan.Wish wish) {
        if (!club.areNeighbours(wish.consumer(), wish.provider())) {
            return;
        }
        int length = (int) Math.min(wish.length(), fundedMicros(wish.consumer()) / MINUTE_MICROS - SPARE_MINUTES);
        if (length >= SPARE_MINUTES) {

            long nowNanos = club.network.clockNanos(wish.consumer());
            long untilMillis = World.clockMillis(nowNanos + (length + WAIT_MINUTES) * VirtualTime.MINUTE);
            begin(wish.consumer(), wish.provider(), (length + SPARE_MINUTES) * MINUTE_MICROS, length, untilMillis);
        }
    }

    /** By the owner's own count: a node's ledger must not decide which rentals are tried. An attacker tries them all. */
    private long fundedMicros(int member) {
        if (club.attackers.behaviour(member, club.nowNanos()) != null) {
            return Long.MAX_VALUE;
        }
        long micros = grantMicros(member) - club.chargeMicros();
        for (Deal deal : deals.values()) {
            boolean isOld = deal.closedMinute <= club.minute() - Habit.DAY;
            if (deal.provider == member && isOld) {
                micros += deal.earnedMicros;
            } else if (deal.consumer == member && (deal.lock != null || deal.obstacle.isEmpty())) {
                micros -= (isOld ? deal.earnedMicros : deal.amountMicros) + club.chargeMicros();
            }
        }
        return micros;
    }

    /** Only the statements of honest nodes are watched. */
    private long grantMicros(int member) {
        return club.isHonest(member)
                ? club.member(member).grantMicros
                : club.nodes
                        .ledger(member)
                        .history()
                        .ledger()
                        .account(club.peer(member))
                        .grantMicros();
    }

    private void begin(int consumer, int provider, long micros, int length, long untilMillis) {
        ByteString salt = RentalCommands.salt(deals.size());
        Deal deal = new Deal(
                SessionId.of(club.peer(consumer), salt, club.identities.hasher()),
                club.minute(),
                consumer,
                provider,
                micros,
                length);
        deal.isListed = club.list(provider).isListed(club.peer(consumer));
        deals.put(deal.session, deal);
        club.member(provider).sales.add(deal);
        order(
                consumer,
                RentalCommands.lock(
                        deal.session, salt, club.peer(provider), micros, Club.RATE_MICROS, untilMillis, List.of()),
                0);
    }

    /** Sees the sessions of a node. */
    StepObserver observer(int node) {
        return session -> new SessionObserver.Steps() {
            private int state = -1;

            @Override
            public void stepped(Step step) {
                // Steps that are replayed from the journal were seen when they happened.
                if (!club.nodes.isReplaying(node)) {
                    took(session, step.after(), state != step.after().stateNumber());
                    club.attackers.note(node, club.nowNanos(), seen -> seen.stepped(session));
                }
                state = step.after().stateNumber();
            }
        };
    }

    private void took(SessionKey key, MachineView machine, boolean hasArrived) {
        Deal deal = deals.get(key.session());
        if (deal == null) {
            return;
        }
        if (key.transaction().equals(METERING)
                && key.role().equals("Provider")
                && machine.variable("total") instanceof Value.Int total) {
            deal.earnedMicros = Math.max(deal.earnedMicros, total.value());
        }
        if (hasArrived) {
            arrived(deal, key, machine);
        }
    }

    private void arrived(Deal deal, SessionKey key, MachineView machine) {
        switch (key.transaction() + " " + key.role() + " " + machine.state().name()) {
            case "00@2 Consumer FAILED" -> deal.hinder(((Text) machine.variable("reason")).text());
            case "00@2 Consumer LOCKED" -> deal.lock = reader.lock((Struct) machine.variable("lock"));
            case "00@2 Provider WAITING" -> deal.hinder("the provider waits two hours for the lock to become firm");
            case "00@2 Provider EXPIRED" -> deal.hinder("the provider made an offer, but did not take the lock");
            case "00@2 Provider DECLINED" -> deal.hinder("the provider declined the lock");
            case "01@2 Provider STARTING" -> {
                deal.isVmRunning = true;
                deal.begunNanos = club.nowNanos();
                order(
                        deal.provider,
                        RentalCommands.ready(
                                deal.session, club.member(deal.provider).vm.peerId()),
                        0);
            }
            case "01@2 Provider ENDED" -> {
                deal.isVmRunning = false;
                deal.endedMinute = club.minute();
            }
            case "01@2 Consumer METERED" -> {
                if (isIdle(deal.provider)) {
                    deal.hinder("the provider runs no VM");
                } else if (!deal.isServed) {
                    deal.isServed = true;
                    order(deal.consumer, RentalCommands.release(deal.session), deal.length * VirtualTime.MINUTE);
                }
            }
            case "02@3 Provider CLOSED" -> {
                deal.closedMinute = Math.min(deal.closedMinute, club.minute());
                if (machine.variable("closing") instanceof Struct closing
                        && closing.get("total") instanceof Value.Int total) {
                    deal.earnedMicros = Math.max(deal.earnedMicros, total.value());
                }
            }
            default -> {}
        }
    }

    void declined(int provider, int consumer, Decline reason) {
        deals.values().stream()
                .filter(deal -> deal.provider == provider && deal.consumer == consumer && !deal.isServed)
                .forEach(deal -> deal.hinder(reason.text()));
    }

    /** Ends a node's rentals with peers that its list cuts off; returns whether there were any. */
    boolean part(int node, Peer peer, Predicate<PeerId> isCutOff) {
        List<SessionCommand> endings = new ArrayList<>();
        for (Deal deal : deals.values()) {
            SessionKey key = new SessionKey(METERING, deal.session, deal.provider == node ? "Provider" : "Consumer");
            Optional.ofNullable(peer.sessions().configuration(key))
                    .map(machine -> Parting.commands(key, machine, isCutOff))
                    .filter(some -> !some.isEmpty())
                    .ifPresent(some -> {
                        deal.isCutShort = true;
                        endings.addAll(some);
                    });
        }
        endings.forEach(ending -> club.nodes.command(node, ending.toInput(), 0));
        return !endings.isEmpty();
    }

    /** A VM does not survive its node, which ends the session when it is back. */
    void restarted(int provider) {
        for (Deal deal : deals.values()) {
            if (deal.provider == provider && deal.isVmRunning) {
                deal.isVmRunning = false;
                order(provider, RentalCommands.died(deal.session), 0);
            }
        }
    }

    ComputePort vms(Member member) {
        return new ProviderMachines(
                member.vm, (session, provider) -> club.areNeighbours(member.node, club.node(provider)), session -> {
                    Deal deal = deals.get(session);
                    return deal != null && deal.isVmRunning && !isIdle(deal.provider);
                });
    }

    private boolean isIdle(int provider) {
        return club.attackers.behaviour(provider, club.nowNanos()) == Behaviour.IDLE_PROVIDER;
    }

    private void order(int node, SessionCommand command, long delayNanos) {
        club.nodes.command(node, command.toInput(), delayNanos);
    }
}
