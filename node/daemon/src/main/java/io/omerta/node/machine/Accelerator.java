package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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

    private final String option;
    private final String cpu;

    Accelerator(String option, String cpu) {
        this.option = option;
        this.cpu = cpu;
    }

    List<String> options(Architecture guest) {
        // Emulating the pointer authentication of "max" makes arm64 guests much slower.
        return List.of("-accel", option, "-cpu", this == TCG && guest == Architecture.ARM64 ? "cortex-a72" : cpu);
    }

    /** As offers name it. */
    String word() {
        return this == TCG ? "none" : name().toLowerCase(Locale.ROOT);
    }

    /** Which one may work here; that it is there proves nothing. */
    static Accelerator present() {
        if (System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("mac")) {
            return HVF;
        }
        Path device = Path.of("/dev/kvm");
        return Files.isReadable(device) && Files.isWritable(device) ? KVM : TCG;
    }

    /**
     * Remembers whether the quick one boots machines here: the first machine tries it, and the others do as it did. For use by
     * several threads.
     */
    static final class Choice {
        /** A computer that could not may be able to after an update. */
        private static final Duration NO_HOLDS = Duration.ofDays(7);

        private final Path file;

        /** @param file remembers it across starts */
        Choice(Path file) {
            this.file = file;
        }

        /** Of this user, whichever nodes he runs. */
        static Choice ofUser() {
            String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
            Path folder = cache.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache);
            return new Choice(folder.resolve("omerta").resolve("accelerator"));
        }

        /** The one to use. */
        synchronized Accelerator best() {
            return isKnown("no") ? TCG : present();
        }

        /** Whether that was found to work. */
        synchronized boolean isProved() {
            return best() == TCG || isKnown("yes");
        }

        private boolean isKnown(String word) {
            try {
                return Files.exists(file)
                        && Files.readString(file).strip().equals(word + " " + present())
                        && (word.equals("yes")
                                || Files.getLastModifiedTime(file)
                                        .toInstant()
                                        .isAfter(Instant.now().minus(NO_HOLDS)));
            } catch (IOException unreadable) {
                return false;
            }
        }

        synchronized void learn(Accelerator tried, boolean boots) {
            if (tried == TCG) {
                return;
            }
            try {
                Files.createDirectories(file.getParent());
                Files.writeString(file, (boots ? "yes " : "no ") + tried + "\n");
            } catch (IOException unwritable) {
                // The next machine tries it again.
            }
        }
    }
}
