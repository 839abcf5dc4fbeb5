package io.omerta.node.container;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;

/** The files that a container sees: layers merged by the OCI image specification, "Image Layer Filesystem Changeset". */
public final class FlatImage implements Closeable {
    static final int LINKS_MAX = 40;

    private static final int ENTRIES_MAX = 2_000_000;

    /** What an entry takes on the heap beside its texts. */
    private static final int ENTRY_BYTES = 300;

    private static final int DEPTH_MAX = 512;
    private static final int NAME_BYTES_MAX = 255;
    private static final int TEXT_BYTES_MAX = 4 << 20;
    private static final String WHITEOUT = ".wh.";
    private static final String OPAQUE = ".wh..wh..opq";

    private final Spool spool = new Spool();
    private final Node root = new Node(Inode.FOLDER);
    private final Set<Inode> hardLinked = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long heapBytes;
    private long heldBytes;
    private int layer;
    private int entries;
    private long newestSeconds;

    void limitContent(long bytes, String name) {
        spool.limit(bytes, name);
    }

    private static final class Node {
        final Map<String, Node> children = new TreeMap<>();
        Inode inode;

        /** The last layer that wrote it or something in it. Whiteouts hide only lower layers. */
        int layer;

        Node(Inode inode) {
            this.inode = inode;
        }
    }

    /** @param heapBytes of which the list of files may take two thirds */
    FlatImage(long heapBytes) throws IOException {
        this.heapBytes = heapBytes;
    }

    private void hold(long bytes) throws IOException {
        heldBytes += bytes;
        if (heldBytes > heapBytes / 3 * 2) {
            throw new IOException("its first " + entries + " files fill the Java heap of " + (heapBytes >> 20)
                    + " MiB; raise that with OMERTA_JAVA_OPTS=-Xmx" + ((heapBytes >> 29) + 1) + "g. An image can have "
                    + ENTRIES_MAX + " files");
        }
    }

    /** Applies the next layer, an uncompressed tar stream. */
    void apply(InputStream tar) throws IOException {
        layer++;
        try (LayerReader in = new LayerReader(tar)) {
            for (LayerReader.Entry entry = in.next(); entry != null; entry = in.next()) {
                apply(entry, in);
            }
        }
    }

    private void apply(LayerReader.Entry entry, InputStream content) throws IOException {
        Deque<String> steps = steps(entry.path());
        String name = steps.pollLast();
        if (name == null) {
            return;
        }
        Node folder = resolve(steps, !name.startsWith(WHITEOUT) || name.equals(OPAQUE));
        if (folder == null || !folder.inode.isFolder()) {
            if (!name.startsWith(WHITEOUT)) {
                throw new IOException("the parent of " + entry.path() + " is not a folder");
            }
        } else if (name.equals(OPAQUE)) {
            folder.children.values().removeIf(this::hide);
        } else if (name.startsWith(WHITEOUT)) {
            folder.children.computeIfPresent(
                    name.substring(WHITEOUT.length()), (key, node) -> hide(node) ? null : node);
        } else {
            put(folder, name, entry.header().isLink() ? linked(entry) : Inode.read(entry, content, spool));
        }
    }

    /** Removes the content of lower layers; returns whether the node itself is from one. */
    private boolean hide(Node node) {
        node.children.values().removeIf(this::hide);
        return node.layer < layer;
    }

    private Node put(Node folder, String name, Inode inode) throws IOException {
        if (++entries > ENTRIES_MAX) {
            throw new IOException("it has more than the limit of " + ENTRIES_MAX + " files");
        }
        if (name.length() > NAME_BYTES_MAX) {
            throw new IOException("a file name is longer than " + NAME_BYTES_MAX + " bytes");
        }
        hold((long) ENTRY_BYTES
                + name.length()
                + inode.target().length()
                + inode.attributes().length());
        Node node = folder.children.computeIfAbsent(name, absent -> new Node(inode));
        newestSeconds = Math.max(newestSeconds, inode.seconds());
        node.inode = inode;
        node.layer = layer;
        if (!inode.isFolder()) {
            node.children.clear();
        }
        return node;
    }

    private Inode linked(LayerReader.Entry entry) throws IOException {
        Deque<String> steps = steps(entry.target());
        String name = steps.pollLast();
        Node folder = resolve(steps, false);
        Node target = folder == null || name == null ? null : folder.children.get(name);
        if (target == null || target.inode.isFolder()) {
            throw new IOException(
                    entry.path() + " is a hard link to " + entry.target() + ", which is not a file of the image");
        }
        hardLinked.add(target.inode);
        return target.inode;
    }

    /** Splits and normalizes a path in an archive. */
    static Deque<String> steps(String path) throws IOException {
        Deque<String> steps = new ArrayDeque<>();
        for (String step : path.split("/", -1)) {
            if (step.equals("..")) {
                if (steps.pollLast() == null) {
                    throw new IOException("the path " + path + " leaves the image");
                }
            } else if (!step.isEmpty() && !step.equals(".")) {
                steps.add(step);
            }
        }
        return steps;
    }

    /** Follows symbolic links as the kernel does after chroot. With {@code create}, adds missing folders. */
    private @Nullable Node resolve(Deque<String> path, boolean create) throws IOException {
        Deque<String> rest = new ArrayDeque<>(path);
        Deque<Node> trail = new ArrayDeque<>();
        int links = 0;
        while (!rest.isEmpty()) {
            String step = rest.removeFirst();
            Node folder = trail.isEmpty() ? root : trail.getLast();
            if (step.equals("..")) {
                trail.pollLast();
            } else if (!step.isEmpty() && !step.equals(".")) {
                Node next = folder.children.get(step);
                if (next == null) {
                    if (!create || !folder.inode.isFolder()) {
                        return null;
                    }
                    next = put(folder, step, Inode.FOLDER);
                }
                if (next.inode.isSymbolicLink()) {
                    links++;
                    new ArrayDeque<>(List.of(next.inode.target().split("/", -1)))
                            .descendingIterator()
                            .forEachRemaining(rest::addFirst);
                    if (next.inode.target().startsWith("/")) {
                        trail.clear();
                    }
                } else {
                    trail.add(next);
                }
            }
            if (links > LINKS_MAX || trail.size() > DEPTH_MAX) {
                throw new IOException("the path " + String.join("/", path) + " passes more than " + LINKS_MAX
                        + " symbolic links or " + DEPTH_MAX + " folders");
            }
        }
        if (create) {
            trail.forEach(node -> node.layer = layer);
        }
        return trail.isEmpty() ? root : trail.getLast();
    }

    /** The content of a small file; empty if it is missing. */
    String text(String path) throws IOException {
        Node node = resolve(steps(path), false);
        Spool.Span content = node == null ? Spool.Span.EMPTY : node.inode.content();
        if (content.bytes() > TEXT_BYTES_MAX) {
            throw new IOException(path + " is larger than 4 MiB");
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        spool.copy(content, text);
        return text.toString(StandardCharsets.UTF_8);
    }

    void addToRoot(String name, String text) throws IOException {
        put(root, name, Inode.ofFile(spool.append(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))));
    }

    /** The latest modification time in any layer, in seconds since 1970. */
    public long newestSeconds() {
        return newestSeconds;
    }

    /** Writes a tar archive and closes the stream. The same files give the same bytes. */
    public void write(OutputStream out) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(
                new BufferedOutputStream(out, 64 << 10), StandardCharsets.ISO_8859_1.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
            write(root, "", new IdentityHashMap<>(), tar);
        }
    }

    private void write(Node folder, String prefix, IdentityHashMap<Inode, String> written, TarArchiveOutputStream out)
            throws IOException {
        for (Map.Entry<String, Node> child : folder.children.entrySet()) {
            if (!child.getKey().startsWith(WHITEOUT)) { // AUFS keeps the targets of hard links in such a folder
                String path = prefix + child.getKey();
                Inode inode = child.getValue().inode;
                String firstPath = written.get(inode);
                if (firstPath == null && hardLinked.contains(inode)) {
                    hold(path.length());
                    written.put(inode, path);
                }
                inode.write(path, firstPath, spool, out);
                write(child.getValue(), path + "/", written, out);
            }
        }
    }

    @Override
    public void close() throws IOException {
        spool.close();
    }
}
