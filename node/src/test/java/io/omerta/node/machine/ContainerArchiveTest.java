package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerArchiveTest {
    /** Two layers, the second one packed, in both layouts. */
    private static final String BUILD =
            """
        cd "$0"; long=$(printf 'n%.0s' $(seq 150))
        mkdir -p a/bin a/gone a/opaque a/file b/opaque blobs/sha256
        for f in bin/sh changed gone/x gone-not opaque/old file/x $long; do echo old > a/$f; done
        ln a/bin/sh a/bin/zsh
        for f in changed .wh.gone opaque/+new opaque/.wh..wh..opq file .wh.$long $1; do mkdir -p b/bin; echo new > b/$f; done
        blob() { sum=$(sha256sum < $1 | cut -c1-64); mv $1 blobs/sha256/$sum; echo $sum; }
        tar -C a --sort=name --format=gnu --owner=4321 -cf one .; one=$(blob one)
        tar -C b --sort=name --format=pax -czf two .; two=$(blob two)
        echo '{"architecture": "'$2'"}' > c; c=$(blob c)
        echo '{"config": {"digest": "sha256:'$c'"}, "layers": [{"digest": "sha256:'$one'"}, {"digest": "sha256:'$two'"}]}' > m
        echo '{"manifests": [{"digest": "sha256:'$(blob m)'"}]}' > index.json
        echo '[{"Config": "blobs/sha256/'$c'", "Layers": ["blobs/sha256/'$one'", "blobs/sha256/'$two'"]}]' > manifest.json
        tar -cf oci index.json blobs; tar -cf docker manifest.json blobs; tar -cf export a
        head -c 700 oci > short; sed s/old$/odd/ oci > damaged
        """;

    @TempDir
    private Path folder;

    private String pack(String archive, String changed, String architecture) throws IOException {
        Guests.program("mksquashfs", "-version", "squashfs-tools");
        assertTrue(Guests.succeeds("sh", "-ec", BUILD, folder, changed, architecture));
        RootDisk.packContainer(folder.resolve(archive), folder.resolve("disk"));
        return folder.resolve("disk").toString();
    }

    private static String output(String... command) {
        return QemuCheck.output(List.of(command)).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"oci", "docker"})
    void laterLayersChangeAndHideWhatEarlierOnesHave(String layout) throws IOException {
        String disk = pack(layout, "", "amd64");
        assertEquals(
                List.of(
                        "",
                        "/.omerta-image",
                        "/bin",
                        "/bin/sh",
                        "/bin/zsh",
                        "/changed",
                        "/file",
                        "/gone-not",
                        "/opaque",
                        "/opaque/+new"),
                output("unsquashfs", "-l", disk)
                        .replace("squashfs-root", "")
                        .lines()
                        .toList());
        assertEquals("new\nold\n", output("unsquashfs", "-cat", disk, "changed", "bin/zsh"));
        assertTrue(output("unsquashfs", "-lln", disk, "gone-not").contains(" 4321/"), "files keep their owners");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bin/.wh.sh", "bin/sh"})
    void aHardLinkKeepsItsContentWhenItsFirstNameIsRemovedOrReplaced(String changed) throws IOException {
        assertEquals("old\n", output("unsquashfs", "-cat", pack("oci", changed, "amd64"), "bin/zsh"));
    }

    @ParameterizedTest
    @CsvSource({
        "oci, '', arm64, VMs are amd64",
        "export, '', amd64, it lacks the file index.json",
        "short, '', amd64, it is cut short",
        "damaged, '', amd64, wrong digest",
        "index.json, '', amd64, it is not a tar archive"
    })
    void whatCannotBecomeAMachineIsRefused(String archive, String changed, String architecture, String reason) {
        Guests.program("mksquashfs", "-version", "squashfs-tools");
        String said = String.valueOf(assertThrows(IOException.class, () -> pack(archive, changed, architecture))
                .getMessage());
        assertTrue(said.contains(reason), said);
    }
}
