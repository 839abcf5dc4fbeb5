package io.omerta.node.container;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/** A file without its name. Hard links share one instance, so it outlives the name that created it. */
record Inode(
        byte type,
        int mode,
        long uid,
        long gid,
        long seconds,
        int major,
        int minor,
        String target,
        String attributes,
        Spool.Span content) {
    static final Inode FOLDER = new Inode(TarConstants.LF_DIR, 0755, 0, 0, 0, 0, 0, "", "", Spool.Span.EMPTY);

    static Inode ofFile(Spool.Span content) {
        return new Inode(TarConstants.LF_NORMAL, 0644, 0, 0, 0, 0, 0, "", "", content);
    }

    static Inode read(LayerReader.Entry entry, InputStream in, Spool spool) throws IOException {
        TarArchiveEntry header = entry.header();
        byte type = TarConstants.LF_NORMAL;
        Spool.Span content = Spool.Span.EMPTY;
        if (header.isSymbolicLink() || header.isFIFO() || header.isCharacterDevice() || header.isBlockDevice()) {
            type = header.getLinkFlag();
        } else if (header.isDirectory()) {
            type = TarConstants.LF_DIR;
        } else {
            spool.requireRoom(header.getRealSize());
            content = spool.append(in);
        }
        return new Inode(
                type,
                header.getMode() & 07777,
                header.getLongUserId(),
                header.getLongGroupId(),
                Math.max(0, header.getLastModifiedTime().to(TimeUnit.SECONDS)),
                header.getDevMajor(),
                header.getDevMinor(),
                entry.target(),
                entry.attributes(),
                content);
    }

    boolean isFolder() {
        return type == TarConstants.LF_DIR;
    }

    boolean isSymbolicLink() {
        return type == TarConstants.LF_SYMLINK;
    }

    /** @param firstPath under which it was already written, or null */
    void write(String path, @Nullable String firstPath, Spool spool, TarArchiveOutputStream out) throws IOException {
        if (firstPath == null && !attributes.isEmpty()) {
            TarArchiveEntry pax = new TarArchiveEntry("attributes", TarConstants.LF_PAX_EXTENDED_HEADER_LC);
            pax.setModTime(0);
            pax.setSize(attributes.length());
            out.putArchiveEntry(pax);
            out.write(attributes.getBytes(StandardCharsets.ISO_8859_1));
            out.closeArchiveEntry();
        }
        Spool.Span written = firstPath == null ? content : Spool.Span.EMPTY;
        // The header has no user or group name, which mksquashfs would look up on this computer.
        TarArchiveEntry header = new TarArchiveEntry(path, firstPath == null ? type : TarConstants.LF_LINK);
        header.setMode(mode);
        header.setUserId(uid);
        header.setGroupId(gid);
        header.setModTime(FileTime.from(seconds, TimeUnit.SECONDS));
        header.setDevMajor(major);
        header.setDevMinor(minor);
        header.setLinkName(firstPath == null ? target : firstPath);
        header.setSize(written.bytes());
        out.putArchiveEntry(header);
        spool.copy(written, out);
        out.closeArchiveEntry();
    }
}
