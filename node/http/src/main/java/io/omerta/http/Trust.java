package io.omerta.http;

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
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs that a client trusts: Java's, those in a bundle, and the files {@code *.crt} in some folders.
 *
 * @param bundle the value of {@link #VARIABLE}, or ""
 */
record Trust(String bundle, List<Path> folders) {
    static final String VARIABLE = "SSL_CERT_FILE";

    String remedy() {
        String state = bundle.isEmpty()
                ? ""
                : Files.isRegularFile(Path.of(bundle))
                        ? " (it now names " + bundle + ")"
                        : " (" + bundle + " is not a file)";
        return "if it or a proxy has a private CA, set " + VARIABLE + " to a PEM file with the CA's certificate" + state
                + (folders.isEmpty()
                        ? ""
                        : ", or save that as " + folders.get(0).resolve("ca.crt"));
    }

    SSLContext context() throws IOException {
        List<Certificate> trusted = new ArrayList<>();
        if (Files.isRegularFile(Path.of(bundle))) {
            trusted.addAll(read(Path.of(bundle), VARIABLE + ": "));
        }
        for (Path folder : folders) {
            if (Files.isDirectory(folder) && Files.isReadable(folder)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.crt")) {
                    for (Path file : files) {
                        trusted.addAll(read(file, ""));
                    }
                }
            }
        }
        try {
            return trusted.isEmpty() ? SSLContext.getDefault() : withJavasOwn(trusted);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    private static Collection<? extends Certificate> read(Path file, String origin) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException(origin + file + " cannot be read; check its permissions");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in);
        } catch (GeneralSecurityException e) {
            throw new IOException(origin + file + " is not a certificate in PEM format; replace or remove it", e);
        }
    }

    private static SSLContext withJavasOwn(List<Certificate> trusted) throws GeneralSecurityException, IOException {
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
        return context;
    }
}
