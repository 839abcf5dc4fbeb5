import io.omerta.sim.history.Call;
import io.omerta.sim.network.Disks;
import io.omerta.sim.network.client.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A key-value store on Raft, with pipelined appends and a write-ahead journal. Reads go through the log too, and only the leader takes
 * requests. Positions in the log are lengths of its prefixes.
 */
final class RaftLog extends Server {
    enum Bug {
        NONE,
        COMMITS_BEFORE_CHECK,
        TRUNCATES_ON_LATE_APPEND,
        REPLAYS_REPLACED_ENTRIES
    }

    enum Role {
        RECOVERING,
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    record Entry(int term, Request request) {}

    sealed interface Message {
        int term();
    }

    record Canvass(int term, int length, int lastTerm) implements Message {}

    record Vote(int term) implements Message {}

    record Append(int term, int prefix, int prefixTerm, List<Entry> entries, int commit) implements Message {}

    record Appended(int term, int length) implements Message {}

    record Rejected(int term, int retryFrom) implements Message {}

    /** In the journal: the term and the vote. */
    private record Ballot(int term, int votedFor) {}

    /** In the journal: an entry, which replaces all from its index on. */
    private record Put(int index, Entry entry) {}

    private static final String JOURNAL = "journal";
    private static final int NOBODY = -1;

    private final Bug bug;
    private final List<Entry> log = new ArrayList<>();
    private final Map<Object, Object> store = new HashMap<>();
    private final int[] sent = new int[Cluster.SIZE];
    private final int[] matched = new int[Cluster.SIZE];
    private Role role = Role.RECOVERING;
    private int term;
    private int votedFor = NOBODY;
    private int applied;

    RaftLog(Cluster cluster, int self, Bug bug) {
        super(cluster, self);
        this.bug = bug;
    }

    @Override
    void start() {
        List<Object> records = disks.records(self, JOURNAL);
        int torn = records.indexOf(Disks.TORN);
        if (torn >= 0) {
            disks.truncate(self, JOURNAL, torn);
        }
        for (Object record : torn < 0 ? records : records.subList(0, torn)) {
            if (record instanceof Ballot ballot) {
                term = ballot.term();
                votedFor = ballot.votedFor();
            } else if (record instanceof Put(int index, Entry entry)
                    && (bug != Bug.REPLAYS_REPLACED_ENTRIES || index == log.size())) {
                cut(index);
                log.add(entry);
            }
        }
        whenDurable(() -> {
            become(Role.FOLLOWER);
            awaitLeader();
        });
    }

    @Override
    void onRequest(Request request) {
        if (role != Role.LEADER) {
            cluster.turnAway(self, request);
            return;
        }
        put(log.size(), new Entry(term, request));
        sendDurably(self, new Appended(term, log.size()));
        onTick();
    }

    @Override
    void onTick() {
        if (role == Role.LEADER) {
            replicate((self + 1) % Cluster.SIZE);
            replicate((self + 2) % Cluster.SIZE);
        }
    }

    @Override
    void onTimeout() {
        vote(term + 1, self);
        become(Role.CANDIDATE);
        awaitLeader();
        Canvass canvass = new Canvass(term, log.size(), termAt(log.size()));
        whenDurable(() -> {
            send((self + 1) % Cluster.SIZE, canvass);
            send((self + 2) % Cluster.SIZE, canvass);
        });
    }

    @Override
    void onMessage(int from, Object body) {
        Message message = (Message) body;
        if (role == Role.RECOVERING) {
            return;
        }
        if (message.term() > term) {
            vote(message.term(), NOBODY);
            if (role == Role.LEADER) {
                awaitLeader();
            }
            become(Role.FOLLOWER);
        }
        if (message.term() < term) {
            if (message instanceof Append) {
                sendDurably(from, new Rejected(term, log.size()));
            }
            return;
        }
        switch (message) {
            case Canvass canvass -> onCanvass(from, canvass);
            case Vote _ when role == Role.CANDIDATE -> lead();
            case Append append -> onAppend(from, append);
            case Appended(_, int length) when role == Role.LEADER -> onAppended(from, length);
            case Rejected(_, int retryFrom) when role == Role.LEADER -> {
                sent[from] = Math.min(retryFrom, log.size());
                replicate(from);
            }
            default -> {}
        }
    }

    private void onCanvass(int from, Canvass canvass) {
        int lastTerm = termAt(log.size());
        boolean upToDate =
                canvass.lastTerm() != lastTerm ? canvass.lastTerm() > lastTerm : canvass.length() >= log.size();
        if (upToDate && (votedFor == NOBODY || votedFor == from)) {
            vote(term, from);
            awaitLeader();
            sendDurably(from, new Vote(term));
        }
    }

    /** Of three servers, one vote beside its own is a majority. */
    private void lead() {
        become(Role.LEADER);
        cluster.timeout.stop(self);
        Arrays.fill(sent, log.size());
        Arrays.fill(matched, 0);
        onTick();
    }

    private void replicate(int to) {
        int prefix = sent[to];
        sent[to] = log.size();
        send(to, new Append(term, prefix, termAt(prefix), List.copyOf(log.subList(prefix, log.size())), applied));
    }

    private void onAppend(int from, Append append) {
        become(Role.FOLLOWER);
        awaitLeader();
        if (append.prefix() > log.size() || termAt(append.prefix()) != append.prefixTerm()) {
            if (bug == Bug.COMMITS_BEFORE_CHECK) {
                apply(Math.min(append.commit(), log.size()));
            }
            sendDurably(from, new Rejected(term, Math.min(append.prefix() - 1, log.size())));
            return;
        }
        if (bug == Bug.TRUNCATES_ON_LATE_APPEND) {
            cut(append.prefix());
        }
        int length = append.prefix();
        for (Entry entry : append.entries()) {
            if (length == log.size() || log.get(length).term() != entry.term()) {
                put(length, entry);
            }
            length++;
        }
        apply(Math.min(append.commit(), length));
        sendDurably(from, new Appended(term, length));
    }

    private void onAppended(int from, int length) {
        matched[from] = Math.max(matched[from], length);
        int[] sorted = matched.clone();
        Arrays.sort(sorted);
        int held = sorted[Cluster.SIZE - Cluster.MAJORITY];
        if (termAt(held) == term) {
            apply(held);
        }
    }

    private void apply(int commit) {
        for (; applied < commit; applied++) {
            Entry entry = log.get(applied);
            Call call = entry.request().call();
            if (call.is(Call.WRITE)) {
                store.put(call.key(), call.value());
            }
            if (role == Role.LEADER && entry.term() == term) {
                cluster.answer(self, entry.request(), call.is(Call.READ) ? store.get(call.key()) : null);
            }
        }
    }

    private int termAt(int length) {
        return length == 0 ? 0 : log.get(length - 1).term();
    }

    private void put(int index, Entry entry) {
        cut(index);
        log.add(entry);
        disks.append(self, JOURNAL, new Put(index, entry), 48);
    }

    private void cut(int length) {
        log.subList(length, log.size()).clear();
    }

    private void vote(int newTerm, int candidate) {
        term = newTerm;
        votedFor = candidate;
        disks.append(self, JOURNAL, new Ballot(term, votedFor), 8);
    }

    /** Each server has another timeout, so that votes do not split for ever. */
    private void awaitLeader() {
        cluster.timeout.start(self, (300 + 80 * self) * Cluster.MILLISECOND);
    }

    private void become(Role next) {
        if (role != next) {
            role = next;
            cluster.network.reportState(self, next.name(), () -> "term " + term);
        }
    }
}
