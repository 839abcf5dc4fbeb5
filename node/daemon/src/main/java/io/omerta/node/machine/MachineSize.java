package io.omerta.node.machine;

import org.apiguardian.api.API;

/**
 * How large a machine is.
 *
 * @param cpus processors that it sees
 * @param memoryBytes of which it also makes its disk
 * @param scratchBytes of the disk that it can write, which is encrypted: a second one, or that of a cloud image; 0 for none
 */
@API(status = API.Status.STABLE)
public record MachineSize(int cpus, long memoryBytes, long scratchBytes) {
    private static final long MEBIBYTE = 1L << 20;

    /** What a program that is a machine needs beside the machine's memory. */
    private static final long OVERHEAD_BYTES = 174 * MEBIBYTE;

    private static final long DISK_HEADER_BYTES = 16 * MEBIBYTE;
    private static final int DISK_TABLES_PART = 1_024;

    /** Less does not boot. */
    public static final long MEMORY_BYTES_MIN = 128 * MEBIBYTE;

    public static final long SCRATCH_BYTES_MIN = 64 * MEBIBYTE;
    public static final long SCRATCH_BYTES_MAX = 16L << 40;

    public MachineSize {
        if (cpus < 1 || memoryBytes < MEMORY_BYTES_MIN) {
            throw new IllegalArgumentException("a VM has at least 1 processor and 128 MiB");
        }
        if (scratchBytes != 0 && (scratchBytes < SCRATCH_BYTES_MIN || scratchBytes > SCRATCH_BYTES_MAX)) {
            throw new IllegalArgumentException("a scratch disk has 64 MiB to 16 TiB");
        }
    }

    /** Without a second disk. */
    public MachineSize(int cpus, long memoryBytes) {
        this(cpus, memoryBytes, 0);
    }

    long mebibytes() {
        return memoryBytes / MEBIBYTE;
    }

    /** What the provider's computer spends on it. */
    public long spentBytes() {
        return memoryBytes + OVERHEAD_BYTES;
    }

    /** The most that its disk takes of the provider's: beside the content a header with the key, and tables. */
    public long spentDiskBytes() {
        return scratchBytes == 0 ? 0 : scratchBytes + scratchBytes / DISK_TABLES_PART + DISK_HEADER_BYTES;
    }

    /**
     * As much of this size as a computer has room for.
     *
     * @param spentBytesMax see {@link #spentBytes}; the smallest machine stays
     * @param spentDiskBytesMax see {@link #spentDiskBytes}
     */
    public MachineSize within(int cpusMax, long spentBytesMax, long spentDiskBytesMax) {
        long disk = (spentDiskBytesMax - DISK_HEADER_BYTES) / (DISK_TABLES_PART + 1) * DISK_TABLES_PART;
        return new MachineSize(
                Math.min(cpus, cpusMax),
                Math.min(
                        memoryBytes,
                        Math.max(MEMORY_BYTES_MIN, (spentBytesMax - OVERHEAD_BYTES) / MEBIBYTE * MEBIBYTE)),
                disk < SCRATCH_BYTES_MIN ? 0 : Math.min(scratchBytes, disk / MEBIBYTE * MEBIBYTE));
    }

    /** Whether a machine of this size has room in one of another. */
    public boolean fits(MachineSize other) {
        return cpus <= other.cpus && memoryBytes <= other.memoryBytes && scratchBytes <= other.scratchBytes;
    }
}
