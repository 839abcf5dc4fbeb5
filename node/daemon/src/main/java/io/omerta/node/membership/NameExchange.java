package io.omerta.node.membership;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.config.PeerName;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.host.Recurring;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.PeerId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Exchanges names with each neighbour, and again after a change. Anyone can claim any name, so a second claim makes it ambiguous. A name
 * to which the configuration grants something is given and taken only by the owner.
 *
 * <p>A request has the sender's name. The answer has the receiver's, and the line {@code taken} if it knows another holder of the first.
 */
public final class NameExchange {
    private static final String TOPIC = "omerta name";
    private static final String TAKEN = "\ntaken";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int BYTES_MAX = 200;

    /** So often a neighbour is asked whether a name is still taken. */
    private static final int POLLS_BETWEEN_QUESTIONS = 5;

    private record Question(String ownName, CompletableFuture<Void> answered) {}

    /** All that decides who has which name. */
    private record Inputs(Map<PeerId, String> suggested, Membership list, NodeConfig config) {}

    private final LocalMember node;
    private final PeerNames names;
    private final Supplier<List<String>> reservedNames;
    private final EventLog log;

    /** What the neighbours call themselves. */
    private final Map<PeerId, String> suggested = new ConcurrentHashMap<>();

    /** The name of this node that a neighbour has called taken. */
    private final Map<PeerId, String> objections = new ConcurrentHashMap<>();

    private final Map<PeerId, Question> asked = new HashMap<>();
    private Inputs applied;
    private long polls;

    /** @param reservedNames those to which the configuration grants something, and which no peer has yet */
    public NameExchange(LocalMember node, Supplier<List<String>> reservedNames, EventLog log) {
        this.node = node;
        this.reservedNames = reservedNames;
        this.names = node.names();
        this.log = log;
        this.applied = new Inputs(Map.of(), list(), node.config());
    }

    public Recurring start() {
        takeOwn();
        node.mesh().onRequest(TOPIC, (from, content, answer) -> {
            String name = text(content);
            hear(from, name);
            answer.accept(bytes(own() + (isTaken(name, from) ? TAKEN : "")));
        });
        return new Recurring("peer names", Duration.ZERO, Duration.ofSeconds(1), this::poll);
    }

    private String own() {
        return node.config().get(ConfigKey.NAME);
    }

    private Membership list() {
        return node.access().get().list();
    }

    private void hear(PeerId peer, String name) {
        if (PeerName.canBeSuggested(name)) { // an older program answers with a binary refusal
            suggested.put(peer, name);
        }
    }

    private boolean isTaken(String name, PeerId claimant) {
        List<String> holders = names.holders(name);
        return !holders.contains(ShortPeerId.of(claimant).hex())
                && !ids(list().expelled()).containsAll(holders);
    }

    /** Only listed members are believed, so a newcomer is asked for another name and the member that had it first is not. */
    public boolean isOwnNameTaken() {
        Membership list = list();
        return objections.entrySet().stream()
                .anyMatch(objection -> objection.getValue().equals(own())
                        && (list.steward().isEmpty() || list.isListed(objection.getKey())));
    }

    /** For {@code status}. */
    public List<String> warnings() {
        return isOwnNameTaken()
                ? List.of("another member is called \"" + own()
                        + "\"; choose another name on the page, or set \"name\" in "
                        + node.folder().config() + " and run \"omerta node reload\"")
                : names.warnings();
    }

    private void poll() {
        Set<PeerId> connected = Set.copyOf(node.connected());
        List.of(asked, suggested, objections).forEach(each -> each.keySet().retainAll(connected));
        boolean asksAgain = ++polls % POLLS_BETWEEN_QUESTIONS == 0;
        for (PeerId peer : connected) {
            Question last = asked.get(peer);
            if (last == null
                    || (last.answered().isDone()
                            && (last.answered().isCompletedExceptionally()
                                    || !last.ownName().equals(own())
                                    || (asksAgain && objections.containsKey(peer))))) {
                asked.put(peer, ask(peer, own()));
            }
        }
        apply();
    }

    private Question ask(PeerId peer, String own) {
        return new Question(
                own, node.mesh().request(peer, TOPIC, bytes(own), PATIENCE).thenAccept(content -> {
                    String answer = text(content);
                    hear(peer, answer.replace(TAKEN, ""));
                    objections.compute(peer, (same, before) -> answer.endsWith(TAKEN) ? own : null);
                }));
    }

    private void apply() {
        Map<PeerId, String> all = new HashMap<>(suggested);
        all.put(node.peerId(), own());
        Inputs before = applied;
        Inputs now = new Inputs(all, list(), node.config());
        if (now.equals(before)) {
            return;
        }
        applied = now;
        try {
            takeOwn();
            // Twice, since one peer's new name or an expulsion may free a name for another.
            takeAll(now);
            names.settle(
                    ids(now.list().listed()),
                    ids(now.list().expelled()),
                    now.list().keyIds().size() > before.list().keyIds().size());
            takeOwn();
            takeAll(now);
        } catch (NodeRefusedException unwritable) {
            log.warn(String.valueOf(unwritable.getMessage()));
        }
        all.forEach((peer, name) -> {
            if (!peer.equals(node.peerId()) && !name.equals(before.suggested().get(peer))) {
                logName(peer, name);
            }
        });
    }

    private void takeOwn() {
        String own = own();
        if (!names.of(node.peerId()).isEmpty() && !names.of(node.peerId()).equals(own)) {
            names.forget(ShortPeerId.of(node.peerId()).hex());
        }
        var unused = names.adopt(node.peerId(), own);
    }

    private void takeAll(Inputs now) {
        List<String> reserved = reservedNames.get();
        now.suggested().forEach((peer, name) -> {
            if (!peer.equals(node.peerId()) && !reserved.contains(name) && !isInConfiguration(names.of(peer))) {
                var unused = names.adopt(peer, name);
            }
        });
    }

    private boolean isInConfiguration(String name) {
        NodeConfig config = node.config();
        return config.get(ConfigKey.MACHINES_FREE_FOR).contains(name)
                || config.get(ConfigKey.MACHINES_CONSUMERS).orElse(List.of()).contains(name);
    }

    private void logName(PeerId peer, String name) {
        if (names.of(peer).isEmpty()) {
            log.warn(
                    "a peer claims a name that is taken or listed in the configuration; name it with \"omerta node name ID=NAME\"",
                    "peer",
                    names.text(peer),
                    "name",
                    name);
        } else if (names.of(peer).equals(name)) {
            log.info("peer named itself", "peer", names.text(peer));
        }
    }

    private static Set<String> ids(Collection<PeerId> peers) {
        return peers.stream().map(peer -> ShortPeerId.of(peer).hex()).collect(Collectors.toSet());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] content) {
        return new String(content, 0, Math.min(content.length, BYTES_MAX), StandardCharsets.UTF_8);
    }
}
