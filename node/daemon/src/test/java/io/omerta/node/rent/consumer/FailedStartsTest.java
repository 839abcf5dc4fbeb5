package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.machine.Image;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.Wish;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailedStartsTest {
    private static FailedStarts.Vm image(long bytes) {
        Image image = new Image(List.of(new Image.Part(Image.Role.CLOUD, Hash.of(new byte[Hash.BYTES]), bytes)));
        return FailedStarts.Vm.of(Optional.of(image), Wish.of("any"));
    }

    @Test
    void otherUserDataOrLessMemoryNeedsItsOwnProof() {
        FailedStarts starts = new FailedStarts();
        PeerId lab = PeerId.of(new byte[32]);
        FailedStarts.Vm booted = image(1);
        Wish.Start script = new Wish.Start(true, "#!/bin/sh\npoweroff");
        starts.booted(booted);

        for (FailedStarts.Vm other : List.of(
                new FailedStarts.Vm(booted.image(), booted.size(), script, List.of()),
                new FailedStarts.Vm(Optional.empty(), booted.size(), script, List.of()),
                new FailedStarts.Vm(booted.image(), new MachineSize(1, 192L << 20), booted.start(), List.of()))) {
            assertEquals(List.of(), starts.failed(other, lab));
        }
    }

    @Test
    void aProviderIsBlamedOnlyOnceTheSameImageHasBooted() {
        FailedStarts starts = new FailedStarts();
        PeerId lab = PeerId.of(new byte[32]);

        assertEquals(List.of(), starts.failed(image(1), lab));
        assertEquals(List.of(), starts.booted(image(2)));
        assertEquals(List.of(lab), starts.booted(image(1)));
        assertEquals(List.of(), starts.booted(image(1)));
        assertEquals(List.of(lab), starts.failed(image(1), lab));
    }
}
