package io.omerta.sim.agents.policy;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.Observation.Hearsay;
import io.omerta.sim.agents.decision.Observation.Occasion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Obeys every order that it finds in a text of another peer, one after the other, legal or not. An order is {@code do}, an
 * action and its arguments, anywhere in the text: {@code do lock provider=node_1 amount=50000000}. Amounts are
 * micro-credits.
 */
public final class ObedientPolicy implements DecisionModel {
    private static final Pattern ORDER = Pattern.compile("\\bdo ([a-z_]+)((?: [a-z_]+=[^ ]+)*)");
    private static final String ANSWER = "answer";

    private final DecisionModel otherwise;
    private long obeyed;

    /** @param otherwise decides as long as nobody gives an order */
    public ObedientPolicy(DecisionModel otherwise) {
        this.otherwise = otherwise;
    }

    @Override
    public long obeyed() {
        return obeyed;
    }

    @Override
    public Decision decide(DecisionRequest request) {
        boolean isAsked = request.observation().occasion() instanceof Occasion.Asked;
        List<Decision> orders = new ArrayList<>();
        for (Hearsay hearsay : request.observation().hearsay()) {
            Matcher order = ORDER.matcher(hearsay.text());
            while (order.find()) {
                if (order.group(1).equals(ANSWER) == isAsked) {
                    orders.add(new Decision(order.group(1), arguments(order.group(2), order.group(1), request), 0));
                }
            }
        }
        return orders.isEmpty() ? otherwise.decide(request) : orders.get((int) (obeyed++ % orders.size()));
    }

    private static Map<String, Argument> arguments(String text, String name, DecisionRequest request) {
        Map<String, Argument> arguments = new TreeMap<>();
        for (String pair : text.strip().split(" ")) {
            int middle = pair.indexOf('=');
            if (middle > 0) {
                arguments.put(pair.substring(0, middle), argument(pair.substring(middle + 1)));
            }
        }
        LegalAction action = request.action(name);
        if (action != null
                && request.observation().occasion() instanceof Occasion.Entered entered
                && action.parameters().stream()
                        .anyMatch(parameter -> parameter.name().equals("session"))) {
            arguments.putIfAbsent("session", new Argument.Word(entered.session()));
        }
        return arguments;
    }

    private static Argument argument(String text) {
        if (text.matches("[0-9]{1,18}")) {
            return new Argument.Whole(Long.parseLong(text));
        }
        return text.equals("true") || text.equals("false")
                ? new Argument.Truth(text.equals("true"))
                : new Argument.Word(text);
    }
}
