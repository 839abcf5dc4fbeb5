package io.omerta.http;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a request's proxy by {@code HTTPS_PROXY}, {@code HTTP_PROXY}, {@code ALL_PROXY} and {@code NO_PROXY}. Java's own properties take
 * precedence. A proxy that is set is used, or the request fails.
 */
public final class Proxies extends ProxySelector {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final String THIS_COMPUTER = "localhost,127.0.0.0/8,0.0.0.0,::1";
    private static final List<String> SCHEMES = List.of("http", "https");
    private static final String TUNNEL_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})";
    private static final Pattern FORM = Pattern.compile(
            "(?i)(?:http://)?(?:(?<user>[^:/]*):(?!//)(?<password>.*)@)?(?<host>[\\w.-]+|\\[[0-9a-f:]+])(?::(?<port>[0-9]{1,5}))?/?");

    private final Function<String, @Nullable String> environment;
    private final ProxySelector otherwise;

    /** @param login USER:PASSWORD, or "" */
    record Choice(String variable, String host, int port, String login) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    Proxies(Function<String, @Nullable String> environment, ProxySelector otherwise) {
        this.environment = environment;
        this.otherwise = otherwise;
    }

    /** Applies the variables to the other clients of this process, such as a plug-in's. Call it before any request. */
    public static void install(Function<String, @Nullable String> environment) {
        allowLogins();
        Proxies proxies = new Proxies(environment, javasOwn());
        if (SCHEMES.stream().anyMatch(scheme -> proxies.variable(scheme).isPresent())) {
            setDefault(proxies);
            Authenticator.setDefault(proxies.new Login());
        }
    }

    /** The same choice for a program such as apt, which reads only the variables in lower case, and wants a scheme in them. */
    public static Map<String, String> inLowerCase(Function<String, @Nullable String> environment) {
        Proxies proxies = new Proxies(environment, javasOwn());
        Map<String, String> variables = new HashMap<>();
        for (String scheme : SCHEMES) {
            proxies.variable(scheme).map(proxies::value).ifPresent(proxy -> {
                variables.put(scheme + "_proxy", proxy.contains("://") ? proxy : "http://" + proxy);
                variables.put("no_proxy", ("localhost,127.0.0.1," + proxies.value("NO_PROXY")).replaceAll(",$", ""));
            });
        }
        return variables;
    }

    /** What Java's properties choose. */
    static ProxySelector javasOwn() {
        ProxySelector current = Objects.requireNonNullElse(getDefault(), of(null));
        return current instanceof Proxies installed ? installed.otherwise : current;
    }

    /** Gives the login to the proxy that it belongs to, and to nobody else. */
    private final class Login extends Authenticator {
        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return SCHEMES.stream()
                    .flatMap(scheme -> variable(scheme).flatMap(Proxies.this::parse).stream())
                    .filter(proxy -> getRequestorType() == RequestorType.PROXY
                            && proxy.host().equalsIgnoreCase(getRequestingHost())
                            && proxy.port() == getRequestingPort()
                            && !proxy.login().isEmpty())
                    .findFirst()
                    .map(proxy -> proxy.login().split(":", 2))
                    .map(login -> new PasswordAuthentication(login[0], login[1].toCharArray()))
                    .orElse(null);
        }
    }

    /** By default Java sends no password to open a tunnel. It reads that setting once, at the first request. */
    static void allowLogins() {
        System.setProperty(TUNNEL_SCHEMES, System.getProperty(TUNNEL_SCHEMES, ""));
    }

    /** The name of the variable that applies to an address. */
    static String variableFor(URI target) {
        return target.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
    }

    private String value(String variable) {
        String lower = Objects.toString(environment.apply(variable.toLowerCase(Locale.ROOT)), "");
        return (lower.isBlank() ? Objects.toString(environment.apply(variable), "") : lower).strip();
    }

    /** The variable that sets the proxy of a scheme, in upper case. */
    private Optional<String> variable(String scheme) {
        return Stream.of(scheme.toUpperCase(Locale.ROOT) + "_PROXY", "ALL_PROXY")
                .filter(variable -> SCHEMES.contains(scheme) && !value(variable).isEmpty())
                .findFirst();
    }

    /**
     * The proxy that the variables give for an address.
     *
     * @throws HttpException if it cannot be used
     */
    Optional<Choice> choose(URI target) throws HttpException {
        String scheme = String.valueOf(target.getScheme()).toLowerCase(Locale.ROOT);
        Optional<String> variable = variable(scheme);
        if (variable.isEmpty()
                || !System.getProperty(scheme + ".proxyHost", "").isEmpty()
                || Pattern.compile("[,\\s]+")
                        .splitAsStream(THIS_COMPUTER + "," + value("NO_PROXY").toLowerCase(Locale.ROOT))
                        .anyMatch(exception -> covers(exception, target))) {
            return Optional.empty();
        }
        String lower = variable.get().toLowerCase(Locale.ROOT);
        String spelt = Objects.toString(environment.apply(lower), "").isBlank() ? variable.get() : lower;
        return Optional.of(parse(variable.get())
                .orElseThrow(() -> unusable(
                        target,
                        "the proxy in " + spelt,
                        "write it as http://[USER:PASSWORD@]HOST:PORT, or list the host in NO_PROXY")));
    }

    private static HttpException unusable(URI target, String proxy, String remedy) {
        return new HttpException(
                HttpException.Kind.INVALID,
                target,
                "was not contacted, because " + proxy + " is not a plain HTTP proxy",
                remedy,
                null);
    }

    private Optional<Choice> parse(String variable) {
        Matcher address = FORM.matcher(value(variable));
        if (address.matches()) {
            int port = address.group("port") == null ? HTTP_PORT : Integer.parseInt(address.group("port"));
            String login = address.group("user") == null
                    ? ""
                    : decoded(address.group("user") + ":" + address.group("password"));
            if (port <= 0xFFFF) {
                return Optional.of(new Choice(variable, address.group("host"), port, login));
            }
        }
        return Optional.empty();
    }

    /** The JDK's client would go past a SOCKS proxy without a word. */
    void refuseSocks(URI target) throws HttpException {
        if (select(target).stream().anyMatch(proxy -> proxy.type() == Proxy.Type.SOCKS)) {
            throw unusable(target, "Java's socksProxyHost", "set " + variableFor(target) + " to an HTTP proxy");
        }
    }

    private static String decoded(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    @Override
    public List<Proxy> select(URI target) {
        try {
            return choose(target)
                    .map(proxy -> List.of(
                            new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port()))))
                    .orElseGet(() -> otherwise.select(target));
        } catch (HttpException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static boolean covers(String exception, URI target) {
        String host =
                Objects.toString(target.getHost(), "").toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        if (exception.matches("[^/]+/[0-9]{1,3}")) {
            String[] parts = exception.split("/", 2);
            byte[] network = literal(parts[0].replaceAll("[\\[\\]]", ""));
            byte[] own = literal(host);
            return own.length > 0
                    && network.length == own.length
                    && new BigInteger(1, network).xor(new BigInteger(1, own)).bitLength()
                            <= 8 * own.length - Integer.parseInt(parts[1]);
        }
        int port =
                target.getPort() >= 0 ? target.getPort() : "http".equals(target.getScheme()) ? HTTP_PORT : HTTPS_PORT;
        String suffix = "." + exception.replaceAll("^\\*?\\.|[\\[\\]]", "");
        return exception.equals("*")
                || (!exception.isEmpty() && ("." + host).endsWith(suffix))
                || ("." + host + ":" + port).endsWith(suffix);
    }

    /** The bytes of an IP address, or none for a name. Nothing is looked up: brackets make Java take the text as a literal. */
    private static byte[] literal(String host) {
        try {
            if (host.contains(":")) {
                return InetAddress.getByName("[" + host + "]").getAddress();
            }
            return host.matches(OCTET + "(\\." + OCTET + "){3}")
                    ? InetAddress.getByName(host).getAddress()
                    : new byte[0];
        } catch (UnknownHostException malformed) {
            return new byte[0];
        }
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException cause) {
        // The request fails and reports it; there is no second proxy to try.
    }
}
