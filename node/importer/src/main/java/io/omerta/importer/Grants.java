package io.omerta.importer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What all reserves of a network hold, and what they have paid and still owe to each member, as far as one node knows. */
final class Grants {
    private static final int HOLDERS_MAX = 32;

    /**
     * @param unreadGifts in the ledger, and newer than the holder's chain as it was read; all count as portions
     * @param isPartial whether that chain may hold further payouts
     */
    private record Holder(Reserve reserve, List<Lock> unreadGifts, boolean isPartial) {}

    private final OldLedger ledger;
    private final Membership list;
    private final Map<PeerId, Holder> holders = new LinkedHashMap<>();
    private final Map<PeerId, List<Reserve.Payout>> portions = new TreeMap<>();
    private final List<PeerId> unreadHolders;

    /** Only the chains of stewards, rich founders and the receivers of their transfers count: any other could claim to have paid. */
    Grants(OldLedger ledger, Membership list, Reserve own, Map<PeerId, Importer.Audit> audits) {
        this.ledger = ledger;
        this.list = list;
        holders.put(ledger.self().peerId(), new Holder(own, List.of(), false));
        List<PeerId> stewards = new ArrayList<>(list.stewards());
        Collections.reverse(stewards);
        List<PeerId> named = new ArrayList<>(Stream.concat(stewards.stream(), richFounders())
                .distinct()
                .limit(HOLDERS_MAX)
                .toList());
        for (int i = 0; i < named.size(); i++) {
            PeerId name = named.get(i);
            Importer.Audit audit = audits.get(name);
            Holder holder =
                    audit == null ? holders.get(name) : holders.computeIfAbsent(name, other -> read(other, audit));
            if (holder != null) {
                holder.reserve().payouts(Reserve.Purpose.TRANSFER).forEach(transfer -> {
                    if (named.size() < HOLDERS_MAX && !named.contains(transfer.member())) {
                        named.add(transfer.member());
                    }
                });
            }
        }
        holders.values().forEach(this::addPortions);
        this.unreadHolders = list.grantMicros() == 0 ? List.of() : unread();
    }

    private Stream<PeerId> richFounders() {
        return ledger.terms().accountsMicros().entrySet().stream()
                .filter(founder -> founder.getValue() > list.grantMicros())
                .sorted(Map.Entry.<PeerId, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey);
    }

    /** A block that cannot be read makes the audit partial, so that no grant is paid twice. */
    private Holder read(PeerId name, Importer.Audit audit) {
        List<Block> blocks = new ArrayList<>();
        for (byte[] stored : audit.blocks()) {
            if (Block.CODEC.parse(stored) instanceof Parsed.Read<Block> read) {
                blocks.add(read.record());
            }
        }
        Reserve reserve = new Reserve(ledger.reader(), blocks);
        List<Lock> unread = new ArrayList<>();
        HeardLock last = ledger.books().lastLock(name).orElse(null);
        for (HeardLock each = last; each != null && !reserve.hasLock(each.lock.id()); each = each.before) {
            unread.add(each.lock);
        }
        Optional<Hash> beforeUnread = unread.isEmpty()
                ? Optional.ofNullable(last == null ? ledger.books().lookUp(name).pruned : last.lock.id())
                : Optional.of(unread.get(unread.size() - 1))
                        .filter(lock -> !lock.isFirst())
                        .map(Lock::before);
        boolean hasGap =
                reserve.micros() > 0 && !beforeUnread.map(reserve::hasLock).orElse(true);
        return new Holder(
                reserve,
                unread.stream().filter(Lock::isGift).toList(),
                !audit.wasReadToEnd()
                        || hasGap
                        || blocks.size() < audit.blocks().size());
    }

    private void addPortions(Holder holder) {
        Stream<Reserve.Payout> unread = holder.unreadGifts().stream()
                .filter(gift -> list.grantMicros() > 0 && holder.reserve().fundedMicros() > 0)
                .map(gift -> new Reserve.Payout(
                        gift.provider(), Reserve.Purpose.PORTION, gift.amountMicros(), gift.startSeconds()));
        Stream.concat(holder.reserve().payouts(Reserve.Purpose.PORTION), unread)
                .forEach(portion -> portions.computeIfAbsent(portion.member(), none -> new ArrayList<>())
                        .add(portion));
    }

    /** The richest founder may have paid grants if all stewards were appointed after it. */
    private List<PeerId> unread() {
        boolean isReplaced =
                list.stewards().stream().noneMatch(steward -> ledger.terms().foundingMicros(steward) > 0);
        Stream<PeerId> funded = holders.entrySet().stream()
                .filter(each -> each.getValue().reserve().micros() > 0)
                .map(Map.Entry::getKey);
        return Stream.of(list.stewards().stream(), richFounders().limit(isReplaced ? 1 : 0), funded)
                .flatMap(names -> names)
                .distinct()
                .filter(name -> holder(name).map(Holder::isPartial).orElse(true))
                .toList();
    }

    private Optional<Holder> holder(PeerId name) {
        return Optional.ofNullable(holders.get(name));
    }

    /** Those that may have paid grants, and whose chains are not read. */
    List<PeerId> unreadHolders() {
        return unreadHolders;
    }

    /** Who was listed when the journal ended. */
    List<PeerId> members() {
        return list.listed();
    }

    long reserveMicros(PeerId account) {
        return holder(account)
                .map(holder -> holder.reserve().micros()
                        - holder.unreadGifts().stream()
                                .mapToLong(Lock::amountMicros)
                                .reduce(0, Reserve::sum))
                .orElse(0L);
    }

    /** What a member has had of its grant. What a founder has put into its reserve was never its own. */
    long hadMicros(PeerId member) {
        long funded =
                holder(member).map(holder -> holder.reserve().fundedMicros()).orElse(0L);
        return receivedMicros(member) - Math.min(ledger.terms().foundingMicros(member), funded);
    }

    /** What the reserves owe a member. A grant that may have been paid in unread or lost blocks is left to the steward's owner. */
    long owedMicros(PeerId member) {
        boolean isUncertain = stated(member).isEmpty()
                && (!unreadHolders.isEmpty()
                        || holders.values().stream()
                                .anyMatch(holder -> holder.reserve().mayHavePaid(member)));
        return list.hasGrant(member) && !ledger.trust().isConvicted(member) && !isUncertain
                ? Math.max(0, list.grantMicros() - receivedMicros(member))
                : 0;
    }

    private long receivedMicros(PeerId member) {
        long recorded = Reserve.sum(ledger.terms().foundingMicros(member), portionsMicros(member, Long.MIN_VALUE));
        return Math.max(
                recorded,
                stated(member)
                        .map(total -> Reserve.sum(total.micros(), portionsMicros(member, total.seconds())))
                        .orElse(0L));
    }

    private long portionsMicros(PeerId member, long fromSeconds) {
        return portions.getOrDefault(member, List.of()).stream()
                .filter(portion -> portion.seconds() >= fromSeconds)
                .mapToLong(Reserve.Payout::micros)
                .reduce(0, Reserve::sum);
    }

    private Optional<Reserve.Stated> stated(PeerId member) {
        return holders.values().stream()
                .flatMap(holder -> holder.reserve().stated(member).stream())
                .max(Comparator.comparingLong(Reserve.Stated::seconds));
    }
}
