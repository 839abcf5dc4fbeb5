package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.job.Waste;
import io.omerta.protocol.risk.Risk;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** This node's stored experience with each provider, by short id, which all its jobs and rentals share. For use by several threads. */
public final class ProviderRecords {
    private static final JsonMapper JSON = new JsonMapper();

    /** More than a member list holds. Without a list every identity counts as admitted. */
    private static final int UNTRIED_MAX = 4_096;

    private final Path file;
    private final Consumer<String> warn;
    private final Map<String, ProviderRecord> records = new TreeMap<>();

    /** The full ids of providers that were admitted when they made an offer, with which the member list can be asked again. */
    private final Map<String, PeerId> members = new TreeMap<>();

    /** The full ids of the providers that have most recently made an offer, admitted or not. */
    private final Map<String, PeerId> offering = new LinkedHashMap<>();

    private volatile Supplier<Preference> preference = () -> Preference.CHEAPEST;
    private volatile String ownId = "";
    private volatile LongSupplier nowMillis = () -> 0;

    /** @param warn is told if the file cannot be read or written; renting goes on without it */
    public ProviderRecords(Path file, Consumer<String> warn) {
        this.file = file;
        this.warn = warn;
        try {
            if (Files.exists(file)) {
                JSON.readTree(file.toFile()).forEachEntry(this::read);
            }
        } catch (IOException e) {
            warn.accept(
                    file + " cannot be read, so all providers start with an empty record: " + FileTrouble.reason(e));
        }
    }

    private void read(String provider, JsonNode json) {
        records.put(
                provider,
                new ProviderRecord(
                        json.path("completed").asLong(),
                        json.path("failures").asLong(),
                        json.path("wrong_results").asLong(),
                        json.path("failed_at_millis").asLong(),
                        json.path("time_percent").asLong(),
                        new Waste(
                                json.path("wasteful_notices").asLong(),
                                json.path("wasted_millis").asLong(),
                                json.path("noticed_at_millis").asLong(),
                                json.path("last_wasted_millis").asLong())));
        String member = json.path("member").asText();
        if (member.matches("[0-9a-f]{64}")) {
            members.put(provider, PeerId.ofHex(member));
        }
    }

    /** How records and jobs name a provider. */
    public static String id(PeerId provider) {
        return ShortPeerId.of(provider).hex();
    }

    public synchronized ProviderRecord of(String provider) {
        return records.getOrDefault(provider, ProviderRecord.NONE);
    }

    /**
     * Counts this node as a proven provider unless it has just failed. Otherwise it would pay others while its own VM is free, and
     * never ask itself again.
     */
    public void trustSelf(PeerId self, LongSupplier nowMillis) {
        this.nowMillis = nowMillis;
        this.ownId = id(self);
    }

    /** An offer with its provider's record and risk. */
    public VmOffer offer(Fleet.Place place) {
        return offers(List.of(place)).get(0);
    }

    /** Like {@link #offer}, and weighs the complaints only once. */
    public List<VmOffer> offers(List<Fleet.Place> places) {
        ProviderRisks known = preference().risks();
        Function<PeerId, Risk> risks = known == null ? provider -> Risk.NONE : known.risks();
        return places.stream()
                .map(place -> offer(place, risks.apply(place.provider())))
                .toList();
    }

    private VmOffer offer(Fleet.Place place, Risk risk) {
        String id = id(place.provider());
        synchronized (this) {
            offering.remove(id);
            offering.put(id, place.provider());
            if (offering.size() > UNTRIED_MAX) {
                offering.remove(offering.keySet().iterator().next());
            }
        }
        boolean isAdmitted = preference().isAdmitted().test(place.provider());
        if (isAdmitted) {
            synchronized (this) {
                if (members.size() > records.size() + UNTRIED_MAX) {
                    members.keySet().retainAll(records.keySet());
                }
                members.put(id, place.provider());
            }
        }
        ProviderRecord record = of(id);
        if (id.equals(ownId)
                && preference().order() == ProviderOrder.ADMITTED_FIRST
                && !record.isSuspect(nowMillis.getAsLong())) {
            record = record.plus(ProviderRecord.COMPLETED);
        }
        return new VmOffer(
                id,
                id,
                place.free(),
                place.micros(),
                place.leastMicros(),
                place.isAccelerated(),
                record,
                isAdmitted,
                risk);
    }

    /** How many providers that are still admitted broke off their last session, whether or not they make an offer now. */
    public long failedMembers() {
        List<PeerId> failed;
        synchronized (this) {
            failed = members.values().stream()
                    .filter(member ->
                            !id(member).equals(ownId) && of(id(member)).failedAtMillis() > 0)
                    .toList();
        }
        return failed.stream().filter(preference().isAdmitted()).count();
    }

    public void follow(Supplier<Preference> source) {
        preference = source;
    }

    public Preference preference() {
        return preference.get();
    }

    /**
     * Adds to a provider's record. A completed session or a failure also counts for its risk.
     *
     * @param blame for a failure, unless this node {@link #wasAbsent}
     * @param sinceMillis when the rental or job began
     */
    public void add(PeerId provider, ProviderRecord change, Blame blame, long sinceMillis) {
        store(id(provider), change);
        ProviderRisks risks = preference().risks();
        if (risks == null) {
            return;
        }
        if (change.failures() > 0) {
            risks.failed(provider, risks.wasAbsent(sinceMillis) ? Blame.NONE : blame);
        } else if (change.completed() > 0) {
            risks.completed(provider);
        }
    }

    /** Whether this node has just been stopped, suspended or cut off, after that time. Not known without a ledger. */
    public boolean wasAbsent(long sinceMillis) {
        ProviderRisks risks = preference().risks();
        return risks != null && risks.wasAbsent(sinceMillis);
    }

    /** Makes a recorded failure {@link Blame#PUBLIC}, now that it is known to be the provider's. */
    public void blame(PeerId provider) {
        ProviderRisks risks = preference().risks();
        if (risks != null) {
            risks.failed(provider, Blame.PUBLIC);
        }
    }

    /** Adds to the record, and blames nobody. */
    public void add(String provider, ProviderRecord change) {
        add(provider, change, Blame.NONE, 0);
    }

    /** For a job, which knows short ids only. One that has resumed may rate a provider before it has seen any offer. */
    void add(String provider, ProviderRecord change, Blame blame, long sinceMillis) {
        PeerId key;
        synchronized (this) {
            key = offering.get(provider);
        }
        ProviderRisks risks = preference().risks();
        if (key == null && risks != null) {
            key = risks.member(provider).orElse(null);
        }
        if (key == null) {
            store(provider, change);
        } else {
            add(key, change, blame, sinceMillis);
        }
    }

    private synchronized void store(String provider, ProviderRecord change) {
        records.put(provider, of(provider).plus(change));
        ObjectNode json = JSON.createObjectNode();
        records.forEach((id, each) -> json.putObject(id)
                .put("member", members.containsKey(id) ? members.get(id).toHex() : "")
                .put("completed", each.completed())
                .put("failures", each.failures())
                .put("wrong_results", each.wrongResults())
                .put("failed_at_millis", each.failedAtMillis())
                .put("time_percent", each.timePercent())
                .put("wasteful_notices", each.waste().notices())
                .put("wasted_millis", each.waste().millis())
                .put("noticed_at_millis", each.waste().latestAtMillis())
                .put("last_wasted_millis", each.waste().latestMillis()));
        try {
            DurableFile.write(file, json.toPrettyString());
        } catch (IOException e) {
            warn.accept("the providers' records cannot be saved: " + FileTrouble.describe(e));
        }
    }
}
