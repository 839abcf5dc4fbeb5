package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Tells whoever waits for a machine that it has fallen silent, and that it is back: its connections just stand still. Also tells once of a renewal that waits or has failed, and of each notice. */
final class MachineSilence {
    private final String id;
    private boolean told;
    private boolean warned;
    private boolean toldWait;
    private String noticedUntil = "";

    MachineSilence(String id) {
        this.id = id;
    }

    /** What to say of an entry of the list of rented machines, if its machine is silent. */
    static Optional<String> of(JsonNode machine) {
        String id = machine.path("id").asText();
        String obstacle = machine.path("silent_because").asText();
        if (machine.has("paused_because")) {
            return Optional.of("the VM " + id + " is paused: "
                    + machine.path("paused_because").asText());
        }
        return machine.has("silent_seconds")
                ? Optional.of("the VM " + id + " has not answered for "
                        + machine.path("silent_seconds").asLong()
                        + " s" + (obstacle.isEmpty() ? "" : ": " + obstacle)
                        + "; it stays rented "
                        + (machine.path("credits_per_hour").asText().equals("0")
                                ? "until its lease ends"
                                : "for up to ten minutes plus the time that it has run")
                        + ", unless it is released by: omerta machine release "
                        + id)
                : Optional.empty();
    }

    /** Its provider's notice, if an entry of the list has one. */
    static Optional<String> notice(JsonNode machine) {
        return Optional.of(machine.at("/notice/text").asText()).filter(text -> !text.isEmpty());
    }

    /** What has changed since the last list. */
    Optional<String> news(JsonNode machines) {
        for (JsonNode machine : machines) {
            if (machine.path("id").asText().equals(id)
                    && machine.path("state").asText().equals("running")) {
                String until = machine.at("/notice/until").asText();
                if (!until.equals(noticedUntil)) {
                    noticedUntil = until;
                    return notice(machine).or(() -> Optional.of("the VM " + id + " goes on: nobody waits any more"));
                }
                Optional<String> silence = of(machine);
                if (silence.isPresent() != told) {
                    told = silence.isPresent();
                    return silence.or(() -> Optional.of("the VM " + id + " answers again"));
                }
                if (RenewalNotice.waits(machine) != toldWait) {
                    toldWait = !toldWait;
                    if (toldWait) {
                        return RenewalNotice.of(machine);
                    }
                }
                if (!warned && machine.has("renews_from") && machine.has("renewal_problem")) {
                    warned = true;
                    return RenewalNotice.failure(machine);
                }
            }
        }
        return Optional.empty();
    }
}
