package io.omerta.protocol.v3.exchange;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node's side of the exchange of statements. The node calls {@link #act} after each input, and at the time that it returns. */
public final class Exchange {
    /** A push leaves at once if the last one is this old. So statements share a message only when they are frequent. */
    static final long BATCH_MILLIS = 100;

    static final long GRAFT_MILLIS = 10 * 60_000;
    static final long ANSWER_MILLIS = 30_000;
    static final int ATTEMPTS_MAX = 5;

    /** So long after a change, a node reconciles with all neighbours, in case every other means has failed. */
    static final long SAFETY_NET_MILLIS = 24 * 3_600_000;

    /** The pause before a silent listed neighbour is asked again, while the node knows that it lacks statements. */
    static final long LACKING_MILLIS = 10 * 60_000;

    /** The rate at which an unlisted neighbour's requests are answered. A request of a few bytes can ask for a full message. */
    static final int UNLISTED_BYTES_PER_MILLI = 1 << 10;

    /** Of one neighbour's requests that wait for their turn. Further ones are lost, as on a link. */
    static final int REQUESTS_MAX = 8;

    /** After so many answers without a new statement, the node gives up reconciling with an unlisted neighbour. */
    static final int UNLISTED_IDLE_ROUNDS_MAX = 256;

    private static final long NEVER = Long.MAX_VALUE;

    private final Archive archive;
    private final Predicate<PeerId> isListed;
    private final Transport transport;
    private final SpanningTree tree;
    private final Recent recent = new Recent();
    private final Batching batching = new Batching(recent);
    private final Map<PeerId, Link> links = new LinkedHashMap<>();
    private final Set<PeerId> reconciling = new LinkedHashSet<>();

    private Download download = Download.NONE;
    private long questions;
    private boolean hasNews;
    private boolean isHoldingBack;

    /** Whether a batch was released, and waits for {@link #BATCH_MILLIS}. What comes meanwhile leaves with it. */
    private boolean isBatchDue;

    private boolean isLacking;
    private long actedMillis = Long.MIN_VALUE;
    private long batchMillis = Long.MIN_VALUE;
    private long announceMillis = NEVER;
    private long safetyNetMillis = NEVER;

    public Exchange(PeerId self, Archive archive, Predicate<PeerId> isListed, Transport transport) {
        this.archive = archive;
        this.isListed = isListed;
        this.transport = transport;
        this.tree = new SpanningTree(self, isListed);
    }

    public boolean isLinked(PeerId peer) {
        return links.containsKey(peer);
    }

    public void linkUp(PeerId peer, long nowMillis) {
        remove(peer);
        links.put(peer, new Link(peer, isListed.test(peer), recent.end()));
        reconcile(peer, nowMillis);
    }

    /** Links a peer that is no neighbour, and sends it nothing yet. */
    public void linkVisitor(PeerId peer) {
        Link link = new Link(peer, isListed.test(peer), recent.end());
        link.isVisitor = true;
        link.isInTree = false;
        links.put(peer, link);
    }

    /** The peers from which this node is fetching what it lacks. */
    public Set<PeerId> reconciling() {
        return Collections.unmodifiableSet(reconciling);
    }

    /** Whether it reconciles with any peer. An unanswered meeting does not count. Or an absent witness would look like a download. */
    public boolean isFetching() {
        return reconciling.stream()
                .map(peer -> requireNonNull(links.get(peer)))
                .anyMatch(link -> link.ask == null || link.ask.number() != link.meeting);
    }

    /** Whether a linked peer has sent all that it had, and nothing is being fetched from it now. */
    public boolean isInStepWith(PeerId peer) {
        Link link = links.get(peer);
        return link != null && link.hasSentAll && link.reconciliation == null;
    }

    /** Empty unless the node is reconciling, and has gained something by it. */
    public Optional<Download> download() {
        return reconciling.isEmpty() || download.statements() == 0 ? Optional.empty() : Optional.of(download);
    }

    /** Says whether the network is large enough for {@link Batching}. */
    public void setBatches(boolean batches) {
        batching.setOn(batches);
    }

    public boolean batches() {
        return batching.isOn();
    }

    /** Pushes a statement to a peer at once. */
    public void tell(PeerId peer, Statement statement) {
        send(requireNonNull(links.get(peer)), new Message.News(List.of(statement), List.of()));
    }

    /** A push of any bytes as statements, which leaves the tree as it is. */
    public byte[] encodeNews(PeerId peer, List<ByteString> statements) {
        return MessageCodec.encodeNews(tree.place(), tree.isParent(peer), statements);
    }

    public void linkDown(PeerId peer) {
        Link link = remove(peer);
        if (link != null && link.reconciliation != null) {
            fail(link);
        }
    }

    private @Nullable Link remove(PeerId peer) {
        Link link = links.remove(peer);
        reconciling.remove(peer);
        if (link != null && !link.isVisitor) {
            tree.forget(peer);
            reviewTree();
        }
        return link;
    }

    /** A neighbour that has become listed may hold what the node has refused from it. Other witnesses change what is reconciled. */
    public void listChanged(long nowMillis) {
        safetyNetMillis = Math.min(safetyNetMillis, nowMillis + SAFETY_NET_MILLIS);
        reviewTree();
        for (Link link : links.values()) {
            boolean wasListed = link.isListed;
            link.isListed = isListed.test(link.peer);
            if (link.isListed && !wasListed) {
                endReconciliation(link);
                reconcile(link.peer, nowMillis);
            }
        }
    }

    private void reviewTree() {
        tree.review();
        for (Link link : links.values()) {
            boolean isInTree = !link.isVisitor && tree.includes(link.peer);
            // What passed while the tree was broken went past this link.
            link.owesAnnouncement |= isInTree && !link.isInTree;
            link.isInTree = isInTree;
            link.isChild = tree.isChild(link.peer);
        }
        hasNews = true;
    }

    /**
     * Passes on a statement that the node has taken.
     *
     * @param isOld whether it came by reconciliation. The other neighbours may well have it, so they get only its id.
     */
    public void spread(Statement statement, PeerId from, boolean isOld, Urgency urgency, long nowMillis) {
        recent.add(statement.id(), from, nowMillis);
        batching.taken(urgency, tree.isParent(from));
        if (isOld) {
            download = new Download(
                    download.statements() + 1,
                    Math.max(download.reachedMillis(), Math.min(statement.claimedMillis(), nowMillis)));
        }
        Link source = links.get(from);
        if (source != null && source.isRepairing) {
            // The tree has failed, perhaps for others too. Announcements to one neighbour at a time could miss them.
            neighbours().forEach(link -> link.owesAnnouncement = true);
            hasNews = true;
        }
        for (Link link : links.values()) {
            if ((link.isInTree || nowMillis < link.graftedUntilMillis) && !link.peer.equals(from)) {
                hasNews = true;
                if (isOld) {
                    link.owesAnnouncement = true;
                } else {
                    link.outbox.add(statement);
                }
            }
        }
        announceMillis = Math.min(announceMillis, batching.announceMillis(nowMillis));
        safetyNetMillis = Math.min(safetyNetMillis, nowMillis + SAFETY_NET_MILLIS);
    }

    /** Asks a neighbour for a statement that it must hold. */
    public void want(PeerId peer, Hash id) {
        Link link = links.get(peer);
        if (link != null && link.wanted.size() < Message.IDS_MAX) {
            link.wanted.add(id);
        }
    }

    /** Reconciles with a neighbour in both directions, unless that is under way. */
    public void reconcile(PeerId peer, long nowMillis) {
        Link link = links.get(peer);
        if (link == null) {
            transport.reconciliationFailed(peer);
        } else if (link.reconciliation == null) {
            ask(link, new Reconciliation(archive), archive.digest(), nowMillis);
        }
    }

    /**
     * Reconciles with a peer for which somebody waits. With {@link Batching}, two sets often differ by what waits for a batch, and
     * finding that by digests would take several round trips. So both sides hand it over unasked. The peer gets this node's digest,
     * and thus reconciles in turn, only if the sets still differ then.
     */
    public void meet(PeerId peer, long nowMillis) {
        Link link = links.get(peer);
        if (link == null || !batching.isOn()) {
            reconcile(peer, nowMillis);
            return;
        }
        List<Statement> unspread = unspread(link, nowMillis);
        if (!unspread.isEmpty()) {
            send(link, new Message.News(unspread, List.of()));
        }
        if (link.reconciliation == null) {
            ask(link, new Reconciliation(archive), null, nowMillis);
            link.meeting = questions;
        }
    }

    /** What a peer may lack although the tree works, and was not handed yet. */
    private List<Statement> unspread(Link link, long nowMillis) {
        long start = Math.max(link.handedEnd, batching.unspreadStart(nowMillis));
        link.handedEnd = recent.end();
        List<Statement> statements = new ArrayList<>();
        lookUp(recent.between(start, recent.end(), link.peer), statements);
        return statements;
    }

    /**
     * Says whether the node waits for statements, or for an answer after a restore. It then keeps asking.
     */
    public void setLacking(boolean lacks, long nowMillis) {
        if (lacks && !isLacking) {
            for (Link link : links.values()) {
                if (link.isListed && link.reconciliation == null) {
                    link.askAgainMillis = atMost(link.askAgainMillis, nowMillis + LACKING_MILLIS);
                }
            }
        }
        isLacking = lacks;
    }

    /** Acts on a message whose statements have been offered to the node. */
    public void receive(PeerId peer, Message message, long nowMillis) {
        Link link = requireNonNull(links.get(peer), "a message from a peer without a link");
        if (!link.isVisitor && tree.hear(peer, message.place(), message.isToParent(), nowMillis)) {
            reviewTree();
        }
        if (message.body() instanceof Message.News news) {
            List<Hash> missing =
                    news.announced().stream().filter(id -> !archive.holds(id)).toList();
            missing.forEach(id -> want(peer, id));
            link.isRepairing = !missing.isEmpty() && link.isListed && !link.isInTree;
            Message.Ask overtaking = link.itsMeeting;
            link.itsMeeting = null;
            if (overtaking != null && link.isVisitor && recent.end() > link.itsMeetingEnd) {
                // The question has overtaken what was handed over with it. Another answer saves a round trip.
                request(link, overtaking, nowMillis);
            }
        } else {
            request(link, message.body(), nowMillis);
        }
    }

    private void request(Link link, Message.Body body, long nowMillis) {
        if (link.requests.size() < REQUESTS_MAX) {
            link.requests.add(body);
            answerRequests(link, nowMillis);
        }
    }

    /** Answers those whose turn it is, and returns when the next one's comes. */
    private long answerRequests(Link link, long nowMillis) {
        while (!link.requests.isEmpty()) {
            // The first condition fails when the clock was set back.
            if (nowMillis >= link.answeredMillis && nowMillis < link.answeredMillis + link.pauseMillis) {
                return link.answeredMillis + link.pauseMillis;
            }
            Message.Body request = link.requests.remove();
            int bytes = reply(link, request, nowMillis);
            link.answeredMillis = nowMillis;
            link.pauseMillis = link.isListed ? 0 : bytes / UNLISTED_BYTES_PER_MILLI;
        }
        return NEVER;
    }

    /** Returns about how many bytes that has cost. */
    private int reply(Link link, Message.Body body, long nowMillis) {
        if (body instanceof Message.Answer answer) {
            advance(link, answer, nowMillis);
            // The answer's own bytes count too, so that an honest neighbour is never asked to send faster than it may.
            return answer.bytes() + (link.ask == null ? 0 : link.ask.bytes());
        }
        return body instanceof Message.Ask ask
                ? answer(link, ask, nowMillis)
                : graft(link, (Message.Want) body, nowMillis);
    }

    /** Sends what is due, and returns when it must be called again; {@link Long#MAX_VALUE} if only an input can bring work. */
    public long act(long nowMillis) {
        if (nowMillis < actedMillis) {
            moveDeadlines(nowMillis);
        }
        actedMillis = nowMillis;
        if (nowMillis >= safetyNetMillis) {
            safetyNetMillis = NEVER;
            neighbours().forEach(link -> reconcile(link.peer, nowMillis));
        }
        if (nowMillis >= announceMillis) {
            announceToOne(nowMillis);
        }
        if (nowMillis >= batching.releaseMillis(tree.isRoot())) {
            batching.release(nowMillis);
            hasNews |= isHoldingBack;
            isHoldingBack = false;
            isBatchDue = hasNews;
        }
        // The second condition holds when the clock was set back.
        if (hasNews && (nowMillis >= batchMillis || nowMillis < batchMillis - BATCH_MILLIS)) {
            hasNews = false;
            for (Link link : links.values()) {
                if (!link.isVisitor) {
                    push(link, nowMillis);
                }
            }
            isBatchDue = false;
        }
        long next = Math.min(hasNews ? batchMillis : NEVER, Math.min(announceMillis, safetyNetMillis));
        next = Math.min(next, batching.releaseMillis(tree.isRoot()));
        for (Link link : links.values()) {
            next = Math.min(next, answerRequests(link, nowMillis));
            sendWanted(link);
            if (nowMillis >= link.askAgainMillis) {
                askAgain(link, nowMillis);
            }
            next = Math.min(next, link.askAgainMillis);
        }
        return next;
    }

    /** The clock was set back, which must not lengthen any wait. */
    private void moveDeadlines(long nowMillis) {
        batching.backdate(nowMillis);
        announceMillis = atMost(announceMillis, batching.announceMillis(nowMillis));
        safetyNetMillis = atMost(safetyNetMillis, nowMillis + SAFETY_NET_MILLIS);
        recent.backdate(nowMillis);
        for (Link link : links.values()) {
            link.graftedUntilMillis = atMost(link.graftedUntilMillis, nowMillis + GRAFT_MILLIS);
            link.askAgainMillis =
                    atMost(link.askAgainMillis, nowMillis + (link.ask == null ? SAFETY_NET_MILLIS : ANSWER_MILLIS));
        }
    }

    private static long atMost(long deadlineMillis, long latestMillis) {
        return deadlineMillis == NEVER ? NEVER : Math.min(deadlineMillis, latestMillis);
    }

    // ---- Pushing and announcing

    private Stream<Link> neighbours() {
        return links.values().stream().filter(link -> !link.isVisitor);
    }

    private void push(Link link, long nowMillis) {
        List<Hash> announced = link.owesAnnouncement ? announcement(link, recent.end(), nowMillis) : List.of();
        link.owesAnnouncement = false;
        boolean hasMoved = !tree.place().equals(link.toldPlace) || tree.isParent(link.peer) != link.toldIsParent;
        boolean waits = link.isChild && nowMillis >= link.graftedUntilMillis && !isBatchDue && batching.holdsBack();
        if ((link.outbox.isEmpty() || waits) && announced.isEmpty() && !hasMoved) {
            isHoldingBack |= waits;
            return;
        }
        batchMillis = nowMillis + BATCH_MILLIS;
        Iterator<Statement> outbox = link.outbox.iterator();
        do {
            List<Statement> statements = new ArrayList<>();
            for (int bytes = 0; outbox.hasNext() && bytes < Message.STATEMENT_BYTES; ) {
                bytes += add(outbox.next(), statements);
            }
            send(link, new Message.News(statements, outbox.hasNext() ? List.of() : announced));
        } while (outbox.hasNext());
        link.outbox.clear();
    }

    /**
     * Announcing to all would cost more messages than the tree saves, so the neighbour that has waited longest has its turn. If that is
     * in the tree, one outside it has a turn too. Otherwise one member that passes nothing on could get both push and announcement.
     */
    private void announceToOne(long nowMillis) {
        long end = batching.announce(nowMillis);
        announceMillis = batching.announceMillis(nowMillis);
        boolean hasToldTree = false;
        for (Link link : neighbours()
                .sorted(Comparator.comparingLong(each -> each.announced))
                .toList()) {
            List<Hash> ids = hasToldTree && link.isInTree ? List.of() : announcement(link, end, nowMillis);
            if (!ids.isEmpty()) {
                send(link, new Message.News(List.of(), ids));
                if (!link.isInTree) {
                    return;
                }
                hasToldTree = true;
            }
        }
    }

    private List<Hash> announcement(Link link, long end, long nowMillis) {
        if (link.announced < recent.start()) {
            reconcile(link.peer, nowMillis);
        }
        List<Hash> ids = recent.between(link.announced, end, link.peer);
        link.announced = Math.max(link.announced, end);
        return ids;
    }

    private void sendWanted(Link link) {
        if (!link.wanted.isEmpty()) {
            List<Hash> ids =
                    link.wanted.stream().filter(id -> !archive.holds(id)).toList();
            link.wanted.clear();
            if (!ids.isEmpty()) {
                send(link, new Message.Want(ids));
            }
        }
    }

    /** Returns about how many bytes it has sent. */
    private int graft(Link link, Message.Want want, long nowMillis) {
        if (!link.isVisitor) {
            link.graftedUntilMillis = nowMillis + GRAFT_MILLIS;
        }
        List<Statement> statements = new ArrayList<>();
        int served = lookUp(want.ids(), statements);
        Message.News news = new Message.News(statements, List.of());
        if (!statements.isEmpty()) {
            send(link, news);
        }
        if (served < want.ids().size()) {
            reconcile(link.peer, nowMillis);
        }
        return news.bytes();
    }

    /** Fills one message, and returns how many of the ids that took. */
    private int lookUp(List<Hash> ids, List<Statement> into) {
        int served = 0;
        for (int bytes = 0; served < ids.size() && bytes < Message.STATEMENT_BYTES; served++) {
            bytes += archive.holds(ids.get(served)) ? add(archive.statement(ids.get(served)), into) : 0;
        }
        return served;
    }

    private static int add(Statement statement, List<Statement> into) {
        into.add(statement);
        return statement.struct().encodedBytes();
    }

    // ---- Reconciling

    private void ask(Link link, Reconciliation reconciliation, @Nullable Hash digest, long nowMillis) {
        if (reconciling.isEmpty()) {
            download = Download.NONE;
        }
        link.reconciliation = reconciliation;
        reconciling.add(link.peer);
        link.ask = reconciliation.ask(++questions, digest);
        link.attempts = 0;
        askAgain(link, nowMillis);
    }

    private void askAgain(Link link, long nowMillis) {
        Message.Ask ask = link.ask;
        if (ask == null) {
            reconcile(link.peer, nowMillis);
        } else if (link.attempts++ < ATTEMPTS_MAX) {
            link.askAgainMillis = nowMillis + ANSWER_MILLIS;
            send(link, ask);
        } else {
            // The link is up but does not answer. The sets may differ until it does.
            fail(link);
            link.askAgainMillis = nowMillis + (isLacking && link.isListed ? LACKING_MILLIS : SAFETY_NET_MILLIS);
        }
    }

    /** Returns about how many bytes it has sent. */
    private int answer(Link link, Message.Ask ask, long nowMillis) {
        link.itsMeeting = batching.isOn() && ask.isMeeting() ? ask : null;
        link.itsMeetingEnd = recent.end();
        List<Statement> statements = ask.isMeeting() ? unspread(link, nowMillis) : new ArrayList<>();
        int served = lookUp(ask.wanted(), statements);
        List<Message.Description> descriptions =
                ask.ranges().stream().map(archive.index()::describe).toList();
        Message.Answer answer = new Message.Answer(ask.number(), served, statements, descriptions);
        send(link, answer);
        if (ask.digest() != null && link.reconciliation == null && !ask.digest().equals(archive.digest())) {
            ask(link, new Reconciliation(archive), null, nowMillis);
        }
        return answer.bytes();
    }

    private void advance(Link link, Message.Answer answer, long nowMillis) {
        Reconciliation reconciliation = link.reconciliation;
        if (reconciliation == null || link.ask == null) {
            return;
        }
        boolean isOfMeeting = link.meeting != 0 && answer.number() == link.meeting;
        if (isOfMeeting && answer.descriptions().equals(List.of(archive.index().describe(Range.ALL)))) {
            finish(link, true, nowMillis);
        } else if (answer.number() != link.ask.number()) {
            return;
        } else if (!reconciliation.advance(link.ask, answer)
                || (!link.isListed && reconciliation.idleRounds() > UNLISTED_IDLE_ROUNDS_MAX)) {
            fail(link);
        } else if (isOfMeeting) {
            ask(link, reconciliation, archive.digest(), nowMillis);
        } else if (reconciliation.isDone()) {
            finish(link, reconciliation.isComplete(), nowMillis);
        } else {
            ask(link, reconciliation, null, nowMillis);
        }
    }

    private void finish(Link link, boolean isComplete, long nowMillis) {
        endReconciliation(link);
        if (isLacking && link.isListed && !isComplete) {
            link.askAgainMillis = nowMillis + LACKING_MILLIS;
        }
        link.hasSentAll |= isComplete;
        transport.reconciled(link.peer, isComplete);
    }

    private void fail(Link link) {
        endReconciliation(link);
        transport.reconciliationFailed(link.peer);
    }

    private void endReconciliation(Link link) {
        reconciling.remove(link.peer);
        link.reconciliation = null;
        link.ask = null;
        link.meeting = 0;
        link.askAgainMillis = NEVER;
    }

    private void send(Link link, Message.Body body) {
        link.toldPlace = tree.place();
        link.toldIsParent = tree.isParent(link.peer);
        transport.send(link.peer, new Message(tree.place(), link.toldIsParent, body));
    }
}
