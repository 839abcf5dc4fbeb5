package io.omerta.node.egress;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Answers one request of a machine for its {@link StartData} or an {@link OfferedFile}, as HTTP/1.0. */
final class StartDataPump implements Pump {
    private static final int REQUEST_BYTES_MAX = 8 << 10;
    private static final Pattern GET = Pattern.compile("GET (\\S+) HTTP/1\\.[01]\r\n");

    private final Stream stream;
    private final StartData data;
    private @Nullable ByteBuffer answer;
    private final Supplier<Optional<OfferedFile>> offered;
    private final Executor loop;
    private @Nullable FilePump download;

    StartDataPump(Stream stream, StartData data, Supplier<Optional<OfferedFile>> offered, Executor loop) {
        this.offered = offered;
        this.loop = loop;
        this.stream = stream;
        this.data = data;
    }

    @Override
    public void changed() {
        if (!stream.isOpen()) {
            return;
        }
        if (answer == null) {
            ByteBuffer head = stream.peek(0, Math.min(REQUEST_BYTES_MAX, stream.readable()));
            String request = new String(head.array(), StandardCharsets.ISO_8859_1);
            if (!request.contains("\r\n\r\n") && request.length() < REQUEST_BYTES_MAX && !stream.hasWholeContent()) {
                return;
            }
            answer = answer(request);
        }
        stream.consume(stream.readable());
        if (download != null) {
            download.changed();
        } else if (stream.writeWhatFits(answer)) {
            stream.end();
        }
    }

    private ByteBuffer answer(String request) {
        Matcher get = GET.matcher(request);
        if (!get.lookingAt()) {
            return answer("400 Bad Request", "");
        }
        Optional<OfferedFile> asked = get.group(1).equals(OfferedFile.PATH) ? offered.get() : Optional.empty();
        if (asked.isPresent()) {
            try {
                download = new FilePump(stream, asked.get(), loop);
                return ByteBuffer.allocate(0);
            } catch (IOException e) {
                return answer("500 Internal Server Error", "");
            }
        }
        String file = data.file(get.group(1));
        return file == null ? answer("404 Not Found", "") : answer("200 OK", file);
    }

    private static ByteBuffer answer(String status, String content) {
        int bytes = content.getBytes(StandardCharsets.UTF_8).length;
        return StandardCharsets.UTF_8.encode(
                "HTTP/1.0 " + status + "\r\nContent-Length: " + bytes + "\r\n\r\n" + content);
    }

    @Override
    public void lost(Stream lost, Reason reason) {
        if (download != null) {
            download.lost(lost, reason);
        }
    }

    @Override
    public boolean isOver() {
        return stream.isOver();
    }
}
