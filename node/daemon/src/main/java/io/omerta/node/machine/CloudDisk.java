package io.omerta.node.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the header of a cloud image (QEMU's docs/interop/qcow2.txt). Such a file may name others that hold its content, and
 * QEMU would show a consumer whichever of the provider's it names: so both sides take only one that stands alone.
 */
public final class CloudDisk {
    private static final int HEADER_BYTES = 104;
    private static final int MAGIC = 0x514649fb;
    private static final int VERSION_AT = 4;
    private static final int BACKING_FILE_AT = 8;
    private static final int SIZE_AT = 24;
    private static final int ENCRYPTION_AT = 32;
    private static final int FEATURES_AT = 72;
    private static final long CORRUPT = 1 << 1;
    private static final long DATA_FILE = 1 << 2;
    private static final String REMEDY = "; \"qemu-img convert -O qcow2 FILE NEW\" makes one that can be used";

    private CloudDisk() {}

    /**
     * The size of the smallest disk that holds the image, in whole mebibytes.
     *
     * @throws IOException if no machine may start from it, with the remedy
     */
    public static long diskBytes(Path file) throws IOException {
        ByteBuffer header;
        try (InputStream in = Files.newInputStream(file)) {
            header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
        }
        int version = header.limit() == HEADER_BYTES && header.getInt(0) == MAGIC ? header.getInt(VERSION_AT) : 0;
        if (version != 2 && version != 3) {
            throw new IOException("the cloud image is not a qcow2 file" + REMEDY);
        }
        long features = version == 2 ? 0 : header.getLong(FEATURES_AT);
        if (header.getLong(BACKING_FILE_AT) != 0 || (features & DATA_FILE) != 0) {
            throw new IOException("the cloud image has content in another file" + REMEDY);
        }
        if (header.getInt(ENCRYPTION_AT) != 0) {
            throw new IOException("the cloud image is encrypted" + REMEDY);
        }
        long bytes = header.getLong(SIZE_AT);
        if ((features & CORRUPT) != 0 || bytes < 1 || bytes > MachineSize.SCRATCH_BYTES_MAX) {
            throw new IOException("the cloud image is damaged; \"qemu-img check FILE\" says how");
        }
        return Math.max(MachineSize.SCRATCH_BYTES_MIN, (((bytes - 1) >> 20) + 1) << 20);
    }

    /** @throws IOException if this is a cloud image, and no machine of this size may start from it */
    public static void requireUsable(ImageStore images, Image image, MachineSize size) throws IOException {
        if (image.isCloud()) {
            long needed = diskBytes(images.file(image.parts().get(0)));
            if (size.scratchBytes() < needed) {
                throw new IOException("the cloud image needs a disk of at least " + (needed >> 20) + " MiB, not "
                        + (size.scratchBytes() >> 20));
            }
        }
    }
}
