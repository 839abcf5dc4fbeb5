package io.omerta.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private static final int FILE_BYTES_MAX = 16 << 20;
    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    String remedy() {
        String state = "";
        if (!bundle.isEmpty()) {
            try {
                state = read(Path.of(bundle)).isEmpty()
                        ? " (" + bundle + " is empty)"
                        : " (it now names " + bundle + ")";
            } catch (IOException unusable) {
                state = " (" + unusable.getMessage() + ")";
            }
        }
        return "if it or a proxy has a private CA, set " + VARIABLE + " to a PEM file with the CA's certificate" + state
                + (folders.isEmpty()
                        ? ""
                        : ", or save that as " + folders.get(0).resolve("ca.crt"));
    }

    SSLContext context() throws IOException {
        List<Certificate> trusted = new ArrayList<>();
        try {
            trusted.addAll(read(Path.of(bundle)));
        } catch (IOException unusable) {
            // The variable may be meant for another program. If a server needs it, the remedy says what is wrong.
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
            return trusted.isEmpty() ? SSLContext.getDefault() : withJavasOwn(trusted);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    /** A PEM file may hold other things too, such as a key, at which Java's reader would stop. */
    private static Collection<? extends Certificate> read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " is not a file");
        }
        if (!Files.isReadable(file)) {
            throw new IOException(file + " cannot be read; check its permissions");
        }
        if (Files.size(file) > FILE_BYTES_MAX) {
            throw new IOException(file + " is larger than the limit of " + (FILE_BYTES_MAX >> 20) + " MiB");
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        String blocks = PEM.matcher(text).results().map(MatchResult::group).collect(Collectors.joining("\n"));
        byte[] bytes = (blocks.isEmpty() ? text : blocks).getBytes(StandardCharsets.ISO_8859_1);
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes));
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " is not a certificate in PEM format; replace or remove it", e);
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
