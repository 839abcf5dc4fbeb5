package io.omerta.node.rent.offer;

import io.omerta.node.availability.Availability;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * What a provider rents out, and to whom.
 *
 * @param count VMs at once
 * @param size of the largest
 * @param hours longest session
 * @param parts of images that may run, by hash; none named means all
 * @param renews whether a running VM may go on in another session
 * @param scale what the price was scaled by; empty for a fixed price
 */
public record OfferTerms(
        int count,
        MachineSize size,
        int hours,
        HourlyPrice price,
        Audience audience,
        List<Hash> parts,
        boolean renews,
        Availability availability,
        Optional<BalancePrice> scale,
        Sharing sharing) {
    /** Why a peer that is not admitted gets no offer. */
    public static final String ONLY_MEMBERS = "it lends only to admitted members";

    public OfferTerms {
        parts = List.copyOf(parts);
    }

    /** At a fixed price. */
    public OfferTerms(
            int count,
            MachineSize size,
            int hours,
            HourlyPrice price,
            Audience audience,
            List<Hash> parts,
            boolean renews,
            Availability availability) {
        this(count, size, hours, price, audience, parts, renews, availability, Optional.empty(), Sharing.DEFAULT);
    }

    /** One price for all sizes, at any time. No consumers means all members. */
    public OfferTerms(
            int count,
            MachineSize size,
            int hours,
            long microsPerHour,
            List<PeerId> consumers,
            List<Hash> parts,
            boolean renews,
            List<String> freeFor) {
        this(
                count,
                size,
                hours,
                HourlyPrice.flat(microsPerHour),
                new Audience(
                        Optional.of(consumers.stream().map(PeerId::toHex).toList())
                                .filter(keys -> !keys.isEmpty()),
                        freeFor,
                        true),
                parts,
                renews,
                Availability.ALWAYS);
    }

    /** The same without free leases. */
    public OfferTerms(
            int count,
            MachineSize size,
            int hours,
            long microsPerHour,
            List<PeerId> consumers,
            List<Hash> parts,
            boolean renews) {
        this(count, size, hours, microsPerHour, consumers, parts, renews, List.of());
    }

    /** The same with renewals. */
    public OfferTerms(
            int count, MachineSize size, int hours, long microsPerHour, List<PeerId> consumers, List<Hash> parts) {
        this(count, size, hours, microsPerHour, consumers, parts, true);
    }

    /** The price of the largest VM. */
    public long microsPerHour() {
        return price.microsFor(size);
    }

    /** The longest session that can start now. */
    public long seconds() {
        return Math.min(hours * 3_600L, availability.secondsLeft());
    }

    /** Why an order is too large, or its image not allowed; or an empty text. */
    public String refusal(Order order, MachineSize largest) {
        if (!order.size().fits(largest)) {
            String disk = size.scratchBytes() == 0
                    ? ", and no scratch disk"
                    : ", and a scratch disk of " + (size.scratchBytes() >> 20) + " MiB";
            return "its VMs have at most " + largest.cpus() + " processors and " + (size.memoryBytes() >> 20) + " MiB"
                    + (order.size().scratchBytes() == 0 ? "" : disk);
        }
        return parts.isEmpty() || order.image().parts().stream().allMatch(part -> parts.contains(part.hash()))
                ? ""
                : "it does not run this image";
    }

    /** The same without any VM or renewal. */
    public OfferTerms withdrawn() {
        return new OfferTerms(0, size, hours, price, audience, parts, false, availability, scale, sharing);
    }

    public OfferTerms during(Availability now) {
        return new OfferTerms(count, size, hours, price, audience, parts, renews, now, scale, sharing);
    }

    public OfferTerms shared(Sharing how) {
        return new OfferTerms(count, size, hours, price, audience, parts, renews, availability, scale, how);
    }

    /** Nothing for others. An owner who comes first keeps its own use. */
    public OfferTerms paused() {
        return sharing.rules().ownerFirst() ? during(new Availability("paused", 0)) : withdrawn();
    }

    public OfferTerms scaled(BalancePrice by) {
        return new OfferTerms(
                count, size, hours, price.scaled(by), audience, parts, renews, availability, Optional.of(by), sharing);
    }

    /** The price of a running VM's next session. */
    public long renewalMicros(MachineSize vm, long lastMicros) {
        return scale.isPresent()
                ? BalancePrice.renewalMicros(scale.get().rules(), lastMicros, price.microsFor(vm))
                : price.microsFor(vm);
    }

    /** What the node offers itself: any image, free, and whatever the hour, battery or load. */
    public OfferTerms forOwner() {
        return audience.owner()
                ? new OfferTerms(
                                count,
                                size,
                                hours,
                                HourlyPrice.flat(0),
                                Audience.ALL,
                                List.of(),
                                renews,
                                Availability.ALWAYS)
                        .shared(sharing)
                : withdrawn();
    }

    /** Why a consumer gets no offer, or an empty text. It does not tell what the owner is doing. */
    public String excludes(PeerId consumer) {
        if (count == 0 || !availability.isOpen()) {
            return "its owner has paused it";
        }
        if (!serves(consumer)) {
            return "it does not serve you";
        }
        return price.isFree() && !isFreeFor(consumer) ? ONLY_MEMBERS : "";
    }

    public boolean isFreeFor(PeerId consumer) {
        return price.isFree() ? audience.knows(consumer) : audience.isFreeFor(consumer);
    }

    public boolean serves(PeerId consumer) {
        return audience.includes(consumer);
    }
}
