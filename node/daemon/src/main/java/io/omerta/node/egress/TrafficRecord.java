package io.omerta.node.egress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.crypto.RecentlyUsed;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where one VM has gone through its consumer, with how many bytes, and where it was not let. For use by several threads.
 *
 * <p>The table is bounded, and the VM must not be able to hide a transfer by filling it first. So it is a Space-Saving summary (Metwally,
 * Agrawal and El Abbadi, 2005): a new destination replaces the lightest and inherits its weight. Whatever has more than one part in
 * {@link #DESTINATIONS_MAX} of all weight is listed. The counts of a replaced destination move to the others, so the sums are exact.
 */
public final class TrafficRecord {
    static final int DESTINATIONS_MAX = 64;
    static final int REFUSALS_MAX = 64;

    /** Stands among the refused places, also when they are full. */
    static final String NO_SOCKET = "more sockets than this node may open (ulimit -n)";

    static final String MORE_REFUSED = "further destinations";

    /** About the headers of a packet, so that empty ones weigh something. */
    private static final int CONTACT_WEIGHT = 64;

    private static final int NAMES_MAX = 256;
    private static final int BRIEF_MAX = 5;

    /** @param protocol tcp or udp */
    record Place(String protocol, int address, int port) {}

    private static final class Counts {
        String name = "";
        long contacts;
        long sentBytes;
        long receivedBytes;
        long weight;

        void add(long moreContacts, long sent, long received) {
            contacts += moreContacts;
            sentBytes += sent;
            receivedBytes += received;
            weight += moreContacts * CONTACT_WEIGHT + sent + received;
        }

        void take(JsonNode json) {
            name = json.path("name").asText();
            add(
                    json.path("contacts").asLong(),
                    json.path("sent_bytes").asLong(),
                    json.path("received_bytes").asLong());
        }

        void describe(ObjectNode json) {
            json.put("contacts", contacts).put("sent_bytes", sentBytes).put("received_bytes", receivedBytes);
        }
    }

    private final Map<Place, Counts> destinations = new LinkedHashMap<>();
    private final Counts others = new Counts();
    private final Map<String, Long> refusals = new LinkedHashMap<>();
    private final Map<Integer, String> names = new RecentlyUsed<>(NAMES_MAX);
    private long changes;

    /**
     * Goes on from what {@link #describe} has written.
     *
     * @throws IllegalArgumentException if it is something else
     */
    static TrafficRecord of(JsonNode json) {
        TrafficRecord record = new TrafficRecord();
        for (JsonNode each : json.required("destinations")) {
            int address = Network.parse(each.path("address").asText()).address();
            record.counts(new Place(
                            each.path("protocol").asText(),
                            address,
                            each.path("port").asInt()))
                    .take(each);
        }
        record.others.take(json.path("other_destinations"));
        json.path("refused_places")
                .properties()
                .forEach(each ->
                        record.refusals.put(each.getKey(), each.getValue().asLong()));
        return record;
    }

    /** The VM was told these addresses for a name. */
    synchronized void resolved(String name, List<Integer> addresses) {
        addresses.forEach(address -> names.put(address, name));
    }

    /** @param contacts connections that were attempted, or datagrams that were sent */
    synchronized void add(Place place, int contacts, long sentBytes, long receivedBytes) {
        counts(place).add(contacts, sentBytes, receivedBytes);
        changes++;
    }

    private Counts counts(Place place) {
        Counts counts = destinations.get(place);
        if (counts == null) {
            counts = new Counts();
            counts.name = names.getOrDefault(place.address(), "");
            if (destinations.size() >= DESTINATIONS_MAX) {
                Map.Entry<Place, Counts> lightest = Collections.min(
                        destinations.entrySet(), Comparator.comparingLong(each -> each.getValue().weight));
                Counts replaced = lightest.getValue();
                destinations.remove(lightest.getKey());
                others.add(replaced.contacts, replaced.sentBytes, replaced.receivedBytes);
                counts.weight = replaced.weight;
            }
            destinations.put(place, counts);
        }
        return counts;
    }

    synchronized void refuse(String where) {
        boolean fits = refusals.size() < REFUSALS_MAX || refusals.containsKey(where) || where.equals(NO_SOCKET);
        refusals.merge(fits ? where : MORE_REFUSED, 1L, Long::sum);
        changes++;
    }

    synchronized Map<String, Long> refusals() {
        return new LinkedHashMap<>(refusals);
    }

    /** Grows with each change. */
    synchronized long changes() {
        return changes;
    }

    /** The fields {@code destinations}, with most bytes first, {@code other_destinations} and {@code refused_places}. */
    public synchronized ObjectNode describe() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode list = json.putArray("destinations");
        destinations.entrySet().stream()
                .sorted(Comparator.comparingLong(each -> -each.getValue().sentBytes - each.getValue().receivedBytes))
                .forEach(each -> each.getValue()
                        .describe(list.addObject()
                                .put("address", Addressing.text(each.getKey().address()))
                                .put("port", each.getKey().port())
                                .put("protocol", each.getKey().protocol())
                                .put("name", each.getValue().name)));
        others.describe(json.putObject("other_destinations"));
        refusals.forEach(json.putObject("refused_places")::put);
        return json;
    }

    /** A copy of a rental's description with its first few destinations and refusals. The rest is added to the others. */
    public static JsonNode brief(JsonNode rental) {
        ObjectNode brief = rental.deepCopy();
        Counts rest = new Counts();
        rest.take(rental.path("other_destinations"));
        rental.path("destinations").valueStream().skip(BRIEF_MAX).forEach(rest::take);
        rental.path("destinations").valueStream().limit(BRIEF_MAX).forEach(brief.putArray("destinations")::add);
        rest.describe(brief.putObject("other_destinations"));
        ObjectNode refused = brief.putObject("refused_places");
        rental.path("refused_places").properties().forEach(each -> {
            String where = refused.size() < BRIEF_MAX || each.getKey().equals(NO_SOCKET) ? each.getKey() : MORE_REFUSED;
            refused.put(where, refused.path(where).asLong() + each.getValue().asLong());
        });
        return brief;
    }
}
