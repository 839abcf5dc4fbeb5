package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** How a machine's processor is made. */
enum Accelerator {
    /** Linux. */
    KVM("kvm", "host"),
    /** macOS. */
    HVF("hvf", "host"),
    /** In software: slow, and everywhere. */
    TCG("tcg,tb-size=64", "max");

    static final Path KVM_DEVICE = Path.of("/dev/kvm");

    private final String option;
    private final String cpu;

    Accelerator(String option, String cpu) {
        this.option = option;
        this.cpu = cpu;
    }

    List<String> options(Architecture guest) {
        if (this == KVM && guest == Architecture.AMD64) {
            // Nested virtualisation is code of the provider's kernel, outside bubblewrap and the sandbox. On arm64 it
            // is off anyway.
            return List.of("-accel", option, "-cpu", cpu + ",svm=off,vmx=off");
        }
        // Emulating the pointer authentication of "max" makes arm64 guests much slower.
        return List.of("-accel", option, "-cpu", this == TCG && guest == Architecture.ARM64 ? "cortex-a72" : cpu);
    }

    /** As offers name it. */
    String word() {
        return this == TCG ? "none" : name().toLowerCase(Locale.ROOT);
    }

    /** Which one may work here; that it is there proves nothing. */
    static Accelerator presentFor(Architecture guest) {
        if (!guest.isNative()) {
            return TCG;
        }
        if (System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("mac")) {
            return HVF;
        }
        return Files.isReadable(KVM_DEVICE) && Files.isWritable(KVM_DEVICE) ? KVM : TCG;
    }
}
