package io.omerta.node.rent.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.omerta.node.compute.ProcessMachines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.node.rent.offer.Sharing;
import io.omerta.protocol.rental.Occupancy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnQueueTest {
    private static final PeerId HOLDER = PeerId.ofHex("01".repeat(PeerId.BYTES));
    private static final PeerId OTHER = PeerId.ofHex("02".repeat(PeerId.BYTES));
    private static final long MEMORY = 256L << 20;

    @Test
    void aConsumerQueuesBehindOthersAndNotBehindItself(@TempDir Path folder) throws IOException {
        ImageStore images = new ImageStore(folder.resolve("images"));
        Path file = Files.write(folder.resolve("part"), new byte[9]);
        Image image = new Image(List.of(images.add(Image.Role.KERNEL, file), images.add(Image.Role.INITRAMFS, file)));
        images.name("small", image);
        OfferTerms terms = new OfferTerms(1, new MachineSize(1, MEMORY), 2, 2_000_000, List.of(), List.of())
                .shared(new Sharing(new Occupancy.Rules(25_000, 600_000, 60_000, true), 0));
        try (Rentals rentals =
                        new Rentals(new ProcessMachines(), folder.resolve("machines"), peer -> true, line -> {});
                ProviderService provider = new ProviderService(
                        () -> terms,
                        new QemuCheck("qemu", "7.2", true),
                        images,
                        (peer, question, patience) -> new CompletableFuture<>(),
                        new Capacity(2, 4 * MEMORY, () -> 1L << 30))) {
            provider.open(rentals, session -> "", () -> new QemuMachines.Speed("kvm", 1_500));
            assertNotNull(provider.answer(
                    HOLDER,
                    ImageNotes.write(Note.about("reserve"), image)
                            .with("session", Hash.of(HOLDER.toByteArray()))
                            .with("ssh", "A".repeat(68))
                            .with("cpus", 1)
                            .with("memory", MEMORY)
                            .with("seconds", 3_600)
                            .with("micros_per_hour", 2_000_000)));

            assertEquals(Optional.empty(), position(provider, HOLDER));
            assertEquals(Optional.of(1L), position(provider, OTHER));
            assertEquals(Optional.of(2L), position(provider, HOLDER));
        }
    }

    private static Optional<Long> position(ProviderService provider, PeerId consumer) throws IOException {
        return Optional.ofNullable(provider.answer(consumer, Note.about(QueuePlace.QUESTION)))
                .flatMap(QueuePlace::of)
                .map(QueuePlace::position);
    }
}
