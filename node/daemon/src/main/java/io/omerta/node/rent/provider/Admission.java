package io.omerta.node.rent.provider;

import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;

/** What a provider can offer beside its reservations, and whether a request fits that. Guarded by its {@link ProviderService}. */
record Admission(QemuCheck check, Capacity capacity, ImageStore images, Promises promises) {
    Note offer(PeerId from, OfferTerms offered, long free, QemuMachines.Speed known) {
        if (!offered.excludes(from).isEmpty()) {
            return Note.refusal(offered.excludes(from));
        }
        boolean isAmd64 = check.architecture() == Architecture.AMD64;
        boolean isFree = offered.isFreeFor(from);

        MachineSize largest = capacity.without(images, promises.promised()).stock(offered.size(), promises.promised());
        return Note.about("offer")
                .with("accelerator", known.accelerator())
                .with("architecture", check.architecture().word())
                .with("boot_millis", known.bootMillis())
                .with("cloud", new Value.Bool(isAmd64))
                .with("free", free)
                .with("cpus", largest.cpus())
                .with("memory", largest.memoryBytes())
                .with("scratch", largest.scratchBytes())
                .with("hours", offered.hours())
                .with("lock_seconds", Offer.SECONDS_MIN)
                .with("seconds_left", offered.availability().secondsLeft())
                .with("micros_per_hour", isFree ? 0 : offered.price().microsFor(largest))
                .with("base_micros", offered.price().baseMicros())
                .with("cpu_micros", offered.price().cpuMicros())
                .with("gib_micros", offered.price().gibMicros())
                .with(
                        "factor_permille",
                        offered.scale()
                                .map(by -> Math.round(by.factor() * 1_000))
                                .orElse(0L))
                .with("lease", new Value.Bool(isFree))
                .with("networks", Value.Bool.TRUE)
                .with("renews", new Value.Bool(offered.renews()))
                .with("confined", new Value.Bool(check.weakness().isEmpty()));
    }

    /** Why an order is refused; or an empty text, after unused images have made room for it. */
    String refusal(PeerId from, Order order, Note question, OfferTerms offered) {
        if (order.image().architecture() != check.architecture()) {
            return "it runs " + check.architecture().word() + ", and the image is for "
                    + order.image().architecture().word();
        }
        String unfit = offered.refusal(order, capacity.limit(offered.size()));
        if (!unfit.isEmpty()) {
            return unfit;
        }
        if (question.number("seconds") > offered.hours() * 3_600L) {
            return "its sessions last at most " + offered.hours() + " h";
        }
        if (question.number("seconds") > offered.seconds()) {
            return "it closes in " + offered.seconds() / 60 + " min";
        }
        long price = question.number("micros_per_hour");
        long asked = offered.price().microsFor(order.size());
        if (price == 0 ? !offered.isFreeFor(from) : price < asked || asked == 0) {
            return "its price is " + Amount.text(asked) + " credits an hour";
        }
        if (promises.taken() >= offered.count()) {
            return "all of its VMs are taken";
        }
        return capacity.makeRoom(order, promises.promised(), images);
    }

    /** A renewal needs no further place, but the VM must fit what is offered now. */
    String refusesRenewal(Promise promise, OfferTerms offered) {
        PeerId consumer = promise.order.consumer();
        boolean isSameKind = promise.microsPerHour == 0 ? offered.isFreeFor(consumer) : offered.microsPerHour() > 0;
        return offered.renews()
                        && offered.excludes(consumer).isEmpty()
                        && isSameKind
                        && promises.present().size() <= offered.count()
                ? offered.refusal(promise.order, capacity.limit(offered.size()))
                : "it does not renew this rental";
    }
}
