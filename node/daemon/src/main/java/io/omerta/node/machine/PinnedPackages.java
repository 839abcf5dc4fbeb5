package io.omerta.node.machine;

import io.omerta.http.Http;
import io.omerta.http.HttpException;
import io.omerta.http.Request;
import io.omerta.http.Response;
import io.omerta.http.Retries;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The Debian packages of the small image, pinned by SHA-256. They need no apt, and their mirror need not be trusted. */
record PinnedPackages(URI mirror, List<Pin> pins) {
    static final String MIRROR_VARIABLE = "OMERTA_DEBIAN_MIRROR";

    /** Unlike a mirror, it keeps packages that were replaced. */
    private static final String SNAPSHOTS = "https://snapshot.debian.org/archive/debian/";

    private static final int GRACE_MILLIS = 60_000;
    private static final int BYTES_PER_SECOND_MIN = 8 << 10;
    private static final int PROGRESS_BYTES = 8 << 20;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /** A younger file may be another process's download. */
    private static final Duration STRAY_KEPT = Duration.ofDays(1);

    /** @param path below the root of a mirror */
    record Pin(String sha256, long bytes, String path) {
        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /** @param mirror empty for Debian's snapshot archive */
    static PinnedPackages of(Architecture architecture, String mirror) throws IOException {
        try (InputStream list = Objects.requireNonNull(
                PinnedPackages.class.getResourceAsStream("packages-" + architecture.word() + ".txt"))) {
            List<String> lines = new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
            return new PinnedPackages(
                    root(mirror.isEmpty() ? SNAPSHOTS + lines.get(0) : mirror),
                    lines.stream()
                            .skip(1)
                            .map(line -> line.split(" ", -1))
                            .map(words -> new Pin(words[0], Long.parseLong(words[1]), words[2]))
                            .toList());
        }
    }

    private static URI root(String mirror) throws IOException {
        String expected =
                "a mirror is the http or https URL, without a login, of the folder that holds Debian's \"pool\","
                        + " such as https://mirror.example/debian";
        try {
            URI root = new URI(mirror.endsWith("/") ? mirror : mirror + "/");
            if (!mirror.matches("https?://[^@?#]+") || root.getHost() == null || root.getPort() > 0xffff) {
                throw new IOException(expected);
            }
            return root;
        } catch (URISyntaxException e) {
            throw new IOException(expected); // without the cause, which may quote a password
        }
    }

    /** How much is fetched, and from where. */
    String summary() {
        return pins.size() + " Debian packages ("
                + (pins.stream().mapToLong(Pin::bytes).sum() >> 20) + " MiB) from " + mirror.getAuthority();
    }

    /**
     * @param kept holds each verified package under its SHA-256, so that a new start downloads only what is missing
     * @param work an empty folder
     */
    PackageTree fetch(Http http, Retries.Pause pause, Path kept, Path work, Consumer<String> say) throws IOException {
        say.accept("fetching " + summary());
        deleteStrays(Files.createDirectories(kept));
        Path tree = work.resolve("tree");
        for (Pin pin : pins) {
            Path file = kept.resolve(pin.sha256());
            if (isWhole(pin, file)) {
                say.accept("  " + pin.name() + " (already downloaded)");
            } else {
                say.accept("  " + pin.name());
                obtain(http, pause, pin, file, line -> say.accept("    " + line));
            }
            DebianArchive.unpack(file, tree);
        }
        return new PackageTree(tree);
    }

    /** Deletes the packages of other releases, and what a killed process has left. */
    private void deleteStrays(Path kept) throws IOException {
        long oldMillis = Instant.now().minus(STRAY_KEPT).toEpochMilli();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(kept)) {
            for (Path file : files) {
                if (pins.stream().noneMatch(pin -> file.endsWith(pin.sha256()))
                        && file.toFile().lastModified() < oldMillis) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private static boolean isWhole(Pin pin, Path file) {
        MessageDigest digest = ImageStore.sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digest.digest()).equals(pin.sha256());
        } catch (IOException missing) {
            return false;
        }
    }

    private void obtain(Http http, Retries.Pause pause, Pin pin, Path file, Consumer<String> say) throws IOException {
        Path draft = Files.createTempFile(file.resolveSibling(""), "package", ".draft");
        try {
            DurableFile.commit(new Retries(say, pause).run(() -> download(http, pin, draft, say)), file);
        } catch (IOException e) {
            throw new IOException(
                    "cannot fetch " + pin.name() + " from " + mirror + ": " + FileTrouble.describe(e)
                            + "; try another source with \"omerta machine image make --mirror URL\", or "
                            + DebianPackages.ELSEWHERE,
                    e);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private Path download(Http http, Pin pin, Path file, Consumer<String> say) throws IOException {
        // Some mirrors read a plus sign as a space.
        Request request = Request.get(mirror.resolve(pin.path().replace("+", "%2B")));
        try (Response response = http.follow(request, Http::next);
                OutputStream out = Files.newOutputStream(file)) {
            if (response.status() != OK) {
                throw response.refusal(
                        response.status() == NOT_FOUND
                                ? "the URL is wrong, or the mirror has dropped this version"
                                : response.retryAfterMillis() > 0 ? response.tryAgain() : "");
            }
            copy(pin, response, out, say);
        }
        return file;
    }

    private static void copy(Pin pin, Response response, OutputStream out, Consumer<String> say) throws IOException {
        InputStream in = response.body();
        MessageDigest digest = ImageStore.sha256();
        byte[] buffer = new byte[64 << 10];
        long began = System.nanoTime();
        long bytes = 0;
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            bytes += length;
            if (bytes > pin.bytes()) {
                throw new IOException("it is longer than the pinned " + pin.bytes() + " bytes");
            }
            if ((System.nanoTime() - began) / 1_000_000 > GRACE_MILLIS + 1_000 * bytes / BYTES_PER_SECOND_MIN) {
                throw new IOException("it arrives at less than " + (BYTES_PER_SECOND_MIN >> 10) + " KiB/s");
            }
            if (bytes % PROGRESS_BYTES < length) {
                say.accept((bytes >> 20) + " of " + (pin.bytes() >> 20) + " MiB");
            }
            digest.update(buffer, 0, length);
            out.write(buffer, 0, length);
        }
        if (bytes < pin.bytes()) {
            throw new HttpException(
                    HttpException.Kind.TRANSIENT,
                    response.address(),
                    "broke off after " + bytes + " of " + pin.bytes() + " bytes",
                    "",
                    null);
        }
        String actual = HexFormat.of().formatHex(digest.digest());
        if (!actual.equals(pin.sha256())) {
            throw new IOException("its SHA-256 is " + actual + ", not the pinned " + pin.sha256());
        }
    }
}
