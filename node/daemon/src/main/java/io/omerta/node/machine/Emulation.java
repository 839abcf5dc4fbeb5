package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.nio.file.Files;

/** Why VMs run without an accelerator, and what the owner can do. */
public record Emulation(String cause, String remedy) {
    /** For this computer, once its VMs are known to be emulated. */
    static Emulation here(Architecture guest) {
        return of(
                guest,
                Accelerator.presentFor(guest),
                Files.exists(Accelerator.KVM_DEVICE),
                System.getProperty("user.name"));
    }

    static Emulation of(Architecture guest, Accelerator present, boolean hasDevice, String user) {
        if (!guest.isNative()) {
            return new Emulation(
                    guest.word() + " is not this computer's architecture", "set machines.architecture to native");
        }
        if (present != Accelerator.TCG) {
            return new Emulation(
                    present + " boots no guest here",
                    "stop other hypervisors, such as VirtualBox; inside a VM, enable nested virtualisation");
        }
        return hasDevice
                ? new Emulation(
                        "user " + user + " may not open /dev/kvm",
                        "run \"sudo usermod -aG kvm " + user + "\", log in again and restart the node")
                : new Emulation(
                        "there is no /dev/kvm",
                        "enable virtualisation (VT-x or SVM) in the firmware, or give this VM or container access to KVM");
    }

    public String detail() {
        return "VMs are emulated, and ten or more times slower, because " + cause;
    }

    public String describe() {
        return detail() + "; " + remedy;
    }
}
