package io.omerta.node.portmap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpMessage;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.message.BasicLineParser;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;
import org.apache.hc.core5.util.CharArrayBuffer;

/** HTTP with a router: no proxy, and a connection for each request, because routers close theirs without saying so. */
final class RouterHttp {
    private static final int BODY_BYTES_MAX = 64 << 10;
    private static final long SECONDS_MAX = 5;
    private static final Http1Config LIMITS =
            Http1Config.custom().setMaxHeaderCount(64).setMaxLineLength(4_096).build();

    /** A line that is no header does not spoil the answer. */
    private static final class TolerantLines extends BasicLineParser {
        @Override
        public Header parseHeader(CharArrayBuffer line) {
            try {
                return super.parseHeader(line);
            } catch (ParseException e) {
                return new BasicHeader("Ignored", "");
            }
        }
    }

    private RouterHttp() {}

    /** A POST, or a GET if the body is empty. */
    static Gateway.Reply send(URI uri, Map<String, String> headers, String body) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        AtomicBoolean late = new AtomicBoolean();
        // A socket's own timeout starts anew with each byte.
        CompletableFuture<Void> deadline = CompletableFuture.runAsync(
                () -> {
                    late.set(true);
                    Closer.closeQuietly(socket);
                },
                CompletableFuture.delayedExecutor(SECONDS_MAX, TimeUnit.SECONDS, Runnable::run));
        int status;
        byte[] content;
        try {
            socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort() < 0 ? 80 : uri.getPort()));
            DefaultBHttpClientConnection connection = new DefaultBHttpClientConnection(
                    LIMITS,
                    null,
                    null,
                    RouterHttp::length,
                    null,
                    null,
                    limits -> new DefaultHttpResponseParser(LIMITS, new TolerantLines(), null));
            connection.bind(socket);
            ClassicHttpResponse response = new HttpRequestExecutor()
                    .execute(request(uri, headers, body), connection, HttpCoreContext.create());
            status = response.getCode();
            HttpEntity entity = response.getEntity();
            content = entity == null ? new byte[0] : read(entity.getContent());
        } catch (IOException | HttpException | IllegalArgumentException e) {
            throw new IOException(
                    late.get() ? "no complete answer within " + SECONDS_MAX + " s" : "the HTTP request failed", e);
        } finally {
            deadline.cancel(false);
            socket.close();
        }
        if (content.length > BODY_BYTES_MAX) {
            throw new IOException("its answer is longer than " + (BODY_BYTES_MAX >> 10) + " KiB");
        }
        return new Gateway.Reply(status, new String(content, UTF_8));
    }

    private static ClassicHttpRequest request(URI uri, Map<String, String> headers, String body) {
        ClassicHttpRequest request = new BasicClassicHttpRequest(body.isEmpty() ? "GET" : "POST", uri);
        request.addHeader("Host", uri.getRawAuthority());
        request.addHeader("User-Agent", "Omerta UPnP/1.1");
        request.addHeader("Connection", "close");
        headers.forEach(request::addHeader);
        if (!body.isEmpty()) {
            byte[] bytes = body.getBytes(UTF_8);
            request.addHeader("Content-Length", bytes.length);
            request.setEntity(new ByteArrayEntity(bytes, null));
        }
        return request;
    }

    /** Of several lengths the first counts. */
    private static long length(HttpMessage answer) throws HttpException {
        Header first = answer.getFirstHeader("Content-Length");
        if (first != null) {
            answer.removeHeaders(first.getName());
            answer.addHeader(first);
        }
        return DefaultContentLengthStrategy.INSTANCE.determineLength(answer);
    }

    /** Stops soon after the limit. */
    private static byte[] read(InputStream in) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        byte[] part = new byte[4_096];
        try {
            for (int count = 0; count >= 0 && content.size() <= BODY_BYTES_MAX; ) {
                count = in.read(part);
                content.write(part, 0, Math.max(count, 0));
            }
        } catch (ConnectionClosedException | MalformedChunkCodingException shorterThanAnnounced) {
            // The status still counts, and so does what has arrived.
        }
        return content.toByteArray();
    }
}
