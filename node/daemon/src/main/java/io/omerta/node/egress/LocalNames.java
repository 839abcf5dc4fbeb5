package io.omerta.node.egress;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names that mean something only in this computer's own networks. For use by several threads. */
final class LocalNames {
    static final Path SETTINGS = Path.of("/etc/resolv.conf");
    static final LocalNames OF_SYSTEM = new LocalNames(SETTINGS, Path.of("/etc/hosts"));

    /** Reserved for private use (RFC 6761; RFC 6762, appendix G; RFC 8375), reverse zones, and the domains of common routers. */
    private static final List<String> PRIVATE_DOMAINS = List.of(
            "arpa",
            "corp",
            "fritz.box",
            "home",
            "internal",
            "intranet",
            "lan",
            "local",
            "localdomain",
            "localhost",
            "private",
            "speedport.ip");

    private final Path settings;
    private final Path hostsFile;
    private Set<String> hosts = Set.of();
    private String hostsVersion = "";

    /** Both files change with the network. */
    LocalNames(Path settings, Path hostsFile) {
        this.settings = settings;
        this.hostsFile = hostsFile;
    }

    /** Tests names in lower case and without the final dot, as the files are now. */
    Predicate<String> read() throws IOException {
        Set<String> listed = hosts();
        List<String> domains = Stream.concat(
                        PRIVATE_DOMAINS.stream(),
                        lines(settings).stream()
                                .filter(words -> List.of("search", "domain").contains(words.get(0)))
                                .flatMap(words -> words.stream().skip(1)))
                .toList();
        return name -> !name.contains(".")
                || listed.contains(name)
                || domains.stream().anyMatch(domain -> ("." + name).endsWith("." + domain));
    }

    /** A list that blocks advertisements has a hundred thousand lines, so the file is read only after a change. */
    private synchronized Set<String> hosts() throws IOException {
        String version;
        try {
            BasicFileAttributes file = Files.readAttributes(hostsFile, BasicFileAttributes.class);
            version = file.lastModifiedTime() + " " + file.size();
        } catch (NoSuchFileException none) {
            return Set.of();
        }
        if (!version.equals(hostsVersion)) {
            hosts = lines(hostsFile).stream()
                    .flatMap(words -> words.stream().skip(1))
                    .collect(Collectors.toSet());
            hostsVersion = version;
        }
        return hosts;
    }

    /** The words of each line, without comments and final dots. */
    private static List<List<String>> lines(Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.map(line -> line.split("[#;]", 2)[0].strip().toLowerCase(Locale.ROOT))
                    .map(line -> List.of(line.split("\\.?(\\s+|$)")))
                    .filter(words -> words.size() > 1)
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
