package io.omerta.node.rent.provider;

import io.omerta.node.earnings.RentalRecord;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.SessionPayment;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Logs a line when a provider's VM starts and one when it has ended, with what all its sessions have earned. Thread-safe. */
public final class RentalLog implements SessionBook.Listener {
    /** The last receipt may arrive after the VM is gone. */
    private static final int UPDATES_AFTER_END = 3;

    private static final class Entry {
        final HostedVm vm;
        final Map<Hash, Long> microsBySession = new HashMap<>();
        long seconds;
        int updatesAbsent;

        /** Its age when it was first seen to run, and last; negative before. */
        long ranFromSeconds = -1;

        long ranUntilSeconds = -1;

        Entry(HostedVm vm) {
            this.vm = vm;
        }

        long micros() {
            return microsBySession.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private final EventLog log;
    private final Function<PeerId, String> names;
    private final UnaryOperator<Hash> machineOf;
    private final Map<Hash, Entry> entries = new LinkedHashMap<>();
    private final List<Entry> unreported = new ArrayList<>();

    /** @param machineOf the VM of a session */
    public RentalLog(EventLog log, Function<PeerId, String> names, UnaryOperator<Hash> machineOf) {
        this.log = log;
        this.names = names;
        this.machineOf = machineOf;
    }

    /** To be called every second. */
    public synchronized void update(List<HostedVm> hosted) {
        entries.values().forEach(entry -> entry.updatesAbsent++);
        hosted.stream().filter(HostedVm::exists).forEach(vm -> {
            Entry entry = entries.computeIfAbsent(vm.session(), session -> started(vm));
            entry.updatesAbsent = 0;
            entry.seconds = vm.seconds() - entry.vm.seconds();
            if (vm.runs()) {
                entry.ranFromSeconds = entry.ranFromSeconds < 0 ? vm.seconds() : entry.ranFromSeconds;
                entry.ranUntilSeconds = vm.seconds();
            }
        });
        entries.values().stream()
                .filter(entry -> entry.updatesAbsent > UPDATES_AFTER_END)
                .toList()
                .forEach(this::ended);
    }

    /** The rentals whose VMs have run: those that are open, and those that have ended since the last call. */
    public synchronized List<RentalRecord> report(long nowMillis) {
        List<RentalRecord> rentals = Stream.concat(entries.values().stream(), unreported.stream())
                .filter(entry -> entry.ranFromSeconds >= 0)
                .map(entry -> new RentalRecord(
                        entry.vm.session(),
                        RentalRecord.Direction.LENT,
                        entry.vm.consumer(),
                        nowMillis - (entry.ranUntilSeconds - entry.ranFromSeconds) * 1_000,
                        entry.ranUntilSeconds - entry.ranFromSeconds,
                        entry.micros(),
                        entry.vm.microsPerHour() == 0,
                        entry.updatesAbsent == 0 && !unreported.contains(entry)))
                .toList();
        unreported.clear();
        return rentals;
    }

    /** Whether every rental has ended and is logged. */
    public synchronized boolean isEmpty() {
        return entries.isEmpty();
    }

    /** The node stops, and its VMs with it. */
    public synchronized void endAll() {
        List.copyOf(entries.values()).forEach(this::ended);
    }

    private Entry started(HostedVm vm) {
        log.info(
                "rental started",
                "vm",
                vm.id(),
                "consumer",
                names.apply(vm.consumer()),
                "cpus",
                "" + vm.size().cpus(),
                "memory",
                (vm.size().memoryBytes() >> 20) + " MiB",
                "credits per hour",
                Amount.text(vm.microsPerHour()));
        return new Entry(vm);
    }

    private void ended(Entry entry) {
        entries.remove(entry.vm.session());
        unreported.add(entry);
        log.info(
                "rental ended",
                "vm",
                entry.vm.id(),
                "consumer",
                names.apply(entry.vm.consumer()),
                "seconds",
                "" + entry.seconds,
                "credits",
                Amount.text(entry.micros()));
    }

    @Override
    public void moved(SessionKey session, Configuration machine) {}

    @Override
    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
        boolean hasTotal = session.transaction().equals(ShippedTransactions.METERING.id())
                || session.transaction().equals(ShippedTransactions.CLOSING_V3.id());
        if (hasTotal && session.role().equals("Provider")) {
            signed(machineOf.apply(session.session()), session.session(), SessionPayment.micros(outcome.next()));
        }
    }

    private synchronized void signed(Hash machine, Hash session, long micros) {
        for (Entry entry : entries.values()) {
            if (entry.vm.session().equals(machine) || entry.microsBySession.containsKey(session)) {
                entry.microsBySession.merge(session, micros, Math::max);
            }
        }
    }
}
