package io.omerta.node.migration;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.importer.Carried;
import io.omerta.importer.Imported;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.host.Recurring;
import io.omerta.node.membership.PeerLookup;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.PastMoney;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a node still does because its network is imported: it publishes what it has carried, and lets the steward settle differences. */
public final class V3Migration {
    private static final Duration PERIOD = Duration.ofSeconds(3);

    /** Of one command. */
    private static final int BATCH_BYTES = 256 << 10;

    private final MigratingNode node;
    private final LiveLedger ledger;
    private final BaseDocument base;
    private final Carried carried;
    private final Set<Carried.Deal> unpublished;

    /** Of the ledger when {@link #unpublished} were last looked at. */
    private Optional<Hash> digest = Optional.empty();

    /** Empty unless the node has a base. */
    public static Optional<V3Migration> begin(MigratingNode node) {
        NetworkTerms terms = node.peer().terms();
        Optional<V3Migration> migration = terms.network().baseId().map(base -> new V3Migration(node, base));
        migration.ifPresent(V3Migration::keepOwnersLimits);
        migration.ifPresent(V3Migration::publish);
        return migration;
    }

    private V3Migration(MigratingNode node, Hash id) {
        MigrationFiles files = new MigrationFiles(node.folder());
        this.node = node;
        this.ledger = node.ledger();
        this.base = files.requireBase(id);
        this.carried = files.carried();
        this.unpublished = new LinkedHashSet<>(carried.deals());
    }

    /** The ledger would add the trust of an admission to them. A limit that the owner has set since stays. */
    private void keepOwnersLimits() {
        for (Imported.Trust trust : node.past().map(PastMoney::trust).orElse(List.of())) {
            if (trust.origin() != Imported.Trust.Origin.EARNED
                    && !ledger.read(own -> own.readings().hasOwnLimit(trust.peer()))) {
                node.command(new PeerCommand.Trust(trust.peer(), trust.micros()).toInput());
            }
        }
    }

    /** Passes the base on, and publishes each deal when what it needs has arrived. */
    public Recurring serve(UdpMesh mesh) {
        BasePages.serve(mesh, base);
        return new Recurring("carried", PERIOD, PERIOD, () -> {
            try {
                publish();
            } catch (IllegalStateException busy) {
                // The next round tries again.
            }
        });
    }

    /**
     * Gives the ledger the deals that it can take. The first call comes before the node has a link or an owner, so the node signs nothing
     * without them. Each start gives them again, which needs no record of how far the last one came.
     */
    synchronized void publish() {
        Optional<Hash> now = unpublished.isEmpty()
                ? digest
                : Optional.of(ledger.read(own -> own.node().archive().digest()));
        if (now.equals(digest)) {
            return;
        }
        List<Carried.Deal> ready = ledger.read(
                own -> Carried.takeable(List.copyOf(unpublished), own.node().archive()::holds));
        List<Struct> batch = new ArrayList<>();
        int bytes = 0;
        for (Carried.Deal deal : ready) {
            if (bytes > BATCH_BYTES) {
                ledger.order(new LedgerCommand.Carry(batch));
                batch.clear();
                bytes = 0;
            }
            batch.addAll(deal.statements());
            bytes += deal.statements().stream().mapToInt(Struct::encodedBytes).sum();
        }
        if (!batch.isEmpty()) {
            ledger.order(new LedgerCommand.Carry(batch));
        }
        ready.forEach(unpublished::remove);
        digest = now;
    }

    // ---- The owner's command

    public static ObjectNode answer(MigratingNode node, LedgerRequests.Migrate request) {
        String settlement = request.settle();
        if (node.baseWatch().isPresent()) {
            return node.baseWatch().get().answer(request);
        } else if (settlement != null) {
            return node.migration()
                    .orElseThrow(() -> new NodeRefusedException(
                            "this network has no base, so there is nothing to move or to settle"))
                    .settle(settlement);
        }
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("state", node.migration().isPresent() ? "moved" : "nothing to move");
        MigrationStatus.lines(node).forEach(line -> line.addTo(answer));
        if (node.migration().isPresent()) {
            node.neighbourTerms().refresh();
            node.neighbourTerms().withoutBase().stream()
                    .map(node.names()::text)
                    .forEach(answer.putArray("connected_without_the_base")::add);
        }
        return answer;
    }

    private ObjectNode settle(String text) {

        int equals = text.indexOf('=');
        if (equals < 0) {
            throw new NodeRefusedException(
                    "--settle takes PEER=AMOUNT, as that member's \"omerta node status\" shows it");
        }
        String name = text.substring(0, equals).strip();
        // The steward's own balance can differ too.
        PeerLookup lookup = new PeerLookup(node);
        PeerId member = lookup.isSelf(name) ? node.peerId() : lookup.findAnybody(name);
        try {
            long totalMicros = Amount.micros(text.substring(equals + 1));
            long before = addedMicros(member);
            if (totalMicros > before) {
                ledger.order(new LedgerCommand.Add(member, totalMicros));
            }
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("member", node.names().text(member))
                    .put("created_credits", Amount.text(addedMicros(member) - before))
                    .put("added_in_all_credits", Amount.text(addedMicros(member)));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new NodeRefusedException("nothing was added, because " + e.getMessage(), e);
        }
    }

    long addedMicros(PeerId member) {
        return ledger.readSynced(own -> own.node().history().addedMicros(member));
    }

    // ---- For the status

    BaseDocument base() {
        return base;
    }

    /** With what the node has earned and spent in protocol v1, as far as no balance includes that. */
    Optional<Carried.OldBalance> oldBalance() {
        Optional<Carried.OldBalance> ofV2 = Optional.ofNullable(carried.old());
        return node.past()
                .filter(past -> past.unsettledV1Micros() != 0)
                .map(past -> {
                    Carried.OldBalance old = ofV2.orElseGet(() -> new Carried.OldBalance(
                            newMicros() - addedMicros(node.peerId()), past.onlineSeconds(), false));
                    return new Carried.OldBalance(
                            old.micros() + past.unsettledV1Micros(), old.onlineSeconds(), old.wasRestored());
                })
                .or(() -> ofV2);
    }

    /** See {@link Carried#newMicros}. */
    long newMicros() {
        return ledger.read(
                own -> carried.newMicros(node.peerId(), base, own.node().history()));
    }

    static String day(long seconds) {
        return Instant.ofEpochSecond(seconds)
                .atOffset(ZoneOffset.UTC)
                .toLocalDate()
                .toString();
    }
}
