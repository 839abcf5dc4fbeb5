package io.omerta.node.egress;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Answers one request of a machine for its {@link StartData}, as HTTP/1.0. */
final class StartDataPump implements Pump {
    private static final int REQUEST_BYTES_MAX = 8 << 10;
    private static final Pattern GET = Pattern.compile("GET (\\S+) HTTP/1\\.[01]\r\n");

    private final Stream stream;
    private final StartData data;
    private @Nullable ByteBuffer answer;

    StartDataPump(Stream stream, StartData data) {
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
        if (stream.writeWhatFits(answer)) {
            stream.end();
        }
    }

    private ByteBuffer answer(String request) {
        Matcher get = GET.matcher(request);
        if (!get.lookingAt()) {
            return answer("400 Bad Request", "");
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
        // Nothing else is open.
    }

    @Override
    public boolean isOver() {
        return stream.isOver();
    }
}
