package io.omerta.node.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in a line what an image has: its system, and the well-known programs among its files. */
public final class ImageContents {
    public static final String OF_SMALL = "BusyBox: sh, awk, wget without TLS; no Python, compiler or package manager";

    private static final List<String> PROGRAMS = List.of(
            ("sh bash python3 python pip uv conda node npm go cargo java mvn gcc g++ make Rscript julia ruby perl php dotnet git curl wget"
                            + " apt-get apk dnf")
                    .split(" ", -1));

    private static final Pattern SYSTEM = Pattern.compile("(?m)^PRETTY_NAME=\"?([\\w ./()+-]{1,60})");
    private static final Pattern PATH = Pattern.compile("'PATH=([^']*)'");
    private static final String USUAL_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** By root disk, whose name is its hash. */
    private final Map<Path, String> known = new ConcurrentHashMap<>();

    private final ImageStore store;

    public ImageContents(ImageStore store) {
        this.store = store;
    }

    public String of(Image image) {
        if (image.isCloud()) {
            return "a cloud image, with its own kernel and services";
        }
        return image.part(Image.Role.ROOT)
                .map(root -> known.computeIfAbsent(store.file(root), ImageContents::ofDisk))
                .orElseGet(() -> SmallImage.isCurrent(store, image)
                        ? OF_SMALL
                        : "a kernel and an initramfs of its own, or an older small image");
    }

    private static String ofDisk(Path disk) {
        Optional<String> release = read(disk, "etc/os-release");
        String path = read(disk, ".omerta-image")
                .flatMap(settings -> group(PATH, settings))
                .orElse(USUAL_PATH);
        List<String> list = new ArrayList<>(List.of("unsquashfs", "-no-wildcards", "-d", "", "-l", disk.toString()));
        Stream.of(path.split(":", -1))
                .filter(folder -> folder.matches("(/[\\w.+-]+)+"))
                .forEach(folder -> PROGRAMS.forEach(program -> list.add(folder + "/" + program)));
        return QemuCheck.output(list)
                .map(files -> release.flatMap(text -> group(SYSTEM, text)).orElse("Linux") + ": "
                        + programsAmong(files.lines()))
                .orElse("a disk whose files cannot be listed here");
    }

    private static Optional<String> read(Path disk, String file) {
        return QemuCheck.output(List.of(
                "sh", "-c", "unsquashfs -cat \"$0\" \"$1\" 2>/dev/null | head -c 65536", disk.toString(), file));
    }

    private static Optional<String> group(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).findFirst();
    }

    private static String programsAmong(Stream<String> paths) {
        Set<String> names = paths.filter(path -> path.lastIndexOf('/') > 0)
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
        String found = PROGRAMS.stream().filter(names::contains).collect(Collectors.joining(", "));
        return found.isEmpty() ? "no shell or well-known program of its own" : found;
    }
}
