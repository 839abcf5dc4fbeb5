package io.omerta.protocol.explore.search;

import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.Successor;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.explore.state.TimeoutLiveness;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.language.source.Position;
import io.omerta.protocol.machine.MachineSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** What an exploration has come by, and what it has noticed on the way. */
public final class Coverage {
    private final List<MachineSpec> machines;
    private final Map<String, boolean[]> states = new LinkedHashMap<>();
    private final Map<String, boolean[]> transitions = new LinkedHashMap<>();
    private final Map<String, Long> notices = new LinkedHashMap<>();

    private final Reactions reactions;

    /** How often each reaction was taken, by its number. */
    private long[] counts = {};

    /** What is noticed whenever a reaction is taken. */
    private record Noticed(int reaction, String what) {}

    private final List<Noticed> noticed = new ArrayList<>();

    public Coverage(List<MachineSpec> machines, Reactions reactions) {
        this.reactions = reactions;
        this.machines = machines;
        for (MachineSpec machine : machines) {
            String role = machine.model().name();
            states.put(role, new boolean[machine.model().states().size()]);
            transitions.put(role, new boolean[machine.model().transitions().size()]);
        }
    }

    /** Counts what a step has done. */
    void step(Successor step) {
        step.reactions().forEach(reaction -> count(reaction.number(), 1));
    }

    /** Counts a reaction, by its number. Whether it is taken for the first time. */
    boolean count(int reaction, int times) {
        boolean isNew = reaction >= counts.length || counts[reaction] == 0;
        if (isNew) {
            meet(reactions.get(reaction));
        }
        counts[reaction] += times;
        return isNew;
    }

    private void meet(Reaction reaction) {
        if (reaction.number() >= counts.length) {
            counts = Arrays.copyOf(counts, 2 * (reaction.number() + 1));
        }
        String role = reaction.next().member.role();
        boolean[] taken = transitions.getOrDefault(role, new boolean[0]);
        boolean[] reached = states.getOrDefault(role, new boolean[0]);
        for (TransitionModel transition : reaction.moved()) {
            taken[transition.index()] = true;
            reached[transition.from()] = true;
        }
        reached[reaction.next().state] = true;
        ActorState next = reaction.next();
        if (next.state != reaction.before().state
                && !next.member.byzantine()
                && !next.hasArmedTimer()
                && !TimeoutLiveness.isAtRest(next)) {
            noticeAlways(
                    reaction,
                    role + " has no timer in " + next.state().name()
                            + ": it is stuck if messages are lost, see --drops");
        }
        if (reaction.notAwaited() != null) {
            noticeAlways(
                    reaction,
                    role + " no longer awaits " + reaction.notAwaited() + " in "
                            + reaction.before().state().name());
        }
        reaction.misaddressed()
                .forEach(message -> noticeAlways(
                        reaction, role + " sends " + message.name() + " to a peer that does not receive it"));
    }

    private void noticeAlways(Reaction reaction, String what) {
        notices.putIfAbsent(what, 0L);
        noticed.add(new Noticed(reaction.number(), what));
    }

    /** Counts the messages that wait for ever in a state in which nothing more happens. */
    void quiet(SystemState state) {
        for (ActorState actor : state.actors) {
            actor.configuration
                    .waiting()
                    .forEach(waiting -> notice(
                            actor.member.role() + " keeps " + waiting.message().name() + " for ever in "
                                    + actor.state().name()));
        }
    }

    /** The reactions that were taken. */
    public List<Reaction> taken() {
        return IntStream.range(0, counts.length)
                .filter(number -> counts[number] > 0)
                .mapToObj(reactions::get)
                .toList();
    }

    /** Counts something. */
    public void notice(String what) {
        notices.merge(what, 1L, Long::sum);
    }

    /** What was noticed and how often, in the order in which it was first seen. */
    public Map<String, Long> notices() {
        Map<String, Long> all = new LinkedHashMap<>(notices);
        noticed.forEach(one -> all.merge(one.what(), counts[one.reaction()], Long::sum));
        return all;
    }

    /** For each role that takes part, the states and transitions that were never come by. */
    public List<String> unreached(Set<String> roles) {
        List<String> unreached = new ArrayList<>();
        for (MachineSpec machine : machines) {
            String role = machine.model().name();
            if (roles.contains(role)) {
                boolean[] reached = states.getOrDefault(role, new boolean[0]);
                boolean[] taken = transitions.getOrDefault(role, new boolean[0]);
                for (int i = 0; i < reached.length; i++) {
                    if (!reached[i]) {
                        unreached.add(
                                role + "." + machine.model().states().get(i).name());
                    }
                }
                for (TransitionModel transition : machine.model().transitions()) {
                    if (!taken[transition.index()]) {
                        unreached.add(text(machine, transition));
                    }
                }
            }
        }
        return unreached;
    }

    private static String text(MachineSpec machine, TransitionModel transition) {
        Position place = transition.span().source().position(transition.span().start());
        List<StateModel> states = machine.model().states();
        return machine.model().name() + ": " + states.get(transition.from()).name() + " -> "
                + states.get(transition.then().to()).name() + " in line " + place.line();
    }
}
