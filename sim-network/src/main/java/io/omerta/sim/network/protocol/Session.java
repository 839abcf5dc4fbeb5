package io.omerta.sim.network.protocol;

import io.omerta.protocol.explore.setup.Cast;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.machine.Instance;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One session: its members, whom calls name by their roles. */
final class Session implements Cast {
    private static final int NAMED_MAX = 20;

    final int number;
    final Hash id;
    final long begunNanos;
    final List<Member> members = new ArrayList<>();
    private final Map<String, List<Member>> byRole = new LinkedHashMap<>();

    /** A node that plays several roles has a machine for each. */
    private final Map<PeerId, List<Member>> byPeer = new LinkedHashMap<>();

    private final Function<String, @Nullable Value> words;

    /** @param words what a word other than a member's name stands for, or null */
    Session(int number, Hash id, long begunNanos, Function<String, @Nullable Value> words) {
        this.number = number;
        this.id = id;
        this.begunNanos = begunNanos;
        this.words = words;
    }

    /** A role is there though nobody may play it. */
    void cast(String role) {
        byRole.putIfAbsent(role, new ArrayList<>());
    }

    void add(Member member) {
        members.add(member);
        byRole.computeIfAbsent(member.role(), role -> new ArrayList<>()).add(member);
        byPeer.computeIfAbsent(member.peer, peer -> new ArrayList<>()).add(member);
    }

    /** The members of a role, in the order in which they are numbered. */
    List<Member> of(String role) {
        return byRole.getOrDefault(role, List.of());
    }

    /** The machines of a peer, none if it has no part in the session. */
    List<Member> of(PeerId peer) {
        return byPeer.getOrDefault(peer, List.of());
    }

    boolean haveAllStarted() {
        return members.stream().allMatch(member -> member.hasStarted);
    }

    boolean hasEnded() {
        for (Member member : members) {
            if (!member.configuration.state().terminal()) {
                return false;
            }
        }
        return true;
    }

    /** What properties see: the machines of those who keep to the protocol. */
    Map<String, List<Instance>> honest(boolean[] lies) {
        Map<String, List<Instance>> honest = new LinkedHashMap<>();
        byRole.forEach((role, all) -> {
            List<Instance> instances = new ArrayList<>(all.size());
            for (Member member : all) {
                if (!lies[member.node]) {
                    instances.add(member.instance);
                }
            }
            honest.put(role, instances);
        });
        return honest;
    }

    @Override
    public @Nullable PeerId member(String name) {
        int bracket = name.indexOf('[');
        List<Member> role = of(bracket < 0 ? name : name.substring(0, bracket));
        int place = bracket < 0 ? 1 : Integer.parseInt(name.substring(bracket + 1, name.length() - 1));
        boolean isNamed = place >= 1 && place <= role.size() && (bracket >= 0 || role.size() == 1);
        return isNamed ? role.get(place - 1).peer : null;
    }

    @Override
    public List<String> members() {
        List<String> names = new ArrayList<>();
        byRole.forEach((role, all) -> {
            for (int place = 1; place <= all.size() && names.size() < NAMED_MAX; place++) {
                names.add(all.size() == 1 ? role : role + "[" + place + "]");
            }
        });
        return names;
    }

    @Override
    public @Nullable List<PeerId> role(String name) {
        return byRole.containsKey(name)
                ? of(name).stream().map(member -> member.peer).toList()
                : null;
    }

    @Override
    public @Nullable Value usual(String name, Type type) {
        return type == Type.Scalar.HASH ? id : null;
    }

    @Override
    public @Nullable Value word(String word, Type type) {
        return type instanceof Type.Scalar scalar && scalar.isInteger() ? words.apply(word) : null;
    }
}
