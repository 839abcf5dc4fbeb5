package io.omerta.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.Authenticator;
import java.net.Authenticator.RequestorType;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the choice is tested here; nothing is contacted. */
class ProxiesTest {
    private Proxy choose(String proxy, String exceptions, String target) {
        return new Proxies(Map.of("HTTPS_PROXY", proxy, "no_proxy", exceptions)::get, ProxySelector.of(null))
                .select(URI.create(target))
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "'',https://a.test,true",
        "'',http://a.test,false",
        "'',https://127.0.0.9:5,false",
        "'',https://[::1],false",
        "*,https://a.test,false",
        "'x, .A.test',https://b.a.test,false",
        "a.test,https://ba.test,true",
        "a.test:443,https://a.test,false",
        "a.test:5,https://a.test,true",
        "192.0.2.0/25,https://192.0.2.127,false",
        "192.0.2.0/25,https://192.0.2.128,true",
        "192.0.2.0/25,https://a.test,true",
        "2001:db8::/32,https://[2001:db8::1],false",
        "2001:db8::/32,https://[2001:db9::1],true",
        "no:such/8,https://192.0.2.1,true"
    })
    void exceptionsGoDirectly(String exceptions, String target, boolean isProxied) {
        assertEquals(isProxied, choose("p.test:3128", exceptions, target).type() == Proxy.Type.HTTP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"p.test:3128", "http://p.test:3128/", "http://ann:p@ss@p.test:3128"})
    void theUsualFormsAreRead(String proxy) {
        assertEquals(
                InetSocketAddress.createUnresolved("p.test", 3128),
                choose(proxy, "", "https://a.test").address());
    }

    @ParameterizedTest
    @CsvSource({
        "http_proxy,NO_PROXY,http://a.test,true",
        "HTTP_PROXY,NO_PROXY,http://a.test,true",
        "https_proxy,NO_PROXY,https://a.test,true",
        "http_proxy,NO_PROXY,https://a.test,false",
        "http_proxy,NO_PROXY,http://b.test,false",
        "HTTP_PROXY,no_proxy,http://b.test,false",
        "HTTP_PROXY,no_proxy,http://b.test:81,true",
        "HTTP_PROXY,no_proxy,http://localhost:8000,false",
        "ALL_PROXY,NO_PROXY,http://a.test,true",
        "all_proxy,NO_PROXY,https://a.test,true",
        "ALL_PROXY,NO_PROXY,http://b.test,false",
        "ALL_PROXY,NO_PROXY,socket://a.test:53,false"
    })
    void eachSchemeHasItsVariableInEitherCase(String variable, String exceptions, URI target, boolean isProxied)
            throws HttpException {
        Proxies proxies =
                new Proxies(Map.of(variable, "p.test:1", exceptions, "b.test:80")::get, ProxySelector.of(null));
        assertEquals(isProxied, proxies.choose(target).isPresent());
    }

    @Test
    void otherClientsOfTheProcessGetTheProxiesAndOnlyItsOwnGetsALogin() {
        ProxySelector selector = ProxySelector.getDefault();
        Authenticator authenticator = Authenticator.getDefault();
        try {
            Proxies.install(Map.of("HTTPS_PROXY", "ann:a:b@p.test:1", "HTTP_PROXY", "p.test:2")::get);
            assertEquals(
                    InetSocketAddress.createUnresolved("p.test", 1),
                    ProxySelector.getDefault()
                            .select(URI.create("https://a.test"))
                            .get(0)
                            .address());
            assertEquals(
                    InetSocketAddress.createUnresolved("p.test", 2),
                    ProxySelector.getDefault()
                            .select(URI.create("http://a.test"))
                            .get(0)
                            .address());
            assertEquals("a:b", password("p.test", RequestorType.PROXY));
            assertEquals("", password("q.test", RequestorType.PROXY));
            assertEquals("", password("p.test", RequestorType.SERVER));
            assertEquals(selector, Proxies.javasOwn());
        } finally {
            ProxySelector.setDefault(selector);
            Authenticator.setDefault(authenticator);
        }
    }

    private static String password(String host, RequestorType type) {
        var login = Authenticator.requestPasswordAuthentication(host, null, 1, "http", "", "basic", null, type);
        return login == null ? "" : new String(login.getPassword());
    }

    @Test
    void aSocksProxyInJavasPropertiesEndsTheRequest() throws HttpException {
        Proxies proxies = new Proxies(name -> null, Proxies.javasOwn());
        URI target = URI.create("https://a.test");
        proxies.refuseSocks(target);
        System.setProperty("socksProxyHost", "p.test");
        try {
            assertTrue(assertThrows(HttpException.class, () -> proxies.refuseSocks(target))
                    .getMessage()
                    .contains("socksProxyHost"));
        } finally {
            System.clearProperty("socksProxyHost");
        }
    }

    @Test
    void theLowerCaseVariableWins() throws HttpException {
        Proxies proxies = new Proxies(
                Map.of("https_proxy", "lower.test", "HTTPS_PROXY", "upper.test", "all_proxy", "socks5://all.test")::get,
                ProxySelector.of(null));
        assertEquals(
                "lower.test",
                proxies.choose(URI.create("https://a.test")).orElseThrow().host());
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://ann:secret@p.test:1", "https://ann:secret@p.test:1", "p.test:70000", "a secret"})
    void anotherKindOfProxyFailsAnyClientWithoutShowingItsPassword(String proxy) {
        String message = assertThrows(IllegalArgumentException.class, () -> choose(proxy, "", "https://a.test"))
                .getMessage();
        assertTrue(message.contains("HTTPS_PROXY"), message);
        assertFalse(message.contains("secret"));
        assertEquals(Proxy.NO_PROXY, choose(proxy, "a.test", "https://a.test"));
    }

    @Test
    void aptGetsTheSameChoiceInTheVariablesThatItReads() {
        assertEquals(Map.of(), Proxies.inLowerCase(Map.of("NO_PROXY", "a.test")::get));
        assertEquals(
                Map.of(
                        "http_proxy",
                        "http://p.test:1",
                        "https_proxy",
                        "socks5h://q.test:2",
                        "no_proxy",
                        "localhost,127.0.0.1,a.test"),
                Proxies.inLowerCase(Map.of(
                        "HTTP_PROXY", "p.test:1", "ALL_PROXY", "socks5h://q.test:2", "NO_PROXY", "a.test")::get));
    }
}
