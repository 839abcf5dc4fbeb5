package io.omerta.node.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * The line of one request, and its share of the heap until it is answered. A short line takes no share, so that it is never refused
 * for the sake of long ones.
 */
final class RequestLine implements AutoCloseable {
    static final int BYTES_MAX = 24 << 20;

    /** A job has up to 100,000 arguments. */
    static final int TOKENS_MAX = 250_000;

    private static final int DEPTH_MAX = 16;
    private static final int SHORT_BYTES_MAX = 16 << 10;

    /** What the heap holds beside the content of a piece or a value. */
    private static final int OVERHEAD_BYTES = 64;

    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(TOKENS_MAX)
                            .maxNestingDepth(DEPTH_MAX)
                            .maxStringLength(BYTES_MAX)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** While a line is parsed, the heap holds it several times over. */
    private static final Object PARSING_LONG = new Object();

    private final Semaphore heapBytes;
    private final List<InputStream> pieces = new ArrayList<>();
    private long bytes;
    private long weightBytes;
    private int takenBytes;

    /** @param heapBytes what all lines together may take */
    RequestLine(Semaphore heapBytes) {
        this.heapBytes = heapBytes;
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    /** @throws NoAnswerException if other requests take the heap */
    void add(byte[] piece) throws NoAnswerException {
        bytes += piece.length;
        if (bytes > BYTES_MAX) {
            throw new InvalidRequestException("a request has at most " + (BYTES_MAX >> 20)
                    + " MiB; split the job, or send its data as input files");
        }
        take(piece.length + OVERHEAD_BYTES);
        pieces.add(new ByteArrayInputStream(piece));
    }

    private void take(long more) throws NoAnswerException {
        weightBytes += more;
        int lacking = Math.toIntExact(Math.max(0, weightBytes - SHORT_BYTES_MAX) - takenBytes);
        if (!heapBytes.tryAcquire(lacking)) {
            throw new NoAnswerException(
                    "the node has no memory for another large request; send it again when others have ended, or send its data as files");
        }
        takenBytes += lacking;
    }

    /** Can be called once. */
    Request bind() throws IOException {
        if (bytes <= SHORT_BYTES_MAX) {
            return parse();
        }
        synchronized (PARSING_LONG) {
            return parse();
        }
    }

    private Request parse() throws IOException {
        JsonNode json;
        try (JsonParser parser = JSON.createParser(new SequenceInputStream(Collections.enumeration(pieces)))) {
            json = JSON.readTree(parser);
            take(bytes <= SHORT_BYTES_MAX ? 0 : parser.currentTokenCount() * OVERHEAD_BYTES);
        } catch (StreamConstraintsException e) {
            throw new InvalidRequestException(
                    "a request has at most " + TOKENS_MAX + " names, values and brackets, nested at most " + DEPTH_MAX
                            + " deep; split the job, or send its data as input files",
                    e);
        } catch (JsonProcessingException e) {
            throw new InvalidRequestException("a request is one line of JSON: " + e.getOriginalMessage(), e);
        } finally {
            pieces.clear();
        }
        return Commands.read(json == null ? MissingNode.getInstance() : json);
    }

    /** Gives its share back. */
    @Override
    public void close() {
        pieces.clear();
        heapBytes.release(takenBytes);
        takenBytes = 0;
    }
}
