package io.omerta.node.rent.provider;

import io.omerta.node.compute.ProcessMachines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.machine.Emulation;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The provider's half of a node's renting: QEMU VMs, bare processes for tests, or nothing. */
public final class Hosting implements AutoCloseable {
    /** @param connected whether the VM of a session can be reached at its provider */
    public record Ports(
            Path folder,
            Supplier<OfferTerms> offered,
            ImageStore images,
            Tunnels tunnels,
            Asking asking,
            BiPredicate<Hash, PeerId> connected,
            Consumer<String> warn) {}

    /** With the removal of the VMs and the rest of a stop, this fits the 90 s of the systemd units. */
    public static final long STOP_NOTICE_MILLIS_MAX = 45_000;

    private final Supplier<OfferTerms> offered;
    private final Consumer<String> warn;
    private final Path diskDraft;
    private final ProcessMachines processes;
    private final @Nullable SharedImage sharedImage;
    private final @Nullable QemuMachines qemu;
    private final @Nullable ProviderService providerService;
    private final @Nullable Rentals rentals;
    private volatile LongSupplier nowMillis = System::currentTimeMillis;
    private volatile Optional<Emulation> loggedEmulation = Optional.empty();
    private volatile boolean takesOnlyLeases;

    /** @param check null unless the node provides QEMU VMs */
    public Hosting(Ports ports, boolean provides, @Nullable QemuCheck check, SessionBook book) throws IOException {
        this.offered = ports.offered();
        this.warn = ports.warn();
        this.diskDraft = ports.folder().resolve("disk.draft");
        Files.deleteIfExists(diskDraft);
        if (check != null) {
            ProviderService mine = new ProviderService(
                    offered, check, ports.images(), ports.asking(), Capacity.ofThisComputer(ports.images()));
            this.qemu = new QemuMachines(check, ports.tunnels(), ports.images(), mine::order);
            qemu.startWarm(warn);
            this.sharedImage = new SharedImage(ports.images(), check.architecture(), ports.warn());
            this.providerService = mine;
        } else {
            this.qemu = null;
            this.sharedImage = null;
            this.providerService = null;
        }
        this.processes = new ProcessMachines(
                () -> offered.get().availability().isOpen() ? offered.get().count() : 0);
        this.rentals = provides
                ? new Rentals(qemu == null ? processes : qemu, ports.folder(), ports.connected(), ports.warn())
                : null;
        if (rentals != null) {
            book.listen(rentals);
        }
        if (providerService != null && rentals != null && qemu != null) {
            providerService.open(rentals, qemu::console, qemu::speed);
        }
    }

    public @Nullable ProviderService providerService() {
        return providerService;
    }

    public void belongTo(PeerId self, LongSupplier clockMillis) {
        nowMillis = clockMillis;
        if (providerService != null) {
            providerService.belongTo(self);
            providerService.goBy(clockMillis);
        }
    }

    /** Refuses paid reservations from now on. */
    public void takeOnlyLeases() {
        takesOnlyLeases = true;
    }

    public void serve(Consumer<SessionCommand> peer) {
        if (rentals != null) {
            rentals.serve(peer);
        }
    }

    /** To be called every second. */
    public void look() {
        if (providerService != null && rentals != null) {
            providerService.endLeases();
            providerService.sharePlaces();
            providerService.fitInputs();
            providerService.forgetPrivateParts();
        }
        if (qemu != null && offered.get().size().scratchBytes() > 0) {
            qemu.stockDisk(diskDraft);
        }
        if (qemu != null) {
            qemu.tryWithImage();
            logAccelerator(qemu);
        }
    }

    private void logAccelerator(QemuMachines machines) {
        String accelerator = machines.speed().accelerator();
        Optional<Emulation> now = machines.emulation();
        if (!accelerator.isEmpty() && !now.equals(loggedEmulation)) {
            loggedEmulation = now;
            warn.accept(
                    now.map(Emulation::describe).orElse("new VMs are no longer emulated; accelerator: " + accelerator));
        }
    }

    /** What the owner should act on although VMs can be rented. */
    public List<String> warnings() {
        return qemu == null || sharedImage == null
                ? List.of()
                : Stream.concat(qemu.emulation().map(Emulation::describe).stream(), sharedImage.warning().stream())
                        .toList();
    }

    /** Builds the small image now, so that the first consumer does not wait for it. */
    public void prepareImage() {
        if (sharedImage != null) {
            sharedImage.prepare();
        }
    }

    /** Builds it again if that has failed. */
    public void retryImage() {
        if (imageProgress().state() == ImageProgress.State.FAILED) {
            prepareImage();
        }
    }

    public ImageProgress imageProgress() {
        return sharedImage == null ? ImageProgress.NONE : sharedImage.progress();
    }

    /** Answers a consumer. */
    public byte[] reply(PeerId from, Note question) throws IOException {
        if (sharedImage != null && providerService != null && providerService.serves(from)) {
            byte[] ofImage = switch (question.about()) {
                case "image" -> sharedImage.describe().encode();
                case "part" -> sharedImage.piece(question);
                default -> null;
            };
            if (ofImage != null) {
                return ofImage;
            }
        }
        if (takesOnlyLeases && question.number("micros_per_hour") > 0) {
            return Note.refusal("it lends only for free until it has its network's base")
                    .encode();
        }
        Note answer = providerService == null ? null : providerService.answer(from, question);
        return (answer == null ? Note.refusal("it rents out no VMs") : answer).encode();
    }

    /** Processes are not reserved, so the offer has not been checked yet. */
    private boolean hasProcessFor(PeerId consumer, Hash session) {
        return offered.get().serves(consumer) && offered.get().microsPerHour() > 0 && processes.hasRoom(session);
    }

    public String refusesAmount(Hash session, long amountMicros) {
        return providerService == null ? "" : providerService.refusesAmount(session, amountMicros);
    }

    public int size() {
        return rentals == null ? 0 : rentals.size();
    }

    public List<HostedVm> hosted() {
        return providerService == null ? List.of() : providerService.hosted();
    }

    /** The hosted VM that a session pays for. */
    public Hash machineOf(Hash session) {
        return rentals == null ? session : rentals.machineOf(session);
    }

    /** What keeps real machines in their place here, if any are rented out. */
    public Optional<String> confinement() {
        return Optional.ofNullable(qemu).map(QemuMachines::confinement);
    }

    public List<String> troubles() {
        return rentals == null ? List.of() : rentals.troubles();
    }

    public Optional<Signature> answer(Hash session, ByteString nonce) {
        return rentals == null ? Optional.empty() : rentals.answer(session, nonce);
    }

    public boolean hasRoom(Hash session, PeerId consumer, long untilMillis) {
        return rentals != null
                && (providerService == null
                        ? hasProcessFor(consumer, session)
                        : providerService.awaits(session, consumer, untilMillis - nowMillis.getAsLong()));
    }

    public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
        OptionalLong promised =
                providerService == null ? OptionalLong.empty() : providerService.promisedPrice(session, consumer);
        return OptionalLong.of(promised.orElse(offered.get().microsPerHour()));
    }

    /** Gives all other members' VMs notice, because a rule of the owner no longer holds. */
    public void reclaimByRule() {
        ProviderService mine = providerService;
        if (mine != null) {
            List<Reclaimed> unused =
                    mine.reclaim(vm -> !mine.isOwner(vm.consumer()), Notice.Reason.RULE, mine.noticeMillis());
        }
    }

    /** Gives all VMs notice that the node stops, and waits until they are gone. The offer must be withdrawn. */
    public void clear(Reclaimed.Departures departures) throws IOException {
        if (providerService != null && rentals != null) {
            rentals.expectStop();
            long noticeMillis = Math.min(STOP_NOTICE_MILLIS_MAX, providerService.noticeMillis());
            Reclaimed.awaitGone(
                    providerService, providerService.reclaim(vm -> true, Notice.Reason.STOP, noticeMillis), departures);
        }
    }

    /** To be called when the node is told to stop, while it can still speak. */
    public void rest() {
        if (rentals != null) {
            rentals.rest();
        }
    }

    @Override
    public void close() throws IOException {
        try (rentals;
                providerService;
                sharedImage) {
            if (qemu != null) {
                qemu.close();
            }
        }
    }
}
