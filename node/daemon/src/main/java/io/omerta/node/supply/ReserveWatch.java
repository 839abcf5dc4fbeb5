package io.omerta.node.supply;

import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.steward.GrantBook;
import io.omerta.protocol.steward.Reserve;
import io.omerta.protocol.steward.ReserveFinding;
import io.omerta.protocol.steward.Reserves;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Audits all holders of a reserve in the background. One thread calls {@link #step}, which may wait for a holder; any may read. */
public final class ReserveWatch {

    /** How other nodes are reached. */
    public interface Holders {
        boolean isConnected(PeerId holder);

        /** Whether it is connected and says that it has a reserve. */
        boolean isSteward(PeerId holder);

        SupplyAudit.Pages chainOf(PeerId holder);
    }

    /**
     * The audit of another node.
     *
     * @param readSeconds when its chain was last read to the end; 0 if never
     * @param missingMicros by which its balance in this node's ledger is below its reserve
     * @param unreadLocks its locks in that ledger that are newer than its chain as read here
     */
    public record Holder(
            Reserve reserve,
            long readSeconds,
            List<String> doubts,
            long missingMicros,
            List<MoneyLock> unreadLocks,
            boolean isPartial,
            boolean hasLeft) {}

    private record Round(Map<PeerId, Holder> holders, long day, long list) {}

    private final LivePeer peer;
    private final Holders others;
    private final Path folder;
    private final Map<PeerId, StoredAudit> audits = new TreeMap<>();
    private volatile List<ReserveFinding> findings = List.of();
    private volatile Round round = new Round(Map.of(), -1, -1);

    public ReserveWatch(LivePeer peer, Holders others, Path folder) {
        this.peer = peer;
        this.others = others;
        this.folder = folder;
    }

    public void step() throws IOException {
        if (!peer.isMetered()) {
            return;
        }
        long now = peer.nowMillis() / 1_000;
        Membership list = look(Peer::members);
        PeerId self = look(own -> own.chain().owner());
        long trigger = look(own -> V2Reserve.of(own).isSteward()) ? list.number() : 0;
        Map<PeerId, Holder> holders = new TreeMap<>();
        List<PeerId> wanted = look(this::reserves).holders();
        for (PeerId holder : wanted) {
            Path file = folder.resolve(holder.toHex());
            if (!holder.equals(self) && (list.grantMicros() > 0 || others.isSteward(holder) || Files.exists(file))) {
                holders.put(holder, audit(holder, file, now, trigger));
            }
        }
        audits.keySet().retainAll(wanted);
        Reserves reserves = look(own -> reserves(own, holders));
        findings = ReserveFinding.of(reserves, now);
        // The chains may name further holders, and nothing is paid before those were asked.
        boolean isComplete = reserves.holders().equals(wanted);
        round = new Round(Collections.unmodifiableMap(holders), isComplete ? SupplyPolicy.day(now) : -1, list.number());
    }

    private Holder audit(PeerId holder, Path file, long nowSeconds, long trigger) throws IOException {
        SupplyAudit.Known known = look(own -> SupplyAudit.Known.of(own, holder));
        if (!audits.containsKey(holder)) {
            audits.put(holder, new StoredAudit(file, known));
        }
        StoredAudit stored = Objects.requireNonNull(audits.get(holder));
        look(own -> own.chainOf(holder)).ifPresent(copy -> stored.readCopy(known, copy));
        boolean isConnected = others.isConnected(holder);
        if (stored.isDue(nowSeconds, isConnected, trigger)) {
            stored.fetch(known, others.chainOf(holder), nowSeconds, isConnected, trigger);
        }
        List<MoneyLock> unread = look(own -> {
            Books books = ProtocolV2.money(own).orElseThrow().books();
            return books.lastLock(holder).stream()
                    .flatMap(books::line)
                    .takeWhile(lock -> !stored.audit.hasLock(lock.id()))
                    .toList();
        });
        return new Holder(
                stored.reserve(),
                stored.readSeconds,
                stored.doubts,
                stored.audit.missingMicros(known.balanceMicros()),
                unread,
                stored.isPartial(
                        nowSeconds,
                        unread.isEmpty()
                                ? known.lastLock()
                                : Optional.ofNullable(
                                        unread.get(unread.size() - 1).before())),
                stored.hasLeft(nowSeconds));
    }

    public List<ReserveFinding> findings() {
        return findings;
    }

    public Map<PeerId, Holder> holders() {
        return round.holders();
    }

    /** Whether all holders were asked today and under this list. Otherwise one of them may have paid what seems due. */
    boolean isCurrent(long nowSeconds, Membership list) {
        Round last = round;
        return last.day() == SupplyPolicy.day(nowSeconds) && last.list() == list.number();
    }

    /** The audited reserves and this node's own; for the peer's thread. */
    public Reserves reserves(Peer own) {
        return reserves(own, holders());
    }

    private static Reserves reserves(Peer own, Map<PeerId, Holder> holders) {
        Map<PeerId, Reserve> known = new TreeMap<>();
        Set<PeerId> partial = new TreeSet<>();
        holders.forEach((id, holder) -> {
            known.put(id, holder.reserve());
            if (holder.isPartial()) {
                partial.add(id);
            }
        });
        known.put(own.chain().owner(), V2Reserve.of(own).snapshot());
        Membership list = own.members();
        return new Reserves(
                list.grantMicros(),
                list.stewards(),
                list::isListed,
                own.money().orElseThrow().terms().grantsMicros(),
                known,
                partial);
    }

    /** Empty if the member list names no grant; for the peer's thread. */
    public Optional<GrantBook> grants(Peer own) {
        if (own.members().grantMicros() == 0) {
            return Optional.empty();
        }
        Map<PeerId, Holder> holders = holders();

        return Optional.of(new GrantBook(
                reserves(own, holders),
                own.chain().owner(),
                holders.values().stream()
                        .filter(holder -> holder.reserve().fundedMicros() > 0)
                        .flatMap(holder -> holder.unreadLocks().stream())
                        .toList(),
                id -> Optional.ofNullable(holders.get(id))
                        .filter(holder -> !holder.hasLeft())
                        .isPresent()));
    }

    private <T> T look(Function<Peer, T> question) {
        return peer.look(question).join();
    }
}
