package io.omerta.node.container;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;

/**
 * A manifest, configuration or layer, wherever it is stored.
 *
 * @param digest empty if unknown
 * @param bytes negative if unknown
 */
record Blob(String name, String digest, long bytes, Opener opener) {
    static final JsonMapper JSON = new JsonMapper();
    static final int JSON_BYTES_MAX = 4 << 20;

    interface Opener {
        InputStream open() throws IOException;
    }

    /** Finds content by digest. */
    interface Store {
        InputStream open(String digest) throws IOException;

        /** The same for content whose size is stated; negative if it is not. */
        default InputStream open(String digest, long bytes) throws IOException {
            return open(digest);
        }
    }

    /** Parsed JSON and the digest of its bytes. */
    record Document(JsonNode json, String digest) {}

    static Blob of(JsonNode descriptor, Store store) throws IOException {
        String digest = descriptor.path("digest").asText();
        if (!digest.matches(DigestStream.DIGEST)) {
            throw new IOException("its manifest has \"" + digest + "\" in place of a sha256 or sha512 digest");
        }
        long bytes = descriptor.path("size").asLong(-1);
        return new Blob(digest, digest, bytes, () -> store.open(digest, bytes));
    }

    DigestStream open(long bytesMax) throws IOException {
        return new DigestStream(opener.open(), digest, bytes <= 0 ? bytesMax : Math.min(bytes, bytesMax));
    }

    Document read() throws IOException {
        try (DigestStream in = open(JSON_BYTES_MAX)) {
            byte[] content = in.readAllBytes();
            String actual = in.verify();
            return new Document(JSON.readTree(content), actual);
        } catch (JsonProcessingException e) {
            throw new IOException(name + " is not valid JSON", e);
        }
    }
}
