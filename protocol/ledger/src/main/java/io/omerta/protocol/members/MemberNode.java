package io.omerta.protocol.members;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's member list equal to its neighbours', and signs lists if the node is the steward.
 *
 * <p>A node offers its headers when a link opens and after each change, and repeats the offer at each tick until it is answered. It
 * requests a newer list from one neighbour, and from others at each tick. Links that agree carry nothing.
 */
public final class MemberNode {
    /** Lists that are requested, or sent to one neighbour, between two ticks. Bounds what even a steward can make a node write. */
    static final int LISTS_PER_TICK = 8;

    /** Neighbours that are asked at a tick, since the first may withhold the list. */
    private static final int RETRIES_PER_TICK = 4;

    /** How long a restored steward waits for a newer list. A neighbour that withholds it must not prevent its own expulsion. */
    private static final int FETCHING_TICKS = 3;

    private static final class Link {
        @Nullable
        Appointment appointment;

        /** Of the neighbour's list, as a verified header shows it. */
        long number;

        boolean hasAnswered;
        boolean owesList;
        boolean isForked;

        /** Whether its next answer may lower {@link #number}. */
        boolean isDoubted;

        int listsSent;

        /** When it was last asked, or else joined: reconnecting does not jump the queue. */
        long askedTick;

        Link(long tick) {
            askedTick = tick;
        }
    }

    private final NodeIdentity identity;
    private final TreeMap<PeerId, Link> links = new TreeMap<>();
    private Membership state;
    private long highestSeen;
    private long highestSeenTick;
    private long serial;
    private long ticks;
    private int requests;

    public MemberNode(NodeIdentity identity) {
        this(identity, Membership.NONE);
    }

    /** @param first holds while the journal has no list */
    public MemberNode(NodeIdentity identity, Membership first) {
        this.identity = identity;
        this.state = first;
    }

    public Membership membership() {
        return state;
    }

    /** The appointment that a neighbour claims to follow. */
    public Optional<Appointment> appointmentOf(PeerId neighbour) {
        return Optional.ofNullable(links.get(neighbour)).map(link -> link.appointment);
    }

    /** The neighbours whose lists contradict a handover that this node has. A former steward has deceived them, or this node. */
    public List<PeerId> forked() {
        return links.entrySet().stream()
                .filter(link -> link.getValue().isForked)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** @throws IllegalArgumentException if the last entry is not of this release */
    public void start(List<byte[]> journal, MemberEffects effects) {
        if (journal.isEmpty()) {
            if (state.appointment != null) {
                effects.changed(state);
            }
            return;
        }
        if (!(Membership.CODEC.parse(journal.get(journal.size() - 1)) instanceof Parsed.Read<Membership> read)) {
            throw new IllegalArgumentException(
                    "the journal's member list was written by a later version of the program");
        }
        state = read.record();
        effects.changed(state);
    }

    /** A link has negotiated member lists, perhaps anew because the neighbour has restarted. */
    public void join(PeerId neighbour, MemberEffects effects) {
        Link link = links.computeIfAbsent(neighbour, peer -> new Link(ticks));
        link.hasAnswered = state.appointment == null;
        offer(neighbour, link, effects);
    }

    public void leave(PeerId neighbour) {
        links.remove(neighbour);
    }

    /** Whether a {@link #tick} would repeat something or lift a limit. Neighbours that agree need none. */
    public boolean needsTick() {
        return requests > 0
                || links.values().stream()
                        .anyMatch(link -> !link.hasAnswered || link.listsSent > 0 || state.wants(link.number));
    }

    /** To be called about once a minute, at least while it {@link #needsTick needs} that. */
    public void tick(MemberEffects effects) {
        ticks++;
        requests = 0;
        links.forEach((neighbour, link) -> {
            link.listsSent = 0;
            offer(neighbour, link, effects);
        });
        if (state.wants(highestSeen)) {
            request(RETRIES_PER_TICK, effects);
        }
    }

    /**
     * Has the next {@link #tick} ask each neighbour whose list is still wanted which list it has now. One that was restored may have lost
     * the list that it has offered, and would otherwise be asked for it as long as the link lasts.
     */
    public void doubtOffers() {
        for (Link link : links.values()) {
            link.isDoubted = state.wants(link.number);
            link.hasAnswered &= !link.isDoubted;
        }
    }

    /** @param chain the node's own */
    public void obey(MemberCommand command, Chain chain, MemberEffects effects) {
        if (command instanceof MemberCommand.Follow follow) {
            follow(follow.appointment(), effects);
        } else if (command instanceof MemberCommand.Notice notice) {
            state.afterNotice(notice.list().toByteArray(), identity).ifPresent(next -> change(next, effects));
        } else if (state.appointment == null || !new ListDraft(state, command).changesNothing()) {
            refusal(command, chain).ifPresentOrElse(effects::refused, () -> sign(command, chain, effects));
        } else {
            effects.obeyed(command);
        }
    }

    private void follow(@Nullable Appointment appointment, MemberEffects effects) {
        if (!Objects.equals(appointment, state.appointment)) {
            change(Membership.under(appointment), effects);
        }
    }

    /** Why this node would not sign the list that a command asks for. */
    public Optional<String> refusal(MemberCommand command, Chain chain) {
        if (!state.steward().equals(Optional.of(identity.peerId()))) {
            return Optional.of("only the steward signs lists");
        } else if (state.hasConflict() || nextNumber(chain) > ListHeader.NUMBER_MAX) {
            return Optional.of("no list can follow this one");
        } else if (ticks - highestSeenTick < FETCHING_TICKS
                && links.values().stream().anyMatch(link -> link.number > state.number())) {
            return Optional.of("a neighbour has a newer list, which this node is fetching; try again in three minutes");
        }
        return new ListDraft(state, command).fault();
    }

    /** A restored steward skips every number that it may have used. */
    private long nextNumber(Chain chain) {
        return 1
                + Math.max(
                        Math.max(state.number(), highestSeen),
                        ListBlocks.lastNumber(chain, state.history().origin()));
    }

    private void sign(MemberCommand command, Chain chain, MemberEffects effects) {
        ListDraft draft = new ListDraft(state, command);
        ListProposal.Answer ofLedger = effects.propose(draft.proposal());
        if (ofLedger instanceof ListProposal.Refused refused) {
            effects.refused(refused.why());
            return;
        }
        MemberList list = draft.sign(nextNumber(chain), ofLedger, identity);
        effects.record(ListBlocks.of(list.header(), identity.hasher()));
        change(new Membership(state.appointment, list, List.of()), effects);
        effects.obeyed(command);
    }

    /** A message that overtakes its link's negotiation is dropped; the sender repeats it. */
    public void receive(PeerId from, Parcel payload, MemberEffects effects) {
        Link link = links.get(from);
        if (link == null) {
            return;
        }
        Parsed<ListMessage> parsed = ListMessage.CODEC.parse(payload);
        if (parsed instanceof Parsed.Read<ListMessage> read) {
            receive(from, link, read.record(), effects);
        } else if (parsed instanceof Parsed.Unreadable<ListMessage> unreadable) {
            effects.refused(unreadable.message());
        }
    }

    private void receive(PeerId from, Link link, ListMessage message, MemberEffects effects) {
        link.appointment = message.appointment();
        if (message.step() == ListMessage.OFFER) {
            send(from, ListMessage.ANSWER, message.serial(), effects);
        } else if (message.step() == ListMessage.ANSWER) {
            link.hasAnswered |= message.serial() == serial;
            if (link.isDoubted) {
                link.isDoubted = false;
                link.number = 0;
            }
        }
        Appointment own = state.appointment;
        if (own == null || !own.equals(message.appointment())) {
            return;
        }
        compare(link, message, own, effects);
        MemberList list = message.list();
        if (message.step() == ListMessage.REQUEST && state.list != null && link.listsSent < LISTS_PER_TICK) {
            link.listsSent++;
            send(from, ListMessage.LIST, serial, effects);
        } else if (message.step() == ListMessage.LIST && link.owesList && list != null) {
            link.owesList = false;
            take(list, effects);
        }
        if (state.wants(highestSeen)
                && links.values().stream().noneMatch(other -> other.owesList && other.askedTick == ticks)) {
            request(1, effects);
        }
    }

    private void compare(Link link, ListMessage message, Appointment own, MemberEffects effects) {
        List<ListHeader> known = new ArrayList<>(state.headers());
        ListHistory history = state.history();
        long handover = history.handoverNumber();
        link.isForked = false;
        boolean hasChecked = false;
        for (ListHeader header : message.headers()) {
            if (header.number() <= handover) {
                // A former steward can only cause a warning, at the cost of one signature check.
                if (!hasChecked && !header.next().equals(history.after(header.number()))) {
                    hasChecked = true;
                    link.isForked = history.verifies(header, identity);
                }
                continue;
            }
            if (!known.contains(header) && !history.verifies(header, identity)) {
                effects.refused("a header that the steward has not signed");
                return;
            }
            if (header.number() > highestSeen) {
                highestSeen = header.number();
                highestSeenTick = ticks;
            }
            // Messages may be reordered.
            if (header.number() == message.number() && header.number() >= link.number) {
                link.number = header.number();
                link.isDoubted = false;
            }
            for (ListHeader other : known) {
                if (!state.hasConflict() && other.conflictsWith(header)) {
                    change(new Membership(own, state.list, List.of(other, header)), effects);
                }
            }
            known.add(header);
            if (header.number() > state.number()) {
                history = history.with(header);
            } else if (state.list != null
                    && !state.hasConflict()
                    && !header.next().equals(history.after(header.number()))) {
                change(new Membership(own, state.list, List.of(state.list.header(), header)), effects);
            }
        }
    }

    private void take(MemberList list, MemberEffects effects) {
        if (state.wants(list.header().number())) {
            state.after(list, identity)
                    .ifPresentOrElse(
                            next -> change(next, effects),
                            () -> effects.refused("a list that the steward has not signed"));
        }
    }

    /** Asks those neighbours with a newer list that were asked longest ago. */
    private void request(int count, MemberEffects effects) {
        links.entrySet().stream()
                .filter(each -> state.wants(each.getValue().number))
                .sorted(Comparator.comparingLong(each -> each.getValue().askedTick))
                .limit(Math.min(count, LISTS_PER_TICK - requests))
                .forEachOrdered(each -> {
                    requests++;
                    each.getValue().owesList = true;
                    each.getValue().askedTick = ticks;
                    send(each.getKey(), ListMessage.REQUEST, serial, effects);
                });
    }

    private void change(Membership next, MemberEffects effects) {
        if (!next.appointment().equals(state.appointment()) || !next.steward().equals(state.steward())) {
            highestSeen = 0;
            links.values().forEach(link -> link.number = 0);
        }
        state = next;
        serial++;
        effects.store(Membership.CODEC.parcel(next));
        effects.changed(next);
        links.forEach((neighbour, link) -> {
            link.hasAnswered = false;
            offer(neighbour, link, effects);
        });
    }

    private void offer(PeerId neighbour, Link link, MemberEffects effects) {
        if (!link.hasAnswered) {
            send(neighbour, ListMessage.OFFER, serial, effects);
        }
    }

    private void send(PeerId to, long step, long ofOffer, MemberEffects effects) {
        effects.send(to, ListMessage.CODEC.parcel(ListMessage.of(step, ofOffer, state)));
    }
}
