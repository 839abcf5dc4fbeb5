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
import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.steward.Payout;
import io.omerta.protocol.steward.Stewardship;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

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
            Books books = auditor.money().orElseThrow().books();
            return new Known(
                    steward,
                    auditor.chainOf(steward).map(Chain::checkpoint),
                    books.lastLock(steward).map(MoneyLock::id).or(() -> books.lastCounted(steward)),
                    SupplyState.balanceMicros(books, steward));
        }
    }

    private final Known known;
    private final SegmentVerifier verifier = new SegmentVerifier(new Sha256Hasher(), new Ed25519Verifier(1));
    private final StatementReader reader = new StatementReader(new Sha256Hasher(), new Ed25519Verifier(1));
    private final Stewardship stewardship = new Stewardship(reader::id);
    private final Map<PeerId, Long> otherGiftsMicros = new LinkedHashMap<>();
    private Hash previousLock;
    private boolean hasHead;
    private boolean hasLastLock;
    private int gaps;
    private long blocks;

    private SupplyAudit(Known known) {
        this.known = known;
        this.previousLock = reader.beginning(known.steward());
        this.hasHead = known.head().isEmpty();
        this.hasLastLock = known.lastLock().isEmpty();
    }

    /**
     * Fetches and reads the whole chain.
     *
     * @throws IOException with the reason if it cannot be fetched or is invalid
     */
    public static SupplyAudit of(Known known, Pages pages) throws IOException {
        SupplyAudit audit = new SupplyAudit(known);
        long next = audit.read(pages, pages.from(0), new Anchor.Genesis(known.steward()));
        while (next > 0) {
            byte[] page = pages.from(next + 1);
            Optional<Checkpoint> gap = audit.gapAtStartOf(page, next);
            next = gap.isEmpty() ? 0 : audit.read(pages, page, new Anchor.From(gap.get()));
        }
        return audit;
    }

    /** Reads up to the end of the chain or to a gap; returns the height after the last block, or 0 without one. */
    private long read(Pages pages, byte[] first, Anchor start) throws IOException {
        long next = 0;
        Anchor anchor = start;
        for (byte[] page = first; page.length > 0; page = pages.from(next)) {
            VerifiedSegment segment = verified(page, anchor);
            segment.blocks().forEach(this::add);
            hasHead |= known.head().filter(segment::contains).isPresent();
            anchor = new Anchor.After(segment.checkpoint(), segment.head().timeMillis());
            next = segment.head().height() + 1;
        }
        return next;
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
        if (blocks >= BLOCKS_MAX) {
            throw new IOException("its chain has more than " + BLOCKS_MAX + " blocks, the limit of an audit");
        }
        if (!(ChainSegment.CODEC.parse(page) instanceof Parsed.Read<ChainSegment> read)) {
            throw new IOException("it does not send its chain; its program may be too old to hold a reserve");
        }
        SegmentVerdict verdict = verifier.verify(read.record(), anchor);
        if (verdict instanceof SegmentVerdict.Valid valid) {
            return valid.segment();
        }
        throw new IOException("it sends an invalid chain: " + ((SegmentVerdict.Invalid) verdict).message());
    }

    private void add(Block block) {
        blocks++;
        stewardship.add(block);
        if (block.type().equals(Stewardship.LOCK_BLOCK) && block.body().get("lock") instanceof Struct lock) {
            gaps += Objects.equals(previousLock, lock.get("before")) ? 0 : 1;
            previousLock = reader.id(lock);
            hasLastLock |= known.lastLock().equals(Optional.of(previousLock));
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
        if (!stewardship.hasGap() && (gaps > 0 || !hasLastLock)) {
            doubts.add(
                    "the chain omits locks of the steward's account: it hides payments, or lost them in a restore, or this copy is not current");
        }
        // Deposits and fees may come out of a reserve that is the whole balance.
        if (known.balanceMicros()
                < stewardship.reserveMicros() - stewardship.payouts().size() * CHARGE_MICROS) {
            doubts.add(
                    "the steward's balance is below its reserve: it has spent the difference, or this node's ledger is not current");
        }
        return doubts;
    }
}
