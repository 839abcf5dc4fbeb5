package io.omerta.node.rent.provider;

import io.omerta.node.compute.Rentals;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.rental.Occupancy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Keeps an {@link Occupancy} in step with a provider's VMs, and carries out what it decides. Guarded by its {@link ProviderService}. */
final class Places {
    /** A consumer's node gives up a VM by itself when its notice is over, which it reckons in whole seconds. */
    private static final long LAST_MILLIS = 2_000;

    private final Promises promises;
    private final Capacity capacity;
    private final Asking asking;
    private final Map<String, HostedVm> known = new LinkedHashMap<>();
    private final Map<String, NoticeDelivery> deliveries = new HashMap<>();
    private Occupancy occupancy = new Occupancy("");
    private String owner = "";

    Places(Promises promises, Capacity capacity, Asking asking) {
        this.promises = promises;
        this.capacity = capacity;
        this.asking = asking;
    }

    /** To be called before there is a VM. */
    void belongTo(PeerId self) {
        owner = self.toHex();
        occupancy = new Occupancy(owner);
        known.clear();
    }

    /** Takes note of the VMs that have come and gone, and returns how many there may be. */
    private int update(OfferTerms offered, long nowMillis) {
        Map<String, HostedVm> hosted = new LinkedHashMap<>();
        promises.hosted().forEach(vm -> hosted.put(vm.session().toHex(), vm));
        for (String vm : new HashSet<>(known.keySet())) {
            if (!hosted.containsKey(vm)) {
                known.remove(vm);
                deliveries.remove(vm);
                occupancy.gone(vm);
            }
        }
        hosted.forEach((id, vm) -> {
            if (known.put(id, vm) == null) {
                occupancy.taken(id, vm.consumer().toHex());
            }
            if (vm.runs()) {
                occupancy.runs(id, nowMillis);
            }
        });
        long spare = Math.min(offered.count() - promises.taken(), capacity.places(promises.promised()));
        return (int) Math.max(0, hosted.size() + spare);
    }

    /** The places that are free and not held for others. */
    int free(PeerId consumer, OfferTerms offered, long nowMillis) {
        return occupancy.free(consumer.toHex(), update(offered, nowMillis));
    }

    /** Whether there are free places, but none for this consumer. */
    boolean areHeldAgainst(PeerId consumer, OfferTerms offered, long nowMillis) {
        int places = update(offered, nowMillis);
        return places > known.size() && occupancy.free(consumer.toHex(), places) == 0;
    }

    /** Answers a consumer that waits. */
    Note enqueue(PeerId consumer, Note question, OfferTerms offered, long nowMillis) {
        int places = update(offered, nowMillis);
        Occupancy.Rules rules = offered.sharing().rules();
        String member = consumer.toHex();
        boolean isOwnUse = rules.ownerFirst()
                && member.equals(owner)
                && (places > known.size()
                        || known.values().stream().anyMatch(vm -> !vm.consumer().equals(consumer)));
        boolean waitsForItself = !known.isEmpty()
                && places <= known.size()
                && known.values().stream().allMatch(vm -> vm.consumer().equals(consumer))
                && occupancy.waiting().stream().allMatch(member::equals);
        boolean takesTurns = rules.turnMillis() > 0 && !question.truth(QueuePlace.ONLY_FIRST) && !waitsForItself;
        if (!(isOwnUse || takesTurns) || !occupancy.waits(member, nowMillis, rules)) {
            return Note.refusal("it has no place in its queue for you");
        }
        long noticeMillis = isOwnUse ? rules.noticeMillis() : rules.turnNoticeMillis();
        return new QueuePlace(
                        occupancy.waiting().indexOf(member) + 1L,
                        isOwnUse,
                        rules.turnMillis() / 1_000,
                        noticeMillis / 1_000)
                .toNote();
    }

    List<PeerId> waiting() {
        return occupancy.waiting().stream().map(PeerId::ofHex).toList();
    }

    /** Returns the VMs that are chosen. {@link #look} tells their consumers. */
    List<HostedVm> reclaim(Predicate<HostedVm> chosen, Notice notice, OfferTerms offered, long nowMillis) {
        int unused = update(offered, nowMillis);
        List<HostedVm> vms = known.values().stream().filter(chosen).toList();
        vms.forEach(vm -> occupancy.reclaim(vm.session().toHex(), notice.reason(), notice.endMillis()));
        return vms;
    }

    Optional<Notice> notice(Hash machine) {
        return occupancy.notice(machine.toHex());
    }

    /** @param served whether a member would get a free place */
    void look(Rentals rentals, OfferTerms offered, Predicate<PeerId> served, long nowMillis) {
        int places = update(offered, nowMillis);
        waiting().stream().filter(served.negate()).forEach(member -> occupancy.leaves(member.toHex()));
        known.values().forEach(vm -> noteLastMoments(vm, nowMillis));
        deliveries.forEach((vm, delivery) -> {
            delivery.look(nowMillis);
            if (delivery.isInVain(nowMillis)) {
                occupancy.unheard(vm);
            }
        });
        for (Occupancy.Step step :
                occupancy.decide(nowMillis, places, offered.sharing().rules())) {
            if (step instanceof Occupancy.Step.Give give) {
                tell(give.vm(), Optional.of(give.notice()), nowMillis);
            } else if (step instanceof Occupancy.Step.Withdraw withdraw) {
                tell(withdraw.vm(), Optional.empty(), nowMillis);
            } else if (step instanceof Occupancy.Step.End end) {
                end(end, rentals, nowMillis);
            }
        }
    }

    private void noteLastMoments(HostedVm vm, long nowMillis) {
        Promise promise = promises.get(vm.session());
        long endMillis = notice(vm.session()).map(Notice::endMillis).orElse(Long.MAX_VALUE);
        if (promise != null && promise.notice == null && vm.runs() && nowMillis + LAST_MILLIS >= endMillis) {
            promise.departure = Departure.DELETED;
        }
    }

    private void tell(String id, Optional<Notice> notice, long nowMillis) {
        HostedVm vm = known.get(id);
        if (vm != null) {
            deliveries.put(id, new NoticeDelivery(asking, vm.session(), vm.consumer(), notice, nowMillis));
        }
    }

    private void end(Occupancy.Step.End end, Rentals rentals, long nowMillis) {
        HostedVm vm = known.get(end.vm());
        Promise promise = vm == null ? null : promises.get(vm.session());
        if (vm == null || promise == null) {
            return;
        }
        NoticeDelivery delivery = deliveries.get(end.vm());
        boolean isUnheard = delivery != null && delivery.isInVain(nowMillis);
        if (vm.runs()) {
            promise.departure = isUnheard ? Departure.UNHEARD : Departure.DELETED;
        } else if (delivery == null) {
            promise.departure = Departure.CANCELLED;
        }
        promise.notice = new Notice(end.reason(), nowMillis);
        promise.fail(end.reason().meaning());
        rentals.reclaim(vm.session());
        tell(end.vm(), Optional.of(promise.notice), nowMillis);
    }
}
