package io.omerta.node.egress;

import io.omerta.node.file.DurableFile;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The public IPv4 addresses that are, or may be, this node's own. One report is enough, since a provider that lies must not be able to
 * outvote the truth. For the same reason a source displaces only its own reports, and they outlast a restart. For use by several threads.
 */
public final class PublicAddresses {
    /** How the node knows an address without any peer. */
    public enum Origin {
        ADVERTISED,
        MAPPED,
        INVITE
    }

    static final int OBSERVERS_MAX = 64;
    static final int OF_OBSERVER_MAX = 4;
    private static final int OF_ORIGIN_MAX = 64;
    private static final String SEEN = "SEEN_FROM_";

    private final Path file;

    /** The source that was silent for longest comes first, and so does its oldest address. */
    private final Map<String, Set<Integer>> sources = new LinkedHashMap<>();

    private boolean isChanged;

    PublicAddresses(Path file, Consumer<String> warn) throws IOException {
        this.file = file;
        try {
            for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                String[] words = line.split(" ", 2);
                add(words[words.length - 1], Network.parse(words[0]).address());
            }
        } catch (NoSuchFileException none) {
            // Nothing has been learnt yet.
        } catch (IllegalArgumentException e) {
            warn.accept(file + " is damaged, so the node learns its public addresses again");
        }
        isChanged = false;
    }

    public void add(Origin origin, InetAddress address) {
        add(origin.name(), address);
    }

    /** @param network names the subnet of the peer that reports it, since identities are free */
    public void seenFrom(String network, InetAddress address) {
        add(SEEN + network, address);
    }

    private void add(String source, InetAddress address) {
        if (address instanceof Inet4Address && Network.isPublic(Addressing.number(address.getAddress()))) {
            add(source, Addressing.number(address.getAddress()));
        }
    }

    private synchronized void add(String source, int address) {
        Set<Integer> known = sources.remove(source);
        Set<Integer> addresses = known == null ? new LinkedHashSet<>() : known;
        sources.put(source, addresses);
        isChanged |= !addresses.remove(address);
        addresses.add(address);
        if (addresses.size() > (source.startsWith(SEEN) ? OF_OBSERVER_MAX : OF_ORIGIN_MAX)) {
            addresses.remove(addresses.iterator().next());
        }
        if (known == null) {
            List<String> observers = sources.keySet().stream()
                    .filter(each -> each.startsWith(SEEN))
                    .toList();
            if (observers.size() > OBSERVERS_MAX) {
                sources.remove(observers.get(0));
            }
        }
    }

    synchronized boolean contains(int address) {
        return sources.values().stream().anyMatch(addresses -> addresses.contains(address));
    }

    /** Writes only if an address is new. */
    void save() throws IOException {
        List<String> lines = new ArrayList<>();
        synchronized (this) {
            if (!isChanged) {
                return;
            }
            isChanged = false;
            sources.forEach(
                    (source, all) -> all.forEach(address -> lines.add(Addressing.text(address) + " " + source)));
        }
        try {
            Files.createDirectories(file.getParent());
            DurableFile.write(file, lines);
        } catch (IOException e) {
            synchronized (this) {
                isChanged = true;
            }
            throw e;
        }
    }
}
