package io.omerta.http;

import io.omerta.http.HttpException.Kind;
import io.omerta.http.rules.RetryRule;
import io.omerta.http.rules.ServerReason;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Turns the JDK's exceptions for one request into a problem, a remedy, and whether to try again. */
record Diagnosis(URI address, Optional<Proxies.Choice> proxy, Trust trust, List<String> secrets) {
    private static final int CAUSES_MAX = 20;
    private static final Pattern TUNNEL_REFUSED = Pattern.compile("Tunnel failed, got: ([0-9]{3})");

    /** @param hasAnswered whether the client has had any response yet */
    HttpException of(Throwable failure, boolean hasAnswered) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
        String detail = ServerReason.line(
                causes.stream()
                        .map(Throwable::getMessage)
                        .filter(Objects::nonNull)
                        .reduce((outer, inner) -> inner)
                        .orElse("the connection was closed"),
                secrets);
        if (has(causes, CertificateException.class)) {
            return certificate(causes, detail);
        }
        if (has(causes, SSLException.class) && detail.matches("(?i).*unrecognized (SSL message|record version).*")) {
            return new HttpException(
                    Kind.LASTING,
                    address,
                    "does not speak TLS",
                    "check the port, and whether it is http or https",
                    failure);
        }
        Matcher tunnel = TUNNEL_REFUSED.matcher(detail);
        if (tunnel.find()) {
            return proxyRefusal(Integer.parseInt(tunnel.group(1)));
        }
        if (has(causes, HttpConnectTimeoutException.class)) {
            return unreachable(Kind.TRANSIENT, "timed out", failure);
        }
        if (has(causes, ConnectException.class)) {
            boolean unknown = has(causes, UnresolvedAddressException.class) || has(causes, UnknownHostException.class);
            return unreachable(
                    hasAnswered ? Kind.TRANSIENT : Kind.UNREACHABLE,
                    unknown ? "unknown host" : "no connection",
                    failure);
        }
        return new HttpException(Kind.TRANSIENT, address, "broke off (" + detail + ")", "", failure);
    }

    private static boolean has(List<Throwable> causes, Class<?> type) {
        return causes.stream().anyMatch(type::isInstance);
    }

    private HttpException certificate(List<Throwable> causes, String detail) {
        String problem = "that is not trusted";
        String remedy = trust.remedy();
        if (has(causes, CertificateExpiredException.class) || has(causes, CertificateNotYetValidException.class)) {
            problem = "that is not valid now";
            remedy = "check this computer's clock, or have the certificate renewed";
        } else if (detail.matches("No (subject alternative|name matching).*")) {
            problem = "for another name";
            remedy = "use a name that the certificate lists, or have it issued for " + address.getHost();
        }
        return new HttpException(
                Kind.LASTING, address, "has a certificate " + problem + " (" + detail + ")", remedy, causes.get(0));
    }

    private String variable() {
        return proxy.map(Proxies.Choice::variable).orElseGet(() -> Proxies.variableFor(address));
    }

    private HttpException unreachable(Kind kind, String why, Throwable failure) {
        String variable = variable();
        return new HttpException(
                kind,
                address,
                "cannot be reached"
                        + proxy.map(via -> " through the proxy " + via).orElse("") + " (" + why + ")",
                proxy.isPresent()
                        ? "check " + variable + " and NO_PROXY"
                        : "check the address and the network"
                                + (address.getScheme().equals("http") ? "" : " (also " + variable + ")"),
                failure);
    }

    HttpException proxyRefusal(int status) {
        boolean wantsLogin = status == Http.PROXY_WANTS_LOGIN;
        String variable = variable();
        return new HttpException(
                wantsLogin ? Kind.INVALID : RetryRule.isTransient(status) ? Kind.TRANSIENT : Kind.LASTING,
                address,
                "cannot be reached: the proxy" + proxy.map(via -> " " + via).orElse("") + " answered HTTP " + status,
                wantsLogin
                        ? "it wants a valid login, so set " + variable + " to http://USER:PASSWORD@HOST:PORT"
                        : "check that it allows this host, or list the host in NO_PROXY",
                null);
    }
}
