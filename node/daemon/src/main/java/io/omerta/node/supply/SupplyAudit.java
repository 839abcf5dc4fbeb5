package io.omerta.node.supply;

import io.omerta.protocol.chain.Anchor;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.SegmentVerdict;
import io.omerta.protocol.chain.SegmentVerifier;
import io.omerta.protocol.chain.VerifiedSegment;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.steward.Payout;
import io.omerta.protocol.steward.Stewardship;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares a steward's payments with its admissions. It verifies the steward's chain from the first block, and checks it against what
 * this node has received by gossip: a steward could otherwise show an auditor another chain, or leave locks out of it.
 */
public final class SupplyAudit {
    /** Bounds time and memory. A portion takes three blocks. */
    static final int BLOCKS_MAX = 500_000;

    private static final MoneyTerms USUAL = MoneyTerms.of(Map.of());
    private static final long CHARGE_MICROS = USUAL.stampMicros() + MoneyLock.CABAL * USUAL.feeMicros();

    /** Where the steward's chain comes from. */
    @FunctionalInterface
    public interface Pages {
        /** An encoded {@link ChainSegment}, or no bytes after the end of the chain. */
        byte[] from(long height) throws IOException;
    }

    /**
     * What the auditor knows without asking the steward.
     *
     * @param head the newest block that the steward has gossiped
     * @param lastLock the account's newest lock in the auditor's ledger
     */
    public record Known(PeerId steward, Optional<Checkpoint> head, Optional<Hash> lastLock, long balanceMicros) {
        public static Known of(Peer auditor, PeerId steward) {
            Books books = ProtocolV2.money(auditor).orElseThrow().books();
            return new Known(
                    steward,
                    auditor.chainOf(steward).map(Chain::checkpoint),
                    books.lastLock(steward).map(MoneyLock::id).or(() -> books.lastCounted(steward)),
                    SupplyState.balanceMicros(books, steward));
        }
    }

    private Known known;
    private final SegmentVerifier verifier = new SegmentVerifier(new Sha256Hasher(), new Ed25519Verifier(1));
    private final StatementReader reader = new StatementReader(new Sha256Hasher(), new Ed25519Verifier(1));
    private final Stewardship stewardship = new Stewardship(reader::id);
    private final Map<PeerId, Long> otherGiftsMicros = new LinkedHashMap<>();
    private Hash previousLock;
    private boolean hasHead;
    private final Set<Hash> locks = new HashSet<>();
    private @Nullable Block last;
    private int gaps;
    private long blocks;
    private long kept;

    SupplyAudit(Known known) {
        this.known = known;
        this.previousLock = reader.beginning(known.steward());
        this.hasHead = true;
    }

    /**
     * Fetches and reads the whole chain.
     *
     * @throws IOException with the reason if it cannot be fetched or is invalid
     */
    public static SupplyAudit of(Known known, Pages pages) throws IOException {
        SupplyAudit audit = new SupplyAudit(known);
        audit.update(known, pages, blocks -> {});
        return audit;
    }

    /** Takes the verified blocks that a later audit needs for {@link #add}. */
    @FunctionalInterface
    interface Store {
        void keep(List<Block> blocks) throws IOException;
    }

    /** Reads the blocks that are new since the last call. After a failure, those before it stay read. */
    void update(Known now, Pages pages, Store store) throws IOException {
        known = now;
        long from = nextHeight();
        long limit = blocks + BLOCKS_MAX;
        boolean isFound = now.head().filter(head -> head.height() >= from).isEmpty();
        for (byte[] page = nextPage(pages); page.length > 0; page = nextPage(pages)) {
            if (blocks >= limit || kept >= BLOCKS_MAX) {
                throw new IOException("its chain has more than " + BLOCKS_MAX + " blocks, the limit of an audit");
            }
            VerifiedSegment segment = verified(page, anchor(page));
            store.keep(segment.blocks().stream().filter(SupplyAudit::isNeeded).toList());
            segment.blocks().forEach(this::add);
            isFound |= now.head().filter(segment::contains).isPresent();
        }
        hasHead = isFound;
    }

    /** Every thousandth block marks how far the chain was read. */
    private static boolean isNeeded(Block block) {
        return Stewardship.reads(block.type()) || block.height() % 1_000 == 0;
    }

    long nextHeight() {
        return last == null ? 0 : last.height() + 1;
    }

    /** The part after a gap is served from one height further on. */
    private byte[] nextPage(Pages pages) throws IOException {
        byte[] page = pages.from(nextHeight());
        if (page.length > 0 || last == null) {
            return page;
        }
        byte[] further = pages.from(nextHeight() + 1);
        return gapAtStartOf(further, nextHeight()).isPresent() ? further : page;
    }

    private Anchor anchor(byte[] page) {
        if (last == null) {
            return new Anchor.Genesis(known.steward());
        }
        Sha256Hasher hasher = new Sha256Hasher();
        Optional<Checkpoint> gap = gapAtStartOf(page, last.height());
        return gap.isPresent()
                ? new Anchor.From(gap.get())
                : new Anchor.After(last.signedHeader(hasher).checkpoint(hasher), last.timeMillis());
    }

    boolean hasLock(Hash lock) {
        return locks.contains(lock);
    }

    /** By how much a balance is below the reserve. Deposits and fees may come out of a reserve that is the whole balance. */
    long missingMicros(long balanceMicros) {
        return Math.max(0, stewardship.reserveMicros() - stewardship.payouts().size() * CHARGE_MICROS - balanceMicros);
    }

    private Optional<Checkpoint> gapAtStartOf(byte[] page, long afterHeight) {
        if (!(ChainSegment.CODEC.parse(page) instanceof Parsed.Read<ChainSegment> read)) {
            return Optional.empty();
        }
        Sha256Hasher hasher = new Sha256Hasher();
        return Optional.of(read.record().blocks().get(0))
                .filter(block -> block.type().equals(ChainGap.TYPE)
                        && block.owner().equals(known.steward())
                        && block.height() > afterHeight)
                .map(block -> block.signedHeader(hasher).checkpoint(hasher));
    }

    private VerifiedSegment verified(byte[] page, Anchor anchor) throws IOException {

        if (!(ChainSegment.CODEC.parse(page) instanceof Parsed.Read<ChainSegment> read)) {
            throw new IOException("it does not send its chain; its program may be too old to hold a reserve");
        }
        SegmentVerdict verdict = verifier.verify(read.record(), anchor);
        if (verdict instanceof SegmentVerdict.Valid valid) {
            return valid.segment();
        }
        throw new IOException("it sends an invalid chain: " + ((SegmentVerdict.Invalid) verdict).message());
    }

    /** Reads a block that is verified. */
    void add(Block block) {
        last = block;
        kept += isNeeded(block) ? 1 : 0;
        blocks++;
        stewardship.add(block);
        if (block.type().equals(Stewardship.LOCK_BLOCK) && block.body().get("lock") instanceof Struct lock) {
            gaps += Objects.equals(previousLock, lock.get("before")) ? 0 : 1;
            previousLock = reader.id(lock);
            locks.add(previousLock);
            long gift = Stewardship.giftMicros(lock);
            if (gift > 0
                    && stewardship.payout(previousLock).isEmpty()
                    && lock.get("provider") instanceof PeerId receiver) {
                otherGiftsMicros.merge(receiver, gift, Stewardship::sum);
            }
        }
    }

    public Stewardship stewardship() {
        return stewardship;
    }

    public long blocks() {
        return blocks;
    }

    /** Gifts that the steward has offered from outside its reserve, by receiver. */
    public Map<PeerId, Long> otherGiftsMicros() {
        return Collections.unmodifiableMap(otherGiftsMicros);
    }

    /** Portions that break the rules. The steward has signed each of them. */
    public List<Payout> violations() {
        return stewardship.payouts().stream()
                .filter(payout -> payout.isPortion() && payout.kind() != Payout.Kind.PORTION)
                .toList();
    }

    /** Why the chain may not tell the whole story. */
    public List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        if (stewardship.hasGap()) {
            doubts.add("the chain has a gap from a restore: the payments and admissions in it cannot be checked");
        } else if (!hasHead) {
            doubts.add("the chain lacks a block that the steward has gossiped: it shows different histories");
        }
        if (!stewardship.hasGap()
                && (gaps > 0 || !known.lastLock().map(locks::contains).orElse(true))) {
            doubts.add(
                    "the chain omits locks of the steward's account: it hides payments, or lost them in a restore, or this copy is not current");
        }
        if (missingMicros(known.balanceMicros()) > 0) {
            doubts.add(
                    "the steward's balance is below its reserve: it has spent the difference, or this node's ledger is not current");
        }
        return doubts;
    }
}
