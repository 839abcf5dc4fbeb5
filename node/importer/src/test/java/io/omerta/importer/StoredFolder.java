package io.omerta.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.protocol.chain.Anchor;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.BlockArchive;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.SegmentVerdict;
import io.omerta.protocol.chain.SegmentVerifier;
import io.omerta.protocol.crypto.CachingVerifier;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A node's folder in one of the archives that releases have written. */
record StoredFolder(Map<String, byte[]> files, String path) {
    private static final Path ARCHIVES = Path.of("../daemon/src/test/resources/io/omerta/node");
    private static final HashDomain SECRET = HashDomain.of("omerta.node.secret");
    private static final JsonMapper JSON = new JsonMapper();

    static StoredFolder of(String archive, String path) {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(Files.newInputStream(ARCHIVES.resolve(archive + "/folders.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new StoredFolder(files, path + "/");
    }

    byte[] bytes(String name) {
        return Objects.requireNonNull(files.get(path + name), path + name);
    }

    JsonNode json(String name) {
        try {
            return JSON.readTree(bytes(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of a file in the format of journals, without a look at its checksums. */
    List<byte[]> entries(String name) {
        ByteBuffer file = ByteBuffer.wrap(bytes(name)).position(8);
        List<byte[]> entries = new ArrayList<>();
        while (file.hasRemaining()) {
            byte[] entry = new byte[file.getInt()];
            file.getInt();
            file.get(entry).getInt();
            entries.add(entry);
        }
        return entries;
    }

    NodeIdentity identity() {
        Signer signer = new Ed25519Signer(KeyPair.ofPrivateKey(
                Base64.getDecoder().decode(json("identity.key").path("secret").asText())));
        Hasher hasher = new Sha256Hasher();
        Hash secret = hasher.hash(SECRET, signer.sign(hasher.hash(SECRET, new Text("secret"))));
        return new NodeIdentity(
                signer,
                hasher,
                new CachingVerifier(new Ed25519Verifier(16), 1_024),
                ByteString.of(secret.toByteArray()));
    }

    Chain firstChain() {
        NodeIdentity self = identity();
        ChainSegment page = ((Parsed.Read<ChainSegment>)
                        ChainSegment.CODEC.parse(entries("chain").get(0)))
                .record();
        SegmentVerdict verdict =
                new SegmentVerifier(self.hasher(), self.verifier()).verify(page, new Anchor.Genesis(self.peerId()));
        Map<Long, Block> archived = new TreeMap<>();
        names("archive/").flatMap(name -> entries("archive/" + name).stream()).forEach(stored -> {
            Block block = ((Parsed.Read<Block>) Block.CODEC.parse(stored)).record();
            archived.put(block.height(), block);
        });
        return Chain.of(((SegmentVerdict.Valid) verdict).segment()).withArchive(new BlockArchive() {
            @Override
            public Block read(long height) {
                return archived.get(height);
            }

            @Override
            public boolean write(List<Block> blocks) {
                throw new AssertionError("an import writes nothing");
            }
        });
    }

    Map<PeerId, Importer.Audit> audits() {
        Map<PeerId, Importer.Audit> audits = new TreeMap<>();
        names("audits/")
                .filter(name -> !name.contains("."))
                .forEach(name -> audits.put(
                        PeerId.ofHex(name),
                        new Importer.Audit(
                                entries("audits/" + name), files.containsKey(path + "audits/" + name + ".read"))));
        return audits;
    }

    private Stream<String> names(String folder) {
        return files.keySet().stream()
                .filter(name -> name.startsWith(path + folder) && !name.endsWith("/"))
                .map(name -> name.substring((path + folder).length()));
    }

    byte[] terms() {
        return entries("terms").get(0);
    }

    /** A folder that release 0.5 has moved keeps its old journal under another name. */
    List<byte[]> journal() {
        return entries(files.containsKey(path + "journal.v2") ? "journal.v2" : "journal");
    }

    Importer read() {
        return read(journal());
    }

    Importer read(List<byte[]> journal) {
        return Importer.read(identity(), firstChain(), terms(), journal);
    }
}
