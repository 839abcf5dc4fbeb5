package io.omerta.node.migration;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.neighbours.TermsDifference;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gets a running node its network's base. The node fetches the one that its member list or its invite names, or takes it as the steward.
 * It then lets the VMs end that it lends, and restarts. One thread calls {@link #step}.
 */
public final class BaseWatch {
    public static final Duration PERIOD = Duration.ofSeconds(1);

    /** After a failure, such as a full disk. */
    private static final int STEPS_BETWEEN_TRIES = 10;

    private static final String REKEY =
            "Agree on a member, which runs \"omerta node rekey\"; the others run \"omerta node rekey -\" with its invite";

    private final MigratingNode node;
    private final EventLog log;
    private final MigrationFiles files;
    private final BaseTaking taking;
    private volatile @Nullable Hash held;
    private volatile String failure = "";
    private String logged = "";
    private int asked;
    private int restingSteps;

    public BaseWatch(MigratingNode node, EventLog log) {
        this.node = node;
        this.log = log;
        this.files = new MigrationFiles(node.folder());
        this.taking = new BaseTaking(node);
    }

    /** The base to which a node is to switch. */
    static Optional<Hash> named(MigratingNode node) {
        return Optional.ofNullable(node.peer().terms().base())
                .or(() -> LedgerList.base(node.look(Peer::members).extension()));
    }

    public void step() {
        if (node.isStopping() || restingSteps-- > 0) {
            return;
        }
        restingSteps = 0;
        try {
            named(node).ifPresentOrElse(this::advance, taking::takeIfDue);
            failure = "";
            tell();
        } catch (RuntimeException e) { // which would end the schedule
            failure = String.valueOf(e.getMessage());
            restingSteps = STEPS_BETWEEN_TRIES;
        }
    }

    private void tell() {
        String text = node.isStopping() ? logged : warning();
        if (!text.equals(logged)) {
            log.info(text);
        }
        logged = text;
    }

    private void advance(Hash id) {
        if (!Objects.equals(id, held)) {
            files.base(id).or(() -> fetch(id)).ifPresent(base -> {
                BasePages.serve(node.mesh(), base);
                held = id;
            });
        }
        if (obstacle(id).isEmpty()) {
            FolderImport.decide(node.folder(), id);
            log.info("this node has the base " + TermsDifference.name(id) + ", and restarts with it");
            node.restart();
        }
    }

    private Optional<String> obstacle(Hash id) {
        if (!Objects.equals(id, held)) {
            return Optional.of(
                    "a member that has the base " + TermsDifference.name(id) + ", from which this node fetches it");
        }
        return node.machines() > 0
                ? Optional.of("the end of the VMs that this node lends, since it must restart")
                : Optional.empty();
    }

    private Optional<BaseDocument> fetch(Hash id) {
        List<PeerId> neighbours = node.connected();
        if (neighbours.isEmpty()) {
            return Optional.empty();
        }
        // A node that has not switched yet may have it too.
        List<PeerId> switched = neighbours.stream()
                .filter(peer -> node.neighbourTerms().hasBase(peer, id))
                .toList();
        List<PeerId> sources = switched.isEmpty() || asked % 2 == 1 ? neighbours : switched;
        Optional<BaseDocument> base = BasePages.fetch(node.mesh(), sources.get(asked++ / 2 % sources.size()), id);
        base.ifPresent(files::write);
        return base;
    }

    /** For whom the node waits, with the next step. */
    public String warning() {
        return "this node lends and rents only for free until it has its network's base. It waits for " + awaited()
                + (failure.isEmpty() ? "" : ". Its last try has failed: " + failure);
    }

    private String awaited() {
        Optional<Hash> named = named(node);
        if (named.isPresent()) {
            return obstacle(named.get()).orElse("its own restart");
        }
        NodeMembers members = new NodeMembers(node);
        Membership list = members.membership();
        List<PeerId> switched = node.neighbourTerms().withBase();
        if (!switched.isEmpty()) {
            return "the member list of " + members.names(switched)
                    + ", who have a base. If that does not come, run \"omerta node rekey -\" with an invite from one of them";
        } else if (list.steward().isEmpty()) {
            return "a steward, since the network has none. " + REKEY;
        } else if (!members.isSteward(list)) {
            return "the steward " + node.names().text(list.steward().orElseThrow())
                    + ", which takes the base when its owner has upgraded and started it. Is it gone for good? "
                    + REKEY;
        }
        return taking.isRestored()
                ? "its owner: this steward was restored, and may have taken a base before. If no member has one, run \"omerta node migrate\""
                : "any member to connect; this steward then takes the base. \"omerta node migrate\" takes it now";
    }

    /** The answer of {@code migrate}. */
    ObjectNode answer(LedgerRequests.Migrate request) {
        if (request.settle() != null) {
            throw new NodeRefusedException("nothing was added, because " + warning());
        }
        node.neighbourTerms().refresh();
        if (request.base() != null) {
            return taking.take(request.base());
        }
        ObjectNode answer =
                JsonNodeFactory.instance.objectNode().put("state", "waiting").put("waits_for", awaited());
        return taking.obstacle().isPresent() ? answer : answer.setAll(taking.proposal());
    }
}
