package io.omerta.node.rent.provider;

import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A VM that has been given notice, to follow until it is gone. */
public final class Reclaimed {
    private static final long POLL_MILLIS = 100;

    /** How long the removal of a VM is waited for after its notice. */
    private static final long REMOVAL_SECONDS = 10;

    /** Is told of each VM that is gone. */
    @FunctionalInterface
    public interface Departures {
        void gone(Reclaimed vm) throws IOException;
    }

    private final HostedVm vm;
    private final Promise promise;
    private final long seconds;

    Reclaimed(HostedVm vm, Promise promise, long seconds) {
        this.vm = vm;
        this.promise = promise;
        this.seconds = seconds;
    }

    /** Returns when these VMs are gone, or soon after the end of their notices. */
    public static void awaitGone(ProviderService provider, List<Reclaimed> vms, Departures departures)
            throws IOException {
        long seconds = vms.stream().mapToLong(Reclaimed::seconds).max().orElse(0) + REMOVAL_SECONDS;
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        List<Reclaimed> left = new ArrayList<>(vms);
        while (!left.isEmpty() && System.nanoTime() - until < 0) {
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            provider.sharePlaces();
            List<Hash> hosted =
                    provider.hosted().stream().map(HostedVm::session).toList();
            for (Reclaimed each : List.copyOf(left)) {
                if (!hosted.contains(each.vm().session())) {
                    left.remove(each);
                    departures.gone(each);
                }
            }
        }
    }

    public HostedVm vm() {
        return vm;
    }

    /** What was left of its notice at first: an earlier one may be shorter than was asked for. */
    public long seconds() {
        return seconds;
    }

    /** Meaningful once the VM is gone. */
    public Departure departure() {
        return promise.departure;
    }
}
