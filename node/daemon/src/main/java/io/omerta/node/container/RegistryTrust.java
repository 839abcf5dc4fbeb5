package io.omerta.node.container;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The CAs that a pull trusts: Java's, and those that Docker, Podman and OpenSSL's {@code SSL_CERT_FILE} add. */
final class RegistryTrust {
    private final List<Path> folders;
    private final String bundle;

    RegistryTrust(String registry, Map<String, String> environment) {
        String home = environment.getOrDefault("HOME", "/nonexistent");
        this.folders = Stream.of(home + "/.config/containers", home + "/.docker", "/etc/containers", "/etc/docker")
                .map(folder -> Path.of(folder, "certs.d", registry))
                .toList();
        this.bundle = environment.getOrDefault("SSL_CERT_FILE", "");
    }

    String remedy() {
        return "if it has a private CA, save the CA's certificate as "
                + folders.get(0).resolve("ca.crt");
    }

    SSLSocketFactory sockets() throws IOException {
        List<Certificate> trusted = new ArrayList<>();
        if (Files.isRegularFile(Path.of(bundle))) {
            trusted.addAll(read(Path.of(bundle)));
        }
        for (Path folder : folders) {
            if (Files.isDirectory(folder) && Files.isReadable(folder)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.crt")) {
                    for (Path file : files) {
                        trusted.addAll(read(file));
                    }
                }
            }
        }
        try {
            return trusted.isEmpty() ? HttpsURLConnection.getDefaultSSLSocketFactory() : withJavasOwn(trusted);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    private static Collection<? extends Certificate> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " is not a certificate in PEM format; replace or remove it", e);
        }
    }

    private static SSLSocketFactory withJavasOwn(List<Certificate> trusted)
            throws GeneralSecurityException, IOException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        trusted.addAll(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate each : trusted) {
            store.setCertificateEntry("ca" + store.size(), each);
        }
        factory.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context.getSocketFactory();
    }
}
