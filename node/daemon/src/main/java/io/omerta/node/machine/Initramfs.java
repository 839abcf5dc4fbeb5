package io.omerta.node.machine;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.compress.archivers.cpio.CpioArchiveEntry;
import org.apache.commons.compress.archivers.cpio.CpioArchiveOutputStream;
import org.apache.commons.compress.archivers.cpio.CpioConstants;

/** Writes an initramfs: a cpio archive in which each folder precedes its files. */
final class Initramfs implements Closeable {
    private final CpioArchiveOutputStream out;
    private final Set<String> folders = new HashSet<>();

    Initramfs(OutputStream out) {
        this.out = new CpioArchiveOutputStream(out, CpioConstants.FORMAT_NEW);
    }

    void file(String path, byte[] content, boolean executable) throws IOException {
        for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
            folder(path.substring(0, slash));
        }
        entry(path, CpioConstants.C_ISREG | (executable ? 0755 : 0644), content);
    }

    void folder(String path) throws IOException {
        if (folders.add(path)) {
            entry(path, CpioConstants.C_ISDIR | 0755, new byte[0]);
        }
    }

    private void entry(String path, int mode, byte[] content) throws IOException {
        CpioArchiveEntry entry = new CpioArchiveEntry(path, content.length);
        entry.setMode(mode);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
