package io.omerta.cli.options;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends this program's HTTPS requests through the proxy in {@code HTTPS_PROXY}, except those for loopback and for {@code NO_PROXY}. */
public final class EnvironmentProxy extends ProxySelector {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final String TUNNEL_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";
    private static final Pattern FORM = Pattern.compile(
            "(?i)(?:http://)?(?:(?<user>[^:/]*):(?!//)(?<password>.*)@)?(?<host>[\\w.-]+|\\[[0-9a-f:]+])(?::(?<port>[0-9]{1,5}))?/?");

    private final Matcher address;
    private final boolean isValid;
    private final List<String> exceptions;
    private final ProxySelector otherwise;
    private final Consumer<String> warn;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    EnvironmentProxy(Map<String, String> environment, ProxySelector otherwise, Consumer<String> warn) {
        this.address = FORM.matcher(variable(environment, "https_proxy"));
        this.isValid = address.matches() && port() <= 0xFFFF;
        this.exceptions = List.of(("localhost,127.0.0.0/8,::1," + variable(environment, "no_proxy"))
                .toLowerCase(Locale.ROOT)
                .split("[,\\s]+", -1));
        this.otherwise = otherwise;
        this.warn = warn;
    }

    /** Applies the variables to all HTTP clients of this process. Java's own {@code https.proxyHost} takes precedence. */
    public static void install(Map<String, String> environment, Consumer<String> warn) {
        if (!variable(environment, "https_proxy").isEmpty() && System.getProperty("https.proxyHost") == null) {
            EnvironmentProxy proxy = new EnvironmentProxy(environment, getDefault(), warn);
            setDefault(proxy);
            if (proxy.isValid && proxy.address.group("user") != null) {
                proxy.installLogin();
            }
        }
    }

    private void installLogin() {
        // By default Java sends no password to open a tunnel.
        System.setProperty(TUNNEL_SCHEMES, System.getProperty(TUNNEL_SCHEMES, ""));
        Authenticator.setDefault(new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                return getRequestorType() == RequestorType.PROXY
                                && address.group("host").equalsIgnoreCase(getRequestingHost())
                                && getRequestingPort() == port()
                        ? new PasswordAuthentication(
                                decoded("user"), decoded("password").toCharArray())
                        : null;
            }
        });
    }

    private String decoded(String group) {
        return URLDecoder.decode(
                address.group(group).replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
                StandardCharsets.UTF_8);
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return (value.isEmpty() ? environment.getOrDefault(name.toUpperCase(Locale.ROOT), "") : value).strip();
    }

    private int port() {
        return address.group("port") == null ? HTTP_PORT : Integer.parseInt(address.group("port"));
    }

    @Override
    public List<Proxy> select(URI target) {
        if ("https".equals(target.getScheme()) && exceptions.stream().noneMatch(each -> covers(each, target))) {
            if (isValid) {
                return List.of(
                        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(address.group("host"), port())));
            }
            if (!hasWarned.getAndSet(true)) {
                warn.accept("warning: HTTPS_PROXY is ignored; write it as http://[USER:PASSWORD@]HOST:PORT");
            }
        }
        return otherwise.select(target);
    }

    private static boolean covers(String exception, URI target) {
        String host =
                Objects.toString(target.getHost(), "").toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        if (exception.matches("[^/]+/[0-9]{1,3}")) {
            String[] parts = exception.split("/", 2);
            byte[] network = NetUtil.createByteArrayFromIpAddressString(parts[0]);
            byte[] own = NetUtil.createByteArrayFromIpAddressString(host);
            return network != null
                    && own != null
                    && network.length == own.length
                    && new BigInteger(1, network).xor(new BigInteger(1, own)).bitLength()
                            <= 8 * own.length - Integer.parseInt(parts[1]);
        }
        String suffix = "." + exception.replaceAll("^\\*?\\.|[\\[\\]]", "");
        return exception.equals("*")
                || (!exception.isEmpty() && ("." + host).endsWith(suffix))
                || ("." + host + ":" + (target.getPort() < 0 ? HTTPS_PORT : target.getPort())).endsWith(suffix);
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException cause) {
        // The request fails and reports it; there is no second proxy to try.
    }
}
