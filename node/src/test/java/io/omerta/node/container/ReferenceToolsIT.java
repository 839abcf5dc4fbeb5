package io.omerta.node.container;

import static io.omerta.node.container.TestImage.assertRefused;
import static io.omerta.node.container.TestImage.tar;
import static io.omerta.node.container.TestImage.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import io.omerta.node.machine.RootDisk;
import io.omerta.node.platform.Architecture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares root disks with what umoci unpacks, and pulls from docker-registry on loopback. */
class ReferenceToolsIT {
    private static final String COMPARE =
            """
        cd "$0"; umask 022
        umoci raw unpack --rootless --image image:1 expected
        (umask 0; unsquashfs -q -n -d actual disk); rm actual/.omerta-image
        for tree in expected actual; do
            (cd $tree; find . -mindepth 1 -type d -printf '%p %m\\n' -o -type l -printf '%p %l\\n' -o -printf '%p %y %m %n %Ts\\n'
             find . -type f -exec cksum {} +) | sort > $tree.txt
        done
        diff -a expected.txt actual.txt
        """;

    private static final String UNUSUAL_FILES =
            """
        cd "$0"; mkdir files; cd files; long=$(printf 'n%.0s' $(seq 150))
        echo 1 > $long; ln $long z; ln -s /$long link; ln link link2; chmod 4711 z; mkfifo pipe; mkdir -m 1777 shared
        echo 2 > "$(printf 'latin\\351')"; echo 3 > "$(printf 'utf\\303\\251')"; echo 4 > 'a\\b c'
        truncate -s 100K sparse; echo 5 >> sparse
        tar $1 --owner=root:3000000 --mtime=@1000000000 -cf ../layer .
        """;

    @TempDir
    private Path folder;

    private String shell(String script, String argument) throws Exception {
        Process process = new ProcessBuilder("sh", "-ec", script, folder.toString(), argument)
                .redirectErrorStream(true)
                .start();
        String output = text(process.getInputStream().readAllBytes());
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private void compare(byte[]... layers) throws Exception {
        Guests.program("umoci", "umoci");
        RootDisk.packContainer(
                new TestImage(Map.of(), "gz", layers).layout(folder.resolve("image")), folder.resolve("disk"));
        shell(COMPARE, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--format=gnu", "--format=pax --sparse"})
    void unusualFilesMatchUmoci(String options) throws Exception {
        shell(UNUSUAL_FILES, options);
        compare(Files.readAllBytes(folder.resolve("layer")));
        assertTrue(shell("unsquashfs -lln \"$0/disk\" z", "").contains(" 3000000/"));
    }

    @Test
    void theSameImageGivesTheSameDiskLater() throws Exception {
        compare(tar("d/a=1"));
        Thread.sleep(1_100);
        RootDisk.packContainer(folder.resolve("image"), folder.resolve("later"));
        assertEquals(-1, Files.mismatch(folder.resolve("disk"), folder.resolve("later")));
    }

    @Test
    void binaryAttributesSurvive() throws Exception {
        String name = "n".repeat(150);
        ByteArrayOutputStream layer = new ByteArrayOutputStream();
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(layer);
                Spool spool = new Spool()) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            new Inode(
                            TarConstants.LF_NORMAL,
                            0644,
                            0,
                            0,
                            0,
                            0,
                            0,
                            "",
                            "28 SCHILY.xattr.user.a=\377\0\200\n\n",
                            Spool.Span.EMPTY)
                    .write(name, null, spool, out);
        }
        compare(layer.toByteArray());
        assertEquals("\377\0\200\n", text((byte[]) Files.getAttribute(folder.resolve("actual/" + name), "user:a")));
    }

    /** Forty folders each get a random history of five layers. */
    @Test
    void randomLayersMatchUmoci() throws Exception {
        List<String> changes = List.of(
                "@/d/a=#",
                "@/d/a=# @/h#&@/d/a",
                "@/d/.wh.a=",
                "@/.wh.d= @/d/",
                "@/d/.wh..wh..opq= @/d/n#=#",
                "@/l/b#=#",
                "@/l/.wh.a=",
                "@/l>/@/d",
                "@/l/",
                "@/d/a/ @/d/a/x#=#",
                "@/d/a>../h",
                "@/h=#",
                "@/k#&@/h");
        Random random = new Random(2);
        byte[][] layers = new byte[6][];
        for (int layer = 0; layer < layers.length; layer++) {
            List<String> entries = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                String change =
                        layer == 0 ? "@/ @/d/ @/d/a=# @/h&@/d/a @/l>d" : changes.get(random.nextInt(changes.size()));
                entries.addAll(List.of(
                        change.replace("@", "f" + i).replace("#", "" + layer).split(" ")));
            }
            layers[layer] = tar(entries.toArray(String[]::new));
        }
        compare(layers);
    }

    private static String upload(String method, String address, String type, byte[] body) throws IOException {
        HttpURLConnection request =
                (HttpURLConnection) URI.create(address).toURL().openConnection();
        request.setRequestMethod(method);
        request.setRequestProperty("Content-Type", type);
        request.setDoOutput(true);
        request.getOutputStream().write(body);
        request.getInputStream().close();
        return request.getHeaderField("Location");
    }

    @Test
    void aDigestKeepsItsImageWhenTheTagMoves() throws Exception {
        Guests.program("docker-registry", "docker-registry");
        Path config = Files.writeString(
                folder.resolve("config.yml"), "version: 0.1\nhttp: {addr: '127.0.0.1:0'}\nstorage: {inmemory: {}}\n");
        Path log = folder.resolve("log");
        Process server = new ProcessBuilder("docker-registry", "serve", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Matcher listening =
                    Pattern.compile("listening on (127.0.0.1:[0-9]+)").matcher("");
            for (int i = 0; !listening.reset(Files.readString(log)).find(); i++) {
                assertTrue(server.isAlive() && i < 600, Files.readString(log));
                Thread.sleep(100);
            }
            String tag = listening.group(1) + "/app:1";
            push(tag, "a=old");
            String pinned = resolve(tag).source();
            push(tag, "a=new");
            assertEquals("a=new", TestImage.files(resolve(tag).image()));
            assertEquals("a=old", TestImage.files(resolve(pinned).image()));
            assertRefused("has no manifest 12", () -> resolve(tag + "2"));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private Registry.Pinned resolve(String reference) throws IOException {
        LayerCache empty = new LayerCache(Files.createTempDirectory(folder, "layers"), line -> {});
        return new Registry(ImageReference.parse(reference), Map.of(), empty, line -> {}).resolve(Architecture.AMD64);
    }

    private static void push(String tag, String file) throws IOException {
        TestImage image = new TestImage(Map.of(), "zstd", tar(file));
        URI base = ImageReference.parse(tag).address();
        String binary = "application/octet-stream";
        for (Map.Entry<String, byte[]> blob : image.blobs.entrySet()) {
            if (blob.getKey().equals(image.manifest.get("digest"))) {
                upload(
                        "PUT",
                        base + "manifests/" + blob.getKey(),
                        TestImage.TYPE + "manifest.v1+json",
                        blob.getValue());
            } else {
                upload(
                        "PUT",
                        upload("POST", base + "blobs/uploads/", binary, new byte[0]) + "&digest=" + blob.getKey(),
                        binary,
                        blob.getValue());
            }
        }
        upload("PUT", base + "manifests/1", TestImage.TYPE + "index.v1+json", image.index("linux/amd64"));
    }
}
