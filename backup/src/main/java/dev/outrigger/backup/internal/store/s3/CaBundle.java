package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.internal.text.IoCause;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import software.amazon.awssdk.http.TlsTrustManagersProvider;

/**
 * A PEM file with certificate authorities, which the client of the store trusts beside those of the JVM. The AWS CLI reads such a file, and the
 * SDK does not. Nothing else in the process is affected.
 *
 * @param setting names the file in messages, which must not contain its path
 */
record CaBundle(String setting, Path file) {

    /** Ten times the size of all public authorities. A parsed certificate takes several times the memory of its text. */
    static final int MAX_BYTES = 2 << 20;

    /** Also matches a block without its end, so that a truncated file is noticed. */
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*(-----END CERTIFICATE-----)?");

    private static final String FORMAT =
            "It must hold certificates in PEM format, each between the lines BEGIN CERTIFICATE and END CERTIFICATE."
                    + " Save it as UTF-8.";

    /** Returns what the client trusts; empty if no file is named, and the JVM alone decides. */
    static Optional<TlsTrustManagersProvider> load(S3Settings settings, S3Environment environment, AwsProfile profile)
            throws MalformedAwsSettingsException {
        Optional<CaBundle> bundle = environment
                .first("AWS_CA_BUNDLE")
                .map(path -> new CaBundle("AWS_CA_BUNDLE", Path.of(path)))
                .or(() -> profile.property("ca_bundle")
                        .filter(any -> AwsProfile.isUsedWith(settings))
                        .map(path -> new CaBundle("ca_bundle of " + profile, Path.of(path))));
        if (bundle.isEmpty()) {
            return Optional.empty();
        }
        TrustManager[] trust = trustWith(bundle.get().certificates());
        return Optional.of(trust::clone);
    }

    private List<Certificate> certificates() throws MalformedAwsSettingsException {
        List<Certificate> found = new ArrayList<>();
        Matcher blocks = BLOCK.matcher(read());
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            while (blocks.find()) {
                found.add(factory.generateCertificate(
                        new ByteArrayInputStream(blocks.group().getBytes(UTF_8))));
            }
        } catch (CertificateException e) {
            throw new MalformedAwsSettingsException(
                    new Diagnosis(
                            "Certificate " + (found.size() + 1) + " of the file in " + setting + " is malformed.",
                            FORMAT),
                    e);
        }
        if (found.isEmpty()) {
            throw new MalformedAwsSettingsException(
                    new Diagnosis("The file in " + setting + " has no certificate.", FORMAT), null);
        }
        return found;
    }

    private String read() throws MalformedAwsSettingsException {
        try {
            return new String(BoundedInput.read(file, MAX_BYTES), UTF_8);
        } catch (BoundedInput.TooLargeException e) {
            throw new MalformedAwsSettingsException(
                    new Diagnosis("Cannot read the file in " + setting + ": " + e.getMessage() + ".", FORMAT), e);
        } catch (IOException e) {
            throw new MalformedAwsSettingsException(
                    Diagnosis.of("Cannot read the file in " + setting, IoCause.of(e)), e);
        }
    }

    private static TrustManager[] trustWith(List<Certificate> added) throws MalformedAwsSettingsException {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            List<Certificate> all = new ArrayList<>(added);
            for (TrustManager ofJvm : factory.getTrustManagers()) {
                if (ofJvm instanceof X509TrustManager x509) {
                    all.addAll(List.of(x509.getAcceptedIssuers()));
                }
            }
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (int i = 0; i < all.size(); i++) {
                authorities.setCertificateEntry("authority-" + i, all.get(i));
            }
            factory.init(authorities);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new MalformedAwsSettingsException(
                    new Diagnosis(
                                    "The trust store of the JVM cannot be read.",
                                    "Check javax.net.ssl.trustStore and javax.net.ssl.trustStorePassword.")
                            .andLogHas("the error"),
                    e);
        }
    }
}
