package io.omerta.node.machine;

import java.util.ArrayList;
import java.util.List;

/** What the owner of a new provider should know before its first rental. */
public final class ProviderReadiness {
    private ProviderReadiness() {}

    /** Each with its remedy. Boots no guest and downloads nothing. */
    public static List<String> warnings(QemuCheck check) {
        List<String> warnings = new ArrayList<>();
        MachineTrial.emulation(check).map(Emulation::describe).ifPresent(warnings::add);
        SmallImage.obstacle(check.architecture()).ifPresent(warnings::add);
        return warnings;
    }
}
