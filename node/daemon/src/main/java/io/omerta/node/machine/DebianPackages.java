package io.omerta.node.machine;

import io.omerta.http.Proxies;
import io.omerta.node.platform.Architecture;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fetches a kernel and programs from where this computer gets its packages, and takes them apart in a folder. Installs nothing. */
final class DebianPackages {
    /** The next step where it cannot be done. */
    static final String ELSEWHERE =
            "take the image from a provider that you trust, with \"omerta machine image fetch PROVIDER\"";

    private static final Pattern OF_KERNEL = Pattern.compile("linux-(image|binary|modules)-[0-9].*");
    private static final Pattern OF_LIBRARY = Pattern.compile("z?lib.*");
    private static final long PATIENCE_MINUTES = 10;

    private final Path work;
    private final String aptCache;

    private final Architecture architecture;
    private List<String> aptOptions = List.of();

    /** @param work an empty folder */
    DebianPackages(Path work, Architecture architecture) {
        this(work, architecture, "apt-cache");
    }

    DebianPackages(Path work, Architecture architecture, String aptCache) {
        this.work = work;
        this.architecture = architecture;
        this.aptCache = aptCache;
    }

    /**
     * @param programs names of packages; their libraries come with them
     * @param shallow a package that comes only with the libraries that it names itself
     */
    PackageTree fetch(List<String> programs, String shallow, Consumer<String> say) throws IOException {
        if (installedArchitecture().equals(Optional.of(architecture.word()))) {
            try {
                return download(programs, shallow, say);
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                say.accept(e.getMessage() + "; trying again with current package lists");
                for (Path stale : fetched()) {
                    Files.delete(stale);
                }
            }
        }
        say.accept("fetching the package lists for " + architecture.word());
        fetchLists();
        return download(programs, shallow, say);
    }

    /** Lists in the work folder need no root, and may be for another architecture. */
    private void fetchLists() throws IOException {
        Files.createDirectories(work.resolve("lists/partial"));
        aptOptions = List.of(
                "-oDir::State::Lists=" + work.resolve("lists"),
                "-oDir::State::Status=/dev/null",
                "-oDir::Cache=" + work,
                "-oDir::Cache::pkgcache=packages.bin",
                "-oAcquire::Languages=none",
                "-oAPT::Architecture=" + architecture.word(),
                "-oAPT::Architectures=" + architecture.word(),
                "-c",
                Files.writeString(work.resolve("apt.conf"), "#clear APT::Update;\n")
                        .toString());
        List<String> update = new ArrayList<>(List.of("apt-get", "-q", "update"));
        update.addAll(aptOptions);
        try {
            run(update, "the package lists cannot be fetched");
        } catch (IOException e) {
            // One broken source fails the update, although the others may have all that is needed.
            if (needs(kernelPackages(), true, OF_KERNEL).isEmpty()) {
                throw e;
            }
        }
    }

    /** These lead to the newest kernel for VMs, on Debian and on Ubuntu. */
    private List<String> kernelPackages() {
        return List.of("linux-image-cloud-" + architecture.word(), "linux-image-virtual");
    }

    private PackageTree download(List<String> programs, String shallow, Consumer<String> say) throws IOException {
        Set<String> packages = new LinkedHashSet<>(kernel());
        packages.addAll(programs);
        packages.addAll(needs(programs, true, OF_LIBRARY));
        packages.add(shallow);
        packages.addAll(needs(List.of(shallow), false, OF_LIBRARY));
        say.accept("fetching " + packages.size() + " packages");
        List<String> download = new ArrayList<>(List.of("apt-get", "-q", "download"));
        download.addAll(aptOptions);
        download.addAll(packages);
        run(download, "the packages cannot be fetched");
        Path tree = work.resolve("tree");
        for (Path each : fetched()) {
            run(List.of("dpkg-deb", "-x", each.toString(), tree.toString()), each + " cannot be unpacked");
        }
        return new PackageTree(tree);
    }

    /** Empty without apt. */
    static Optional<String> installedArchitecture() {
        return QemuCheck.output(List.of("apt-get", "--version"))
                .flatMap(apt -> QemuCheck.output(List.of("dpkg", "--print-architecture")))
                .map(String::strip);
    }

    List<String> kernel() throws IOException {
        for (String kernel : kernelPackages()) {
            List<String> parts = needs(List.of(kernel), true, OF_KERNEL);
            if (!parts.isEmpty()) {
                return parts;
            }
        }
        throw unknown(String.join(" or ", kernelPackages()));
    }

    private static IOException unknown(String name) {
        return new IOException("there is no package " + name + " in the package sources that can be reached");
    }

    /** The matching dependencies of packages; empty if apt does not know them. */
    private List<String> needs(List<String> names, boolean recursive, Pattern wanted) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "LC_ALL=C", aptCache, "depends", "--important"));
        if (recursive) {
            command.add("--recurse");
        }
        command.addAll(aptOptions);
        command.addAll(names);
        try {
            return run(command, "apt-cache failed")
                    .lines()
                    .map(line -> line.replaceFirst("^ +(Pre)?Depends: ", ""))
                    .filter(wanted.asMatchPredicate())
                    .distinct()
                    .toList();
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).endsWith("E: No packages found")) {
                return List.of();
            }
            throw e;
        }
    }

    private List<Path> fetched() throws IOException {
        try (Stream<Path> files = Files.list(work)) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .sorted()
                    .toList();
        }
    }

    /** Gives what a program has written. */
    private String run(List<String> command, String otherwise) throws IOException {
        Path log = work.resolve("log");
        Process process;
        try {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().putAll(Proxies.inLowerCase(System::getenv));
            process = builder.directory(work.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw new IOException(otherwise, e);
        }
        try {
            if (!process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)) {
                throw new IOException(otherwise + ": timed out after " + PATIENCE_MINUTES + " minutes");
            }
            String said = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip();
            if (process.exitValue() != 0) {
                throw new IOException(otherwise + ": " + said.substring(said.lastIndexOf('\n') + 1));
            }
            return said;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
