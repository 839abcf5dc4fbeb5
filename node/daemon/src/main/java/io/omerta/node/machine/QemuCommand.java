package io.omerta.node.machine;

import io.omerta.node.guest.Addresses;
import io.omerta.node.platform.Architecture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The command line of a machine. It has a card, a console on the standard output, what it starts from, all read-only, and
 * perhaps a disk; the program behind it sees its folder and {@code /usr}, no network and no other process.
 */
record QemuCommand(String program, boolean confined, boolean sandboxed, Architecture architecture) {
    private static final List<String> CONFINEMENT = List.of(
            "--unshare-all",
            "--die-with-parent",
            "--new-session",
            "--clearenv",
            "--cap-drop",
            "ALL",
            "--ro-bind",
            "/usr",
            "/usr",
            "--symlink",
            "usr/lib",
            "/lib",
            "--symlink",
            "usr/lib64",
            "/lib64",
            "--symlink",
            "usr/bin",
            "/bin",
            "--dev",
            "/dev",
            "--proc",
            "/proc");

    private static final String SANDBOX = "on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny";
    private static final String EMPTY_DISK = "driver=null-co,read-zeroes=on";
    private static final int WORDS_BYTES = 200;

    /** How a VM comes up. */
    enum Start {
        COLD,
        /** Boots for no renter, with empty disks and an unplugged card, and waits to be saved. */
        BLANK,
        /** From such a saved state, which it reads at {@link SavedState#SOCKET}. */
        WARM
    }

    /**
     * Gives the whole line, to be run in the machine's folder.
     *
     * @param name by which the machine's processes are found again
     * @param scratch the disk that it can write, if it has one
     */
    List<String> of(
            String name,
            Path folder,
            Order order,
            ImageStore images,
            Accelerator accelerator,
            @Nullable ScratchDisk scratch,
            Start start) {
        boolean isBlank = start == Start.BLANK;
        List<String> command = new ArrayList<>();
        if (confined) {
            command.addAll(List.of("bwrap", "--bind", folder.toAbsolutePath().toString(), "/m", "--chdir", "/m"));
            command.addAll(CONFINEMENT);
            if (accelerator == Accelerator.KVM) {
                command.addAll(List.of("--dev-bind", "/dev/kvm", "/dev/kvm"));
            }
        }
        Map<Image.Role, String> parts = new EnumMap<>(Image.Role.class);
        for (Image.Part part : order.image().parts()) {
            if (!(isBlank && part.role() == Image.Role.ROOT)) {
                parts.put(
                        part.role(),
                        shown(
                                images.seenBy(order).file(part),
                                "/" + part.role().name().toLowerCase(Locale.ROOT),
                                command));
            }
        }
        String key = scratch == null ? "" : shown(scratch.key(), "/key", command);
        Optional<String> inputs = order.inputsFile(images)
                .filter(Files::isReadable)
                .map(file -> isBlank ? EMPTY_DISK : "file=" + value(shown(file, "/inputs", command)) + ",format=raw");
        command.addAll(List.of(program, "-name", name, "-machine", board()));
        command.addAll(accelerator.options(architecture));
        command.addAll(List.of(
                "-smp", "" + order.size().cpus(), "-m", "" + order.size().mebibytes()));
        command.addAll(List.of("-nodefaults", "-no-user-config", "-display", "none", "-monitor", "none", "-no-reboot"));
        command.addAll(sandbox());
        command.addAll(List.of("-qmp", "unix:qmp,server=on,wait=off"));
        command.addAll(List.of("-chardev", "stdio,id=c,signal=off", "-serial", "chardev:c"));
        if (scratch != null) {
            command.addAll(List.of("-object", "secret,id=k,file=" + value(key)));
        }
        String cloud = parts.get(Image.Role.CLOUD);
        command.addAll(
                cloud == null
                        ? fromKernel(order, parts, scratch, start)
                        : fromCloudImage(cloud, Objects.requireNonNull(scratch)));
        inputs.ifPresent(source -> command.addAll(inputsDisk(source)));
        command.addAll(List.of("-object", "rng-random,id=r,filename=/dev/urandom", "-device", "virtio-rng-pci,rng=r"));
        command.addAll(List.of(
                "-netdev",
                isBlank ? "hubport,id=n0,hubid=0" : "stream,id=n0,server=off,addr.type=unix,addr.path=nic",
                "-device",
                "virtio-net-pci,netdev=n0,romfile=,mac=" + Addresses.MACHINE_CARD));
        if (start == Start.WARM) {
            command.addAll(List.of("-incoming", "unix:" + SavedState.SOCKET));
        }
        return command;
    }

    /** A command with the same protections that starts no guest and reads monitor commands from its input. */
    List<String> probe(String bubblewrap) {
        List<String> command = new ArrayList<>();
        if (confined) {
            command.add(bubblewrap);
            command.addAll(CONFINEMENT);
        }
        command.addAll(List.of(program, "-machine", board(), "-m", "16", "-S"));
        command.addAll(Accelerator.TCG.options(architecture));
        command.addAll(List.of("-nodefaults", "-no-user-config", "-display", "none", "-monitor", "stdio"));
        command.addAll(sandbox());
        return command;
    }

    private String board() {
        return architecture == Architecture.AMD64 ? "q35" : "virt,gic-version=max";
    }

    private List<String> sandbox() {
        return sandboxed ? List.of("-sandbox", SANDBOX) : List.of();
    }

    /** Lets the program read a file; gives the name under which it finds it. */
    private String shown(Path file, String inside, List<String> command) {
        String outside = file.toAbsolutePath().toString();
        if (confined) {
            command.addAll(List.of("--ro-bind", outside, inside));
        }
        return confined ? inside : outside;
    }

    private List<String> fromKernel(
            Order order, Map<Image.Role, String> parts, @Nullable ScratchDisk scratch, Start start) {
        boolean hasRoot = order.image().part(Image.Role.ROOT).isPresent();
        boolean hasScratch = order.size().scratchBytes() > 0;
        String words = start == Start.BLANK
                ? ""
                : "omerta.ssh=" + order.sshKey()
                        + (order.number() == Order.ALONE ? "" : " omerta.number=" + order.number())
                        + (hasRoot ? " omerta.root=1" : "")
                        + (hasScratch ? " omerta.scratch=" + (hasRoot ? "vdb" : "vda") : "");
        List<String> options = new ArrayList<>();
        options.addAll(List.of("-kernel", Objects.requireNonNull(parts.get(Image.Role.KERNEL))));
        options.addAll(List.of("-initrd", Objects.requireNonNull(parts.get(Image.Role.INITRAMFS))));
        options.addAll(List.of(
                "-append",
                // On a busy host the emulated timer ticks late, and the kernel's test of it would panic.
                (architecture == Architecture.AMD64 ? "no_timer_check console=ttyS0" : "console=ttyAMA0")
                        + " quiet panic=-1 " + (start == Start.COLD ? words : "omerta.wait=1")));
        if (start != Start.COLD) {
            // A saved state does not include this file's content, but the guest remembers its length.
            options.addAll(
                    List.of("-fw_cfg", "name=opt/omerta,string=" + words + " ".repeat(WORDS_BYTES - words.length())));
        }
        if (hasRoot) {
            String root = parts.get(Image.Role.ROOT);
            options.addAll(List.of(
                    "-drive",
                    (root == null ? EMPTY_DISK : "file=" + value(root) + ",format=raw") + ",if=virtio,readonly=on"));
        }
        if (hasScratch) {
            options.addAll(List.of(
                    "-drive",
                    (scratch == null
                                    ? EMPTY_DISK
                                    : "file=" + scratch.file().getFileName() + ",format=luks,key-secret=k")
                            + ",if=virtio,discard=unmap"));
        }
        return options;
    }

    /**
     * Boot loaders expect a screen; the serial number tells cloud-init where its data is. Without "dsmode", version 22 fetches that data
     * and does nothing with it; told "nocloud-net" instead, those from 24 on end as "degraded".
     */
    private static List<String> fromCloudImage(String image, ScratchDisk overlay) {
        return List.of(
                "-blockdev", "qcow2,node-name=image,read-only=on,file.driver=file,file.filename=" + value(image),
                "-blockdev",
                        "qcow2,node-name=disk,backing=image,discard=unmap,encrypt.format=luks,encrypt.key-secret=k,"
                                + "file.driver=file,file.filename="
                                + overlay.file().getFileName(),
                "-device", "virtio-blk-pci,drive=disk,bootindex=0",
                "-device", "VGA,vgamem_mb=4",
                "-machine", "graphics=off", // so the firmware says on the console if nothing boots
                "-boot", "reboot-timeout=1000", // and then ends the machine
                "-smbios", "type=1,serial=ds=nocloud;dsmode=net;s=http://10.0.2.2/");
    }

    /** In a late slot, so that the other disks keep their names. */
    private static List<String> inputsDisk(String source) {
        return List.of(
                "-drive", source + ",if=none,id=inputs,readonly=on",
                "-device", "virtio-blk-pci,drive=inputs,addr=0x10,serial=" + Order.INPUTS_SERIAL);
    }

    /** As it stands in a list of options. */
    private static String value(String text) {
        return text.replace(",", ",,");
    }
}
