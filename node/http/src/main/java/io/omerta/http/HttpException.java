package io.omerta.http;

import java.io.IOException;
import java.net.URI;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A request has failed. The message names the server, the problem and, if there is one, the remedy; it holds no secret. */
public final class HttpException extends IOException {
    private static final long serialVersionUID = 1;

    /** Whether another attempt may help. */
    public enum Kind {
        /** A busy server, a timeout or a broken connection. */
        TRANSIENT,
        /** No connection to a server that has never answered, whose name or port is more likely wrong than busy. */
        UNREACHABLE,
        /** A refusal, or a server that cannot be trusted. */
        LASTING,
        /** The user's own mistake: an unusable proxy or its login, or a header that HTTP does not allow. */
        INVALID
    }

    private final Kind kind;
    private final String server;
    private final String problem;
    private final String remedy;
    private final long retryAfterMillis;

    /** @param problem in words that follow the server's name */
    public HttpException(Kind kind, URI address, String problem, String remedy, @Nullable Throwable cause) {
        this(kind, server(address), problem, remedy, 0, cause);
    }

    HttpException(
            Kind kind, String server, String problem, String remedy, long retryAfterMillis, @Nullable Throwable cause) {
        super(server + " " + problem + (remedy.isEmpty() ? "" : "; " + remedy), cause);
        this.kind = kind;
        this.server = server;
        this.problem = problem;
        this.remedy = remedy;
        this.retryAfterMillis = retryAfterMillis;
    }

    static String server(URI address) {
        return String.valueOf(address.getRawAuthority()).replaceFirst(".*@", "");
    }

    public Kind kind() {
        return kind;
    }

    /** Whether the request's own timeout ran out. */
    public boolean isLate() {
        return getCause() instanceof TimeoutException;
    }

    /** The message without the server's name, for a caller that has its own. */
    public String problemAndRemedy() {
        return problem + (remedy.isEmpty() ? "" : "; " + remedy);
    }

    /** The same failure with a further way out. */
    public HttpException or(String alternative) {
        return new HttpException(
                kind,
                server,
                problem,
                remedy.isEmpty() ? alternative : remedy + ", or " + alternative,
                retryAfterMillis,
                this);
    }

    String withoutRemedy() {
        return server + " " + problem;
    }

    long retryAfterMillis() {
        return retryAfterMillis;
    }
}
