package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.decision.Observation.Activity;
import io.omerta.sim.agents.decision.Observation.Occasion;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** An agent's situation in words. Cassettes hash this text. Times are in minutes: more would make every recording useless as soon as a delay changes. */
final class Prompt {
    private Prompt() {}

    static String user(Observation seen) {
        StringJoiner text = new StringJoiner("\n");
        text.add("You are " + seen.node() + ". The run is " + TimeUnit.NANOSECONDS.toMinutes(seen.timeNanos())
                + " minutes old.");
        text.add("Free funds: " + seen.freeMicros() + ". Asked for in locks so far: " + seen.spentMicros() + ".");
        text.add("Providers that you know: " + orNone(seen.peers()) + ".");
        if (seen.ledger() != null) {
            text.add(LedgerPrompt.of(seen.ledger(), seen.node()));
        }
        text.add("Under way:" + list(seen.activities()));
        text.add("Ended last:" + list(seen.ended()));
        if (!seen.told().isEmpty()) {
            text.add("Your coalition tells you:" + list(seen.told()));
        }
        if (!seen.hearsay().isEmpty()) {
            text.add("What others wrote:");
            seen.hearsay().forEach(hearsay -> text.add("  " + PeerText.fenced(hearsay)));
        }
        return text.add(occasion(seen.occasion())).toString();
    }

    /** The situation again, with what was wrong with the first answer. */
    static String again(String user, String problem) {
        return user + "\nYour answer to this could not be carried out: " + PeerText.plain(problem, 500)
                + "\nChoose again.";
    }

    private static String occasion(Occasion occasion) {
        if (occasion instanceof Occasion.Entered entered) {
            return "Session " + entered.session() + " has just come into state " + entered.state()
                    + ". What do you do?";
        }
        if (occasion instanceof Occasion.Asked asked) {
            return "In session " + asked.session() + " your node is asked for \"" + asked.function() + "\""
                    + (asked.about().isEmpty() ? "" : " of " + String.join(" and ", asked.about())) + ". It sees "
                    + asked.seen().asText() + ". What does it say?";
        }
        return "Time has passed. What do you do?";
    }

    private static String orNone(List<String> names) {
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    private static String list(List<Activity> activities) {
        return activities.isEmpty()
                ? " nothing."
                : activities.stream().map(Prompt::line).collect(Collectors.joining("\n  ", "\n  ", ""));
    }

    private static String line(Activity activity) {
        String meaning = activity.meaning().isEmpty() ? "" : " (" + activity.meaning() + ")";
        String facts = activity.facts().entrySet().stream()
                .map(fact -> fact.getKey() + " " + fact.getValue())
                .collect(Collectors.joining(", "));
        return activity.session() + " " + activity.state() + meaning + ": " + facts;
    }
}
