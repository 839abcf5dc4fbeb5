package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs the Debian package with KVM inside an emulated computer; {@code -Domerta.kvm=FOLDER} names where to build that. */
@EnabledIfSystemProperty(named = "omerta.kvm", matches = ".+")
class NestedKvmIT {
    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void theProvidersUnitRentsOutAVmWithKvm() throws Exception {
        String script = Path.of("package", "kvm.sh").toAbsolutePath().toString();
        assertEquals(
                0,
                new ProcessBuilder(script, System.getProperty("omerta.kvm"))
                        .inheritIO()
                        .start()
                        .waitFor());
    }
}
