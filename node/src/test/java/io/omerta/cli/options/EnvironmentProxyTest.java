package io.omerta.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the choice is tested here; nothing is contacted. */
class EnvironmentProxyTest {
    private final List<String> warnings = new ArrayList<>();

    private Proxy choose(String proxy, String exceptions, String target) {
        return new EnvironmentProxy(
                        Map.of("HTTPS_PROXY", proxy, "no_proxy", exceptions), ProxySelector.of(null), warnings::add)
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
        "192.0.2.0/25,https://192.0.2.128,true"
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

    @Test
    void anotherKindOfProxyGetsAWarningWithoutItsPassword() {
        assertEquals(Proxy.NO_PROXY, choose("socks5://ann:secret@p.test:1", "", "https://a.test"));
        assertFalse(warnings.get(0).contains("secret"));
    }
}
