package io.omerta.protocol.peer.v3;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.members.ListProposal;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Connects the signed member list to the node: gives it each list to follow, and has it prepare the steward's next one. */
final class MemberLists {
    private static final String FOLLOWED = "followed";

    private final PeerId self;
    private final LedgerNode node;
    private final InputTime clock;
    private final V3Observer observer;
    private final Network network;

    /** The newest readable list. It stays when a new steward is appointed, until that one has signed its first. */
    private final Map<String, LedgerList> followed;

    /** For how long each member was a neighbour before its present link. */
    private final Map<PeerId, Long> seenMillis;

    /** The witnesses that this node's owner has removed, and not named since. */
    private final Map<PeerId, Boolean> removed;

    private final Map<PeerId, Long> linkedSinceMillis = new LinkedHashMap<>();
    private Membership members = Membership.NONE;

    MemberLists(PeerId self, LedgerNode node, LedgerSetup setup, InputTime clock) {
        this.self = self;
        this.node = node;
        this.clock = clock;
        this.observer = setup.observer();
        this.network = setup.reader().network();
        this.followed = setup.store().summary("host.list", Codec.TEXT, Codec.of(LedgerList.class));
        this.seenMillis = setup.store().summary("host.seen", Codec.PEER, Codec.LONG);
        this.removed = setup.store().summary("host.removed_witnesses", Codec.PEER, Codec.FLAG);
    }

    Membership members() {
        return members;
    }

    void set(Membership newest) {
        members = newest;
    }

    /** Gives the node what was set. */
    void follow() {
        if (members.number() > 0 && !LedgerList.base(members.extension()).equals(network.baseId())) {
            observer.listIgnored("the ledger keeps its witnesses and grant: the member list is not for its base");
        } else if (members.number() > 0) {
            Parsed<LedgerList> parsed =
                    LedgerList.read(members.steward().orElseThrow(), members.grantMicros(), members.extension());
            if (parsed instanceof Parsed.Read<LedgerList> read) {
                followed.put(FOLLOWED, read.record());
            } else if (parsed instanceof Parsed.Unreadable<LedgerList> unreadable) {
                observer.listIgnored("the ledger keeps its witnesses and grant: " + unreadable.message());
            }
        }
        node.follow(newest(), this::isListed, clock.millis());
    }

    /** Goes back to the steward and witnesses in force, by a list that names nothing that the node lacks. */
    void abandonLostHeads() {
        followed.put(FOLLOWED, node.office().withoutMissingHeads());
        node.follow(newest(), this::isListed, clock.millis());
    }

    private LedgerList newest() {
        LedgerList list = followed.get(FOLLOWED);
        return list == null ? new LedgerList(node.history().members(), List.of()) : list;
    }

    private boolean isListed(PeerId peer) {
        return members.isListed(peer);
    }

    // ---- Whom this node sees

    void join(PeerId neighbour) {
        linkedSinceMillis.putIfAbsent(neighbour, clock.millis());
    }

    void leave(PeerId neighbour) {
        if (isListed(neighbour)) {
            seenMillis.put(neighbour, seenMillis(neighbour));
        }
        linkedSinceMillis.remove(neighbour);
    }

    /** A link ends without notice when the node stops, so its time is stored now and then. */
    void saveSeen() {
        for (PeerId neighbour : List.copyOf(linkedSinceMillis.keySet())) {
            leave(neighbour);
            join(neighbour);
        }
    }

    private long seenMillis(PeerId peer) {
        long sinceMillis = linkedSinceMillis.getOrDefault(peer, clock.millis());
        return seenMillis.getOrDefault(peer, 0L) + Math.max(0, clock.millis() - sinceMillis);
    }

    /** The listed neighbours, those seen most first. */
    List<PeerId> neighbours() {
        return seenMostFirst(linkedSinceMillis.keySet().stream().filter(this::isListed));
    }

    private List<PeerId> seenMostFirst(Stream<PeerId> peers) {
        return peers.sorted(Comparator.comparingLong(peer -> -seenMillis(peer))).toList();
    }

    // ---- The steward's commands

    ListProposal.Answer propose(ListProposal proposal) {
        List<PeerId> witnesses = witnesses(proposal);
        for (PeerId witness : witnesses) {
            if (Collections.binarySearch(proposal.listed(), witness) < 0) {
                return new ListProposal.Refused("a witness must be listed, and " + witness + " is not; admit it first");
            }
        }
        long grantMicros = proposal.command() instanceof MemberCommand.SetGrant
                ? proposal.grantMicros()
                : newest().members().grantMicros();
        try {
            LedgerList next = node.office().nextList(witnesses, grantMicros, clock.millis());
            if (proposal.command() instanceof MemberCommand.SetWitnesses set) {
                newest().members().witnesses().stream()
                        .filter(witness -> !set.spares().contains(witness))
                        .forEach(witness -> removed.put(witness, true));
                witnesses.forEach(removed::remove);
            }
            return new ListProposal.Amended(grantMicros, next.extension(network));
        } catch (IllegalStateException | IllegalArgumentException refusal) {
            return new ListProposal.Refused(String.valueOf(refusal.getMessage()));
        }
    }

    private List<PeerId> witnesses(ListProposal proposal) {
        MemberCommand command = proposal.command();
        if (command instanceof MemberCommand.SetWitnesses set) {
            return Stream.concat(Stream.of(self), set.witnesses().stream())
                    .distinct()
                    .toList();
        }
        List<PeerId> present = newest().members().witnesses();
        if (command instanceof MemberCommand.HandOver) {
            return WitnessChoice.handedOver(present, proposal.steward());
        }
        // The first witness is this node, or the steward in whose place it was appointed.
        List<PeerId> kept = Stream.concat(
                        Stream.of(self), present.stream().skip(1).filter(proposal.listed()::contains))
                .distinct()
                .toList();

        Stream<PeerId> candidates = proposal.withGrant().stream().filter(member -> !removed.containsKey(member));
        if (kept.size() < present.size()) {
            return WitnessChoice.refill(kept, seenMostFirst(candidates));
        }
        return command instanceof MemberCommand.Admit ? WitnessChoice.fill(kept, seenMostFirst(candidates)) : kept;
    }

    List<PeerId> removedWitnesses() {
        return List.copyOf(removed.keySet());
    }

    /** Signs the admissions that belong to a command, for those who have less than the list's grant. */
    void obeyed(MemberCommand command) {
        List<PeerId> admitted = List.of();
        if (command instanceof MemberCommand.Admit admit) {
            admitted = admit.peers();
        } else if (command instanceof MemberCommand.SetGrant) {
            admitted = members.listed();
        }
        // The list may still wait for statements that it names. The admissions then count once those have arrived.
        Members newest = newest().members();
        for (PeerId member : admitted) {
            if (newest.steward().equals(self)
                    && members.mayHaveGrant(member)
                    && node.history().ledger().account(member).grantMicros() < newest.grantMicros()) {
                node.office().admit(member, newest.grantMicros(), clock.millis());
            }
        }
    }
}
