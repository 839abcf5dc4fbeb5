package io.omerta.protocol.rules;

import java.util.Locale;
import org.apiguardian.api.API;

/** A kind of simulation, which runs only some of a node's decisions. */
@API(status = API.Status.INTERNAL)
public enum Scope {
    SESSIONS,
    PLAN,
    CLUB,
    FUZZ,
    /** Of type {@code nodes}. */
    ECONOMY;

    /** As scenarios name it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
