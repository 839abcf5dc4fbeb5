package io.omerta.node.rent.offer;

import io.omerta.node.machine.QemuMachines;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rental.PriceLimit;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * What a provider says that it rents out now.
 *
 * @param free machines that are not taken
 * @param networks whether its machines can have a place in a private network
 * @param cloudImages whether it runs them
 * @param confined whether the machine's program is kept from everything else on the provider's computer
 * @param renews whether a VM can go on beyond {@code hours}, in further sessions
 * @param microsPerHour the price of the largest VM
 * @param secondsLeft until the provider's hours end for the day
 * @param factorPermille by which the provider says that its balance scales its price; 0 for a fixed price
 * @param lockSeconds what the smallest lock that the provider accepts must pay for
 * @param isAdmitted by this node's member list
 */
public record Offer(
        PeerId provider,
        long free,
        long cpus,
        long memoryBytes,
        long scratchBytes,
        long hours,
        long microsPerHour,
        boolean networks,
        boolean cloudImages,
        boolean confined,
        QemuMachines.Speed speed,
        double roundTripMillis,
        boolean renews,
        HourlyPrice price,
        Architecture architecture,
        long secondsLeft,
        long factorPermille,
        long lockSeconds,
        boolean isAdmitted) {
    /** A lock must cover so much, which is the most that is paid ahead. */
    public static final long SECONDS_MIN = 60;

    /** What a provider wants whose offer names no smallest lock. */
    private static final long LOCK_SECONDS_MAX = 600;

    /** More than any VM may take to boot. */
    public static final long BOOT_MILLIS = 600_000;

    /** What all answers about a renewal are about, refusals too. */
    public static final String RENEWAL = "renewal";

    private static final long SESSION_HOURS_MAX = 24;

    public static Offer of(PeerId provider, Note answer, double roundTripMillis, boolean isAdmitted) {
        HourlyPrice bySize =
                new HourlyPrice(answer.number("base_micros"), answer.number("cpu_micros"), answer.number("gib_micros"));
        return new Offer(
                provider,
                answer.number("free"),
                answer.number("cpus"),
                answer.number("memory"),
                answer.number("scratch"),
                answer.number("hours"),
                answer.number("micros_per_hour"),
                answer.truth("networks"),
                answer.truth("cloud"),
                answer.truth("confined"),
                new QemuMachines.Speed(
                        answer.text("accelerator").matches("[a-z]{1,8}") ? answer.text("accelerator") : "",
                        answer.number("boot_millis")),
                roundTripMillis,
                answer.truth("renews"),
                bySize.isFlat() || answer.truth("lease") ? HourlyPrice.flat(answer.number("micros_per_hour")) : bySize,
                ImageNotes.architecture(answer),
                answer.number("seconds_left", Long.MAX_VALUE),
                answer.number("factor_permille"),
                Math.max(SECONDS_MIN, Math.min(answer.number("lock_seconds", LOCK_SECONDS_MAX), LOCK_SECONDS_MAX)),
                isAdmitted);
    }

    /** The longest session with a provider that offers so many hours. */
    public static long sessionSeconds(long hours) {
        return Math.min(hours, SESSION_HOURS_MAX) * 3_600;
    }

    /** Whether the provider says that its VMs are not emulated. */
    public boolean isAccelerated() {
        return speed.accelerator().matches("kvm|hvf");
    }

    /** The longest time that can be had now, with renewals. */
    public long secondsMax() {
        return Math.max(0, renews ? secondsLeft : Math.min(secondsLeft, Math.min(hours, Integer.MAX_VALUE) * 3_600));
    }

    /** What an hour of a VM costs. */
    public long microsFor(Wish wish) {
        return price.microsFor(wish.size());
    }

    /** What must be locked for a VM of a wish's size and some time. */
    public long lockMicros(Wish wish, long seconds) {
        return Credits.price(microsFor(wish), Math.max(seconds, lockSeconds));
    }

    /** How much of a wish the first lock covers. */
    public long firstSeconds(Wish wish) {
        return renews ? Math.min(wish.seconds(), sessionSeconds(hours)) : wish.seconds();
    }

    /** Whether it is free, or a lock could be made for it. */
    public boolean isPossible() {
        return microsPerHour >= 0 && microsPerHour <= MoneyTerms.RATE_MAX && price.isValid() && hours > 0;
    }

    /**
     * A wish with a limit to its price, unless it has one: any member can ask for all that a consumer has, and would be paid when
     * it is named, or when the others are taken.
     */
    public static Wish bound(Wish wish, List<Offer> offers, BalancePrice own) {
        if (wish.microsPerHourMax() != Long.MAX_VALUE) {
            return wish;
        }
        LongSummaryStatistics prices = offers.stream()
                .filter(offer -> offer.wouldSuit(wish.from(offer.provider)))
                .mapToLong(offer -> offer.microsFor(wish))
                .summaryStatistics();
        return wish.atMost(PriceLimit.micros(PriceLimit.cheapestMicros(prices.getMin(), prices.getCount()), own));
    }

    /** The most that an hour would cost for a wish; its limit if no offer suits. */
    public static long dearest(Wish wish, List<Offer> offers, BalancePrice own) {
        Wish bounded = bound(wish, offers, own);
        return offers.stream()
                .filter(offer -> offer.wouldSuit(bounded))
                .mapToLong(offer -> offer.microsFor(wish))
                .max()
                .orElse(bounded.microsPerHourMax());
    }

    /** Whether a machine as somebody wants it can be had there, now. */
    public boolean suits(Wish wish) {
        return free > 0 && wouldSuit(wish);
    }

    /** Whether it can be had when one is free. */
    public boolean wouldSuit(Wish wish) {
        return lacks(wish).isEmpty();
    }

    /** What keeps a provider from serving a wish when it has a free machine, or an empty text. */
    public String lacks(Wish wish) {
        if (!wish.from().isEmpty() && !wish.from().contains(provider)) {
            return "is another provider's";
        }
        // A provider reads all that its VM gets, and anybody who has seen an invite can make an offer.
        if (wish.from().isEmpty() && !isAdmitted) {
            return "needs its provider to be admitted, or named with --from";
        }
        String needed = wish.start().architecture();
        if (!needed.isEmpty() && !needed.equals(architecture.word())) {
            return "runs " + architecture.word() + " where " + needed + " is needed";
        }
        if (wish.start().accelerated() && !isAccelerated()) {
            return speed.accelerator().isEmpty() ? "has not proved an accelerator yet" : "emulates its VMs";
        }
        if (secondsLeft < wish.seconds()) {
            return "closes in " + secondsLeft / 60 + " min, before the end of --time";
        }
        if (microsFor(wish) > wish.microsPerHourMax()) {
            return "costs " + Amount.text(microsFor(wish)) + " credits an hour";
        }
        if (cpus < wish.size().cpus()) {
            return "has " + cpus + " processors";
        }
        if (memoryBytes < wish.size().memoryBytes()) {
            return "has " + (memoryBytes >> 20) + " MiB of memory";
        }
        if (wish.start().cloud() && !cloudImages) {
            return "does not support cloud images";
        }
        if (scratchBytes < wish.size().scratchBytes()) {
            return (scratchBytes == 0 ? "has no disk" : "has " + (scratchBytes >> 20) + " MiB of disk") + " where "
                    + (wish.size().scratchBytes() >> 20) + " MiB are needed";
        }
        // A consumer that is away renews nothing, so it needs the longest sessions that there are.
        boolean goesOn = renews && (!wish.mayLeave() || hours >= SESSION_HOURS_MAX);
        if (!goesOn && hours <= (wish.seconds() - 1) / 3_600) {
            return "lasts " + hours + " h at most" + (renews ? " while this node is away" : " and does not renew");
        }
        return networks || wish.network().isEmpty() ? "" : "does not support private networks";
    }

    /** Why nobody can serve a wish now, in one line. */
    public static RentException noneSuits(List<Offer> offers, Wish wish, BalancePrice own) {
        if (offers.isEmpty()) {
            return new RentException("no reachable peer offers VMs; \"omerta node peers\" lists the peers");
        }
        Wish bounded = bound(wish, offers, own);
        String limit = Amount.text(bounded.microsPerHourMax());
        if (offers.stream().anyMatch(offer -> offer.wouldSuit(wish))
                && offers.stream().noneMatch(offer -> offer.wouldSuit(bounded))) {
            return new RentException("every matching VM costs more than the default limit of " + limit
                    + " credits an hour; see \"omerta machine offers\", and allow the price with --price-max");
        }
        if (offers.stream().anyMatch(offer -> offer.suits(wish))) {
            return new RentException("all VMs of up to " + limit
                    + " credits an hour are taken; try again later, or allow dearer ones with --price-max");
        }
        List<String> lacking = offers.stream()
                .map(offer -> offer.lacks(wish))
                .filter(lack -> !lack.isEmpty())
                .distinct()
                .toList();
        return new RentException(
                offers.stream().anyMatch(offer -> offer.wouldSuit(wish))
                        ? "all matching VMs are taken; try again later, or queue for one with --wait"
                        : "none of " + offers.size() + " offers matches: one " + String.join(", one ", lacking)
                                + "; \"omerta machine offers\" shows all");
    }
}
