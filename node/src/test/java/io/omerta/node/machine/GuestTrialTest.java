package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestTrialTest {
    @TempDir
    private Path folder;

    @Test
    void anAcceleratorThatBootsNothingIsNotNamed() throws IOException {
        assumeTrue(
                Accelerator.presentFor(Architecture.host()) != Accelerator.HVF,
                "this needs an accelerator that is missing");
        QemuCheck check = Guests.qemu();
        ImageStore images = Guests.store();

        Image small = Guests.image(images);

        assertEquals(
                "none",
                GuestTrial.boot(check, Scopes.find(), Accelerator.HVF, images, small)
                        .accelerator());
        assertEquals(check.architecture() == Architecture.AMD64, MachineTrial.fails(check, Accelerator.HVF));
    }

    /** What a guest leaves on its console that ends at once. */
    private String failureOfJunk(Scopes scopes) throws IOException {
        QemuCheck check = Guests.qemu();
        ImageStore images = new ImageStore(folder.resolve("images"));
        Path junk = Files.write(folder.resolve("junk"), new byte[100_000]);
        Image image = new Image(List.of(images.add(Image.Role.KERNEL, junk), images.add(Image.Role.INITRAMFS, junk)));

        IOException failure =
                assertThrows(IOException.class, () -> GuestTrial.boot(check, scopes, Accelerator.HVF, images, image));

        return String.valueOf(failure.getMessage());
    }

    @Test
    void anImageThatBootsNowhereSaysNothingOfTheAccelerator() throws IOException {
        String failure = failureOfJunk(Scopes.find());

        assertTrue(failure.startsWith("it has ended before it was up; its console"), failure);
    }

    @Test
    void aMachineIsStartedInAScopeOfItsSize() throws IOException {
        String failure = failureOfJunk(ScopesTest.holding(folder, "memory.max:1"));

        assertTrue(
                failure.matches("(?s).*--scope .*--unit=omerta-\\p{XDigit}{16}-none .*MemoryMax=452460544 "
                        + ".*CPUQuota=100% .*TasksMax=97 \nqemu.*"),
                failure);
    }
}
