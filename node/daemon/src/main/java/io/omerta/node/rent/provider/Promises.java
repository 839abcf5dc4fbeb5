package io.omerta.node.rent.provider;

import io.omerta.node.compute.Rentals;
import io.omerta.node.machine.Order;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A provider's reservations, from the request until their VMs are gone. Guarded by its {@link ProviderService}. */
final class Promises {
    /** Failed reservations take no capacity, so their number needs a limit of its own. */
    private static final int FAILED_MAX = 256;

    private final Map<Hash, Promise> promises = new LinkedHashMap<>();
    private @Nullable Rentals rentals;

    void open(Rentals theirRentals) {
        rentals = theirRentals;
    }

    @Nullable
    Promise get(@Nullable Hash session) {
        return promises.get(session);
    }

    void put(Hash session, Promise promise) {
        promises.put(session, promise);
    }

    /** Machines that are there or promised. */
    int taken() {
        forgetOld();
        return present().size()
                + (int) promises.values().stream().filter(Promise::isOpen).count();
    }

    List<Hash> present() {
        return rentals == null ? List.of() : rentals.present();
    }

    void forgetOld() {
        long now = System.nanoTime();
        List<Hash> present = present();
        present.forEach(session -> {
            Promise promise = promises.get(session);
            if (promise != null) {
                promise.used = true;
            }
        });
        promises.entrySet().removeIf(entry -> entry.getValue().until - now < 0 && !present.contains(entry.getKey()));
        List<Promise> failed = promises.values().stream()
                .filter(promise -> !promise.used && !promise.isOpen())
                .toList();
        promises.values().removeAll(failed.subList(0, Math.max(0, failed.size() - FAILED_MAX)));
    }

    /** What takes memory and disk, or will. */
    List<Order> promised() {
        List<Hash> present = present();
        return promises.entrySet().stream()
                .filter(entry -> entry.getValue().isOpen() || present.contains(entry.getKey()))
                .map(entry -> entry.getValue().order)
                .toList();
    }

    @Nullable
    Promise promise(Hash session, PeerId consumer) {
        forgetOld();
        Promise promise = promises.get(session);
        return promise != null && promise.order.consumer().equals(consumer) ? promise : null;
    }

    List<HostedVm> hosted() {
        forgetOld();
        List<Hash> present = present();
        List<HostedVm> hosted = new ArrayList<>();
        promises.forEach((session, promise) -> {
            if (present.contains(session) || promise.isOpen()) {
                hosted.add(new HostedVm(
                        session,
                        promise.order.consumer(),
                        promise.order.size(),
                        promise.microsPerHour,
                        present.contains(session),
                        rentals != null && rentals.isRunning(session),
                        (System.nanoTime() - promise.began) / 1_000_000_000));
            }
        });
        return hosted;
    }
}
