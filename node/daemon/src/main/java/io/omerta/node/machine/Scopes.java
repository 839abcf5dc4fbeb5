package io.omerta.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives each machine a scope of systemd, in which the kernel holds the program behind it to the machine's size. systemd takes a
 * limit that it cannot set without a word, so what holds is read back from a scope.
 */
public final class Scopes {
    /** The kernel's tables for a guest's memory are counted, too: they take less than this part of it. */
    private static final int TABLES_PART = 128;

    /** For caches of disks: a limit that is met ends a machine that is paid for. */
    private static final long SPARE_BYTES = 64L << 20;

    /** QEMU has up to 64 threads for disks, and a few others beside those of its processors. */
    private static final int TASKS_BESIDE_PROCESSORS = 96;

    /** Has no dollar sign, which some versions of systemd-run expand. */
    private static final String READ_BACK =
            "cd /sys/fs/cgroup`sed -n s/^0:://p /proc/self/cgroup`" + " && grep -s . memory.max cpu.max pids.max; true";

    private enum Limit {
        MEMORY("memory.max"),
        PROCESSORS("cpu.max"),
        TASKS("pids.max");

        private final String file;

        Limit(String file) {
            this.file = file;
        }

        boolean isIn(String readBack) {
            return readBack.lines().anyMatch(line -> line.matches(file + ":[0-9].*"));
        }
    }

    /** Empty where machines get no scope. */
    private final List<String> launcher;

    private final String description;

    private Scopes(List<String> launcher, String description) {
        this.launcher = launcher;
        this.description = description;
    }

    /** Tries what this computer's systemd does for this user. */
    public static Scopes find() {
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            return none("systemd does not run here");
        }
        try {
            Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            String runtime = System.getenv().getOrDefault("XDG_RUNTIME_DIR", "/run/user/" + user);
            return tried(
                    user.equals(0)
                            ? List.of("systemd-run")
                            : List.of("env", "XDG_RUNTIME_DIR=" + runtime, "systemd-run", "--user"));
        } catch (IOException e) {
            return none("/proc cannot be read");
        }
    }

    /** @param launcher how systemd-run is called */
    static Scopes tried(List<String> launcher) {
        Optional<String> readBack = QemuCheck.output(command(
                launcher,
                "omerta-trial-" + ProcessHandle.current().pid() + "-" + System.nanoTime(),
                new MachineSize(1, MachineSize.MEMORY_BYTES_MIN),
                List.of("/bin/sh", "-c", READ_BACK)));
        if (readBack.isEmpty()) {
            return none("systemd makes no scope for this user; \"apt-get install dbus-user-session\" and"
                    + " \"loginctl enable-linger " + System.getProperty("user.name") + "\" let it");
        }
        String holding = names(readBack.get(), true);
        String missing = names(readBack.get(), false);
        if (holding.isEmpty()) {
            return none("the limits of systemd's scopes do not hold here, they need version 2 of control groups");
        }
        return new Scopes(
                launcher,
                "a scope of systemd limits each VM's " + holding
                        + (missing.isEmpty()
                                ? ""
                                : ", but not its " + missing
                                        + ": \"Delegate=cpu memory pids\" in user@.service would"));
    }

    private static String names(String readBack, boolean holding) {
        return Arrays.stream(Limit.values())
                .filter(limit -> limit.isIn(readBack) == holding)
                .map(limit -> limit.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "))
                .replaceFirst(", (\\w+)$", " and $1");
    }

    private static Scopes none(String why) {
        return new Scopes(List.of(), "only QEMU holds a VM to its size, not the kernel: " + why);
    }

    /** Which limits hold, or why none does and what would help. */
    public String description() {
        return description;
    }

    /**
     * A command in a scope of its own, or as it is where there are none. It keeps its process's number, so a guard can end it; the
     * scope goes with its last process.
     */
    List<String> around(String unit, MachineSize size, List<String> command) {
        return launcher.isEmpty() ? command : command(launcher, unit, size, command);
    }

    private static List<String> command(List<String> launcher, String unit, MachineSize size, List<String> inside) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of("--scope", "--quiet", "--collect", "--no-ask-password"));
        command.addAll(List.of("--unit=" + unit, "--description=A VM of Omerta"));
        command.add("--property=MemoryMax=" + (size.spentBytes() + size.memoryBytes() / TABLES_PART + SPARE_BYTES));
        command.add("--property=MemorySwapMax=0"); // its memory is its disk, and is to be on no other
        command.add("--property=CPUQuota=" + 100 * size.cpus() + "%");
        command.add("--property=TasksMax=" + (TASKS_BESIDE_PROCESSORS + size.cpus()));
        command.add("--");
        command.addAll(inside);
        return command;
    }
}
