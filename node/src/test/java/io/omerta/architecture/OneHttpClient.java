package io.omerta.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.net.HttpURLConnection;

/** A second client would bring its own rules for proxies, CAs and retries. UPnP is exempt: a router is never behind a proxy. */
final class OneHttpClient {
    private OneHttpClient() {}

    static ArchRule rule() {
        return ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackages("io.omerta.http", "io.omerta.node.portmap..")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage("java.net.http..")
                        .or(JavaClass.Predicates.assignableTo(HttpURLConnection.class)))
                .as("only io.omerta.http uses the JDK's HTTP clients");
    }
}
