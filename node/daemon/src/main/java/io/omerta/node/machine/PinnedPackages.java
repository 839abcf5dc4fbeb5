package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The Debian packages of the small image, pinned by SHA-256. They need no apt, and their mirror need not be trusted. */
record PinnedPackages(URI mirror, List<Pin> pins) {
    static final String MIRROR_VARIABLE = "OMERTA_DEBIAN_MIRROR";

    /** Unlike a mirror, it keeps packages that were replaced. */
    private static final String SNAPSHOTS = "https://snapshot.debian.org/archive/debian/";

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int BYTES_PER_SECOND_MIN = 8 << 10;
    private static final int PROGRESS_BYTES = 8 << 20;
    private static final int ATTEMPTS = 3;

    /** @param path below the root of a mirror */
    record Pin(String sha256, long bytes, String path) {
        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /** Trying again would not help. */
    private static final class LastingException extends IOException {
        private static final long serialVersionUID = 1;

        LastingException(String message) {
            super(message);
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

    /** @param work an empty folder */
    PackageTree fetch(Path work, Consumer<String> say) throws IOException {
        say.accept("fetching " + summary());
        Path file = work.resolve("package.deb");
        Path tree = work.resolve("tree");
        for (Pin pin : pins) {
            say.accept("  " + pin.name());
            downloadWithRetries(pin, file, say);
            DebianArchive.unpack(file, tree);
        }
        return new PackageTree(tree);
    }

    private void downloadWithRetries(Pin pin, Path file, Consumer<String> say) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                download(pin, file, say);
                return;
            } catch (IOException e) {
                String reason = e instanceof UnknownHostException ? "the host name is not found" : e.getMessage();
                if (attempt == ATTEMPTS
                        || e instanceof LastingException
                        || Thread.currentThread().isInterrupted()) {
                    throw new IOException(
                            "cannot fetch " + pin.name() + " from " + mirror + ": " + reason
                                    + "; try another source with \"omerta machine image make --mirror URL\", or "
                                    + DebianPackages.ELSEWHERE,
                            e);
                }
                say.accept("    " + reason + "; trying again");
            }
        }
    }

    private void download(Pin pin, Path file, Consumer<String> say) throws IOException {
        // Some mirrors read a plus sign as a space.
        HttpURLConnection request = (HttpURLConnection)
                mirror.resolve(pin.path().replace("+", "%2B")).toURL().openConnection();
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setRequestProperty("User-Agent", "omerta");
        try (OutputStream out = Files.newOutputStream(file)) {
            int status = request.getResponseCode();
            if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw new IOException("HTTP " + status);
            } else if (status == HttpURLConnection.HTTP_NOT_FOUND) {
                throw new LastingException("HTTP 404: the URL is wrong, or the mirror has dropped this version");
            } else if (status != HttpURLConnection.HTTP_OK) {
                throw new LastingException(
                        "HTTP " + status + (status / 100 == 3 ? ", a redirect between http and https" : ""));
            }
            copy(pin, request.getInputStream(), out, say);
        } finally {
            request.disconnect();
        }
    }

    private static void copy(Pin pin, InputStream in, OutputStream out, Consumer<String> say) throws IOException {
        MessageDigest digest = ImageStore.sha256();
        byte[] buffer = new byte[64 << 10];
        long began = System.nanoTime();
        long bytes = 0;
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            bytes += length;
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted");
            }
            if (bytes > pin.bytes()) {
                throw new LastingException("it is longer than the pinned " + pin.bytes() + " bytes");
            }
            if ((System.nanoTime() - began) / 1_000_000 > TIMEOUT_MILLIS + 1_000 * bytes / BYTES_PER_SECOND_MIN) {
                throw new LastingException("it arrives at less than " + (BYTES_PER_SECOND_MIN >> 10) + " KiB/s");
            }
            if (bytes % PROGRESS_BYTES < length) {
                say.accept("    " + (bytes >> 20) + " of " + (pin.bytes() >> 20) + " MiB");
            }
            digest.update(buffer, 0, length);
            out.write(buffer, 0, length);
        }
        if (bytes < pin.bytes()) {
            throw new IOException("it ends after " + bytes + " of " + pin.bytes() + " bytes");
        }
        String actual = HexFormat.of().formatHex(digest.digest());
        if (!actual.equals(pin.sha256())) {
            throw new LastingException("its SHA-256 is " + actual + ", not the pinned " + pin.sha256());
        }
    }
}
