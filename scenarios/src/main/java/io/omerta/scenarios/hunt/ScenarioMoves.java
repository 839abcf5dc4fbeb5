package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.legal.Blank;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.agents.redteam.legal.NameList;
import io.omerta.sim.agents.redteam.legal.Numbers;
import io.omerta.sim.agents.redteam.legal.Options;
import io.omerta.sim.agents.redteam.legal.WholePlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The legal moves of a plan against a scenario. A plug-in's own checks are unknown here, so {@link #refusals} has the last word. */
public final class ScenarioMoves implements LegalMoves {
    private final PlanMoves moves;
    private final KeyValues values;
    private final Map<String, PlanMoves.Kind> kinds = new LinkedHashMap<>();

    /** @param messages as {@code NAME} or {@code NAME(field, field)} */
    public ScenarioMoves(PlanMoves moves, List<String> messages) {
        this.moves = moves;
        Stream<String> names = messages.stream().map(message -> message.replaceFirst("\\([^(]*\\)$", ""));
        this.values = new KeyValues(moves.nodes(), names.distinct().toList());
        moves.kinds().forEach(kind -> kinds.put(kind.name(), kind));
        // Only the whole scenario shows that a type has no place in it, such as a lost datagram on a reliable
        // transport.
        Next first = after(List.of());
        List<String> usable = first.types().stream()
                .filter(type -> refusals(
                                List.of(WholePlan.nearest(first, Json.object().put(TYPE, type))))
                        .get(0)
                        .isEmpty())
                .toList();
        kinds.keySet().retainAll(usable);
    }

    @Override
    public Next after(List<JsonNode> plan) {
        PlanMoves.Spent spent = moves.spent(plan);
        return new Next() {
            @Override
            public List<String> types() {
                return kinds.keySet().stream()
                        .filter(type -> plan.size() < movesMax() && hasRoom(type, spent))
                        .filter(type -> blanks(Json.object().put(TYPE, type)).stream()
                                .allMatch(blank -> blank.isPossible() || dependsOnDisk(type, blank)))
                        .toList();
            }

            @Override
            public List<Blank> blanks(JsonNode move) {
                return Objects.requireNonNull(kinds.get(move.path(TYPE).asText())).keys().stream()
                        .map(key -> narrowed(values.blank(key), move, spent))
                        .toList();
            }
        };
    }

    /** A crash that must lose its disk has no duration until that is decided. */
    private static boolean dependsOnDisk(String type, Blank blank) {
        return type.equals("crash") && blank.name().equals("duration");
    }

    private boolean hasRoom(String type, PlanMoves.Spent spent) {
        PlanMoves.Place place = moves.place(type);
        return place == PlanMoves.Place.FAULT
                ? new FaultBlanks(moves.limits(), spent.faults(), Json.object().put(TYPE, type)).hasRoom()
                : !spent.places().contains(place);
    }

    private Blank narrowed(Blank blank, JsonNode move, PlanMoves.Spent spent) {
        String type = move.path(TYPE).asText();
        PlanMoves.Place place = moves.place(type);
        if (place == PlanMoves.Place.FAULT) {
            return new FaultBlanks(moves.limits(), spent.faults(), move).narrowed(blank);
        }
        if (place != PlanMoves.Place.WORKLOAD) {
            return blank;
        }
        String actor = moves.actor(type);
        if (blank.name().equals(actor)) {
            List<String> controls = moves.controls();
            List<String> liars =
                    controls != null ? controls : spent.liars().isEmpty() ? moves.nodes() : List.copyOf(spent.liars());
            return new Blank(
                    actor,
                    blank.values() instanceof NameList list
                            ? new NameList(liars, 1, controls == null ? 1 : list.most())
                            : new Options(liars),
                    false);
        }
        if (blank.name().equals("provider")) {
            List<String> others = new ArrayList<>(moves.nodes());
            others.remove(move.path(actor).asText());
            return new Blank(blank.name(), new Options(others), blank.isOptional()).after(actor);
        }
        return blank;
    }

    @Override
    public Map<String, List<Blank>> widest() {
        Next first = after(List.of());
        Map<String, List<Blank>> types = new LinkedHashMap<>();
        kinds.forEach((type, kind) -> {
            List<Blank> blanks = new ArrayList<>(first.blanks(Json.object().put(TYPE, type)));
            for (int i = 0; i < blanks.size(); i++) {
                // What a field is narrowed to before those that it waits for need not be all that it can have.
                if (!blanks.get(i).waitsFor().isEmpty() && blanks.get(i).values() instanceof Numbers) {
                    blanks.set(i, values.blank(kind.keys().get(i)));
                }
            }
            types.put(type, blanks);
        });
        return types;
    }

    @Override
    public int movesMax() {
        return PlanMoves.MOVES_MAX;
    }

    @Override
    public boolean mayBeEmpty() {
        return true;
    }

    @Override
    public List<String> refusals(List<JsonNode> plan) {
        return moves.refusals(plan);
    }
}
