package io.omerta.http;

import io.omerta.http.rules.ServerReason;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A GET, or a POST if it has a body.
 *
 * @param timeoutMillis for the whole response; 0 limits only the server's silence
 * @param secrets never quoted from an error
 */
public record Request(
        URI address, Map<String, String> headers, @Nullable String body, long timeoutMillis, List<String> secrets) {
    private static final String AUTHORIZATION = "Authorization";

    public static Request get(URI address) {
        return new Request(address, Map.of(), null, 0, List.of());
    }

    public static Request post(URI address, String contentType, String body) {
        return new Request(address, Map.of("Content-Type", contentType), body, 0, List.of());
    }

    /** Sets a header; an empty value removes it. */
    public Request with(String name, String value) {
        Map<String, String> changed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        changed.putAll(headers);
        changed.compute(name, (key, old) -> value.isEmpty() ? null : value);
        Request request = new Request(address, changed, body, timeoutMillis, secrets);
        return name.equalsIgnoreCase(AUTHORIZATION) ? request.hiding(value.replaceFirst("^\\w+ ", "")) : request;
    }

    public Request within(long millis) {
        return new Request(address, headers, body, millis, secrets);
    }

    public Request hiding(String secret) {
        List<String> more = new ArrayList<>(secrets);
        more.add(secret);
        return new Request(address, headers, body, timeoutMillis, List.copyOf(more));
    }

    /** Files often come from a storage service, which must not see the credentials. */
    Request redirectedTo(URI other) {
        Request moved = new Request(other, headers, body, timeoutMillis, secrets);
        return hasOriginOf(other) ? moved : moved.with(AUTHORIZATION, "");
    }

    /** Whether an address has the same scheme, host and port. */
    public boolean hasOriginOf(URI other) {
        return address.getScheme().equals(other.getScheme())
                && address.getAuthority().equals(other.getAuthority());
    }

    @Override
    public String toString() {
        return (body == null ? "GET " : "POST ") + ServerReason.shown(address);
    }
}
