package io.omerta.protocol.v3.fuzz;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What has happened in one history, in moves, numbers and words. */
final class Log {
    final Script script;

    private final Club club;
    private final Map<Count, Long> counts = new EnumMap<>(Count.class);
    private final List<String> events = new ArrayList<>();

    Log(Club club, Script script) {
        this.script = script;
        this.club = club;
    }

    void count(Count what, long number) {
        counts.merge(what, number, Long::sum);
    }

    void note(String event) {
        club.spectator.noted(event);
        long minutes = club.elapsedMillis() / Club.MINUTE;
        events.add(String.format(
                Locale.ROOT, "day %d, %02d:%02d  %s", minutes / 1440, minutes / 60 % 24, minutes % 60, event));
    }

    Map<Count, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }

    List<String> events() {
        return List.copyOf(events);
    }

    static String credits(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }
}
