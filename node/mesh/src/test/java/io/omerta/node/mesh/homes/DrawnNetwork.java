package io.omerta.node.mesh.homes;

import io.omerta.node.mesh.Addresses;
import io.omerta.node.mesh.Obstacle;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Three hours of two to five members. Each is invited by any earlier one. Then addresses change, laptops move, firewalls change
 * and computers go off and on. Messages between all pairs are checked two minutes after each event and before the next.
 */
final class DrawnNetwork {
    private static final long DURATION = 3 * 3600 * Internet.SECOND;

    final List<String> story = new ArrayList<>();
    final List<String> violations = new ArrayList<>();

    /** For each check, the pairs between which no message arrived. */
    final List<Set<String>> failures = new ArrayList<>();

    int checksWithHub;
    int checksWithUnknownHub;
    int checksWithObstacle;
    private final SplittableRandom draw;
    private final Internet internet;
    private final Set<Computer> unstable = new HashSet<>();
    private final KnownAddresses known;

    DrawnNetwork(long seed) {
        draw = new SplittableRandom(seed);
        internet = new Internet(draw.nextLong());
        known = new KnownAddresses(internet);
        tell("founder: " + internet.computer(site(65)));
        for (int size = draw.nextInt(2, 6), i = 1; i < size; i++) {
            Computer inviter = any();
            Computer joiner = internet.computer(chance(25) ? home() : site(15)).invitedBy(inviter);
            known.invited(joiner, inviter);
            tell(joiner + " is invited by " + inviter.member);
            if (chance(30)) {
                inviter.connect(joiner);
                known.toldPublicAddress(inviter, joiner);
                tell("the inviter calls the joiner's address");
            }
            watch(0);
        }
        while (internet.now < DURATION) {
            change(any());
            watch(chance(15) ? 4000 : draw.nextInt(1200));
        }
    }

    private boolean chance(int percent) {
        return draw.nextInt(100) < percent;
    }

    private Computer any() {
        return internet.computers.get(draw.nextInt(internet.computers.size()));
    }

    private Site home() {
        Site site = any().site;
        return site.nat == Site.Nat.NONE ? site(0) : site;
    }

    private Site site(int publicPercent) {
        boolean isPublic = chance(publicPercent);
        Site site = internet.site(
                isPublic && chance(50)
                        ? Site.Nat.NONE
                        : chance(25) ? Site.Nat.SYMMETRIC : Site.Nat.values()[draw.nextInt(1, 5)]);
        if (isPublic) {
            site.forwarding = chance(80) ? Site.Forwarding.UDP_AND_TCP : Site.Forwarding.UDP;
        }
        site.ipv6 = chance(45);
        site.ipv4 = !site.ipv6 || chance(85);
        site.blocksUdp = chance(isPublic ? 5 : 20);
        site.sharesSubnet = chance(30);
        return site;
    }

    private void change(Computer computer) {
        int kind = draw.nextInt(4);
        boolean isServer = computer.site.forwarding != Site.Forwarding.NOTHING && chance(85);
        Computer off = internet.computers.stream()
                .filter(each -> !each.online)
                .findFirst()
                .orElse(null);
        if (off != null && chance(70)) {
            off.start();
            tell(off + " starts");
        } else if (kind == 0 || isServer) {
            computer.powerOff();
            if (chance(50)) {
                internet.run(5);
                computer.start();
            }
            tell(computer + (computer.online ? " restarts" : " goes off"));
        } else if (kind == 1 && internet.sites.size() < 11) {
            computer.moveTo(chance(30) ? home() : site(0));
            unstable.add(computer);
            tell(computer + " has moved there");
        } else if (kind == 2) {
            computer.site.blocksUdp ^= true;
            tell(computer.site + " has changed its firewall");
        } else {
            computer.site.renumber();
            internet.computers.forEach(Computer::readAddresses);
            internet.computers.stream()
                    .filter(each -> each.site == computer.site)
                    .forEach(unstable::add);
            tell(computer.site + " has new addresses");
        }
    }

    private void tell(String event) {
        story.add(internet.now / Internet.SECOND + " s: " + event);
    }

    /** The members that all who are online can call at a stable address. */
    private List<Computer> hubs() {
        return internet.computers.stream()
                .filter(hub -> hub.online && !unstable.contains(hub))
                .filter(hub -> internet.computers.stream()
                        .allMatch(other -> other == hub || !other.online || internet.canCall(other, hub)))
                .toList();
    }

    private boolean mustConnect(List<Computer> pair) {
        return hubs().stream().anyMatch(hub -> pair.stream().allMatch(end -> known.canFind(end, hub)));
    }

    private void watch(int quietSeconds) {
        internet.run(110);
        check();
        Map<List<Computer>, Integer> apartSeconds = new HashMap<>();
        for (int second = 0; second < quietSeconds && internet.now < DURATION; second += 10) {
            internet.run(10);
            for (List<Computer> pair : internet.pairs()) {
                if (!pair.get(0).pathTo(pair.get(1)).equals("apart")) {
                    apartSeconds.remove(pair);
                } else if (apartSeconds.merge(pair, 10, Integer::sum) == 70
                        && mustConnect(pair)) { // after 45 s of silence
                    violate("lost its connection: " + pair);
                }
            }
        }
        check();
    }

    private void check() {
        List<List<Computer>> failing = internet.failingPairs();
        failures.add(failing.stream()
                .map(pair -> pair.get(0).member + " to " + pair.get(1).member)
                .collect(Collectors.toSet()));
        known.exchange(internet.pairs().stream()
                .filter(pair -> !failing.contains(pair))
                .toList());
        boolean hasObstacle = !failing.stream().allMatch(this::mustConnect);
        checksWithObstacle += hasObstacle ? 1 : 0;
        if (!hubs().isEmpty()) {
            checksWithHub++;
            checksWithUnknownHub += hasObstacle ? 1 : 0;
        }
        for (List<Computer> pair : failing) {
            if (mustConnect(pair)) {
                violate("no message arrives: " + pair);
            } else if (!isExplained(pair.get(0), pair.get(1)) && !isExplained(pair.get(1), pair.get(0))) {
                violate("no obstacle is named: " + pair);
            }
        }
    }

    /** A member that knows the other must name it. Otherwise it must name what keeps it from its inviter or another member. */
    private boolean isExplained(Computer one, Computer other) {
        PeerId id = MeshProgram.id(other.member);
        if (one.core().status().peers().stream().anyMatch(peer -> peer.peer().equals(id))) {
            return one.core().obstacles().stream()
                    .anyMatch(obstacle -> Objects.equals(id, obstacle.peer()) && isTrue(obstacle, one));
        }
        return one.core().obstacles().stream().anyMatch(obstacle -> isTrue(obstacle, one));
    }

    private static boolean isTrue(Obstacle obstacle, Computer at) {
        List<InetSocketAddress> global = obstacle.tried().stream()
                .map(Obstacle.Tried::address)
                .filter(Addresses::isGlobal)
                .toList();
        return switch (obstacle.cause()) {
            case OTHER_IP_VERSION -> global.stream().allMatch(address -> at.sourceFor(address) == null);
            case PRIVATE_ADDRESSES -> global.isEmpty();
            case NO_RELAY -> !at.core().peers().isEmpty();
            case NO_ANSWER -> global.isEmpty() || global.stream().anyMatch(address -> at.sourceFor(address) != null);
            default -> false; // nothing in these networks causes the others
        };
    }

    private void violate(String what) {
        if (violations.isEmpty()) {
            tell("FIRST VIOLATION: " + what);
        }
        violations.add(what);
    }
}
