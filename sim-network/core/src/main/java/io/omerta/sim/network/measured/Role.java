package io.omerta.sim.network.measured;

import java.util.Locale;

/** What a column can hold, with the names by which it is found. The manual's page on data files lists the usual ones. */
public enum Role {
    FROM("(from|source|src|origin|sender)(node|host|region|city)?(id|name)?"),
    TO("(to|target|destination|dst|dest|receiver)(node|host|region|city)?(id|name)?"),
    DELAY("(avg|average|mean|median)?(oneway)?(delay|latency|rtt|ping|owd|roundtrip(time)?)(avg|average|mean|median)?"
            + "|avg|average|mean|median"),
    LOSS("(packet)?loss(rate)?"),
    BANDWIDTH("bandwidth|bw|capacity|speed|throughput"),
    HOST("(host|node|peer|machine|server)(id|name)?"),
    UPLOAD("(upload|uplink|upstream)(bandwidth|rate|speed)?|(host)?bandwidthup"),
    DOWNLOAD("(download|downlink|downstream)(bandwidth|rate|speed)?|(host)?bandwidthdown"),
    START("(start|started|from|begin|join|joined|arrival|login)(time|at)?(utc)?"),
    END("(end|ended|until|to|stop|leave|left|departure|logout)(time|at)?(utc)?"),
    DURATION("duration|length|uptime"),
    TIME("(time|timestamp|date|datetime)(utc)?"),
    EVENT("event|eventtype|action|state|status");

    private final String names;

    Role(String names) {
        this.names = names;
    }

    /** Its key in {@code columns}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a heading is one of its names, in any letter case and with any unit. */
    public boolean isNameOf(Heading heading) {
        return heading.is(names);
    }
}
