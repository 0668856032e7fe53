package dev.outrigger.agent;

import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.netty.Tls;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The mapping {@code httpServer.ssl} of jmx_exporter's file. The sidecar reads the key stores again when they change. They are also opened here,
 * so that an error can name its line in the file, and the command {@code check} finds it.
 *
 * @param identity the certificate that the file names
 * @param restrictions add what the file demands of clients
 */
record ExporterTls(Tls identity, List<UnaryOperator<Tls>> restrictions) {

    /** @throws IllegalArgumentException with file, line and cause */
    static ExporterTls read(YamlMapping server, VariableExpansion variables) {
        YamlMapping ssl = server.mappingOrEmpty("ssl");
        Tls identity = ssl.hasValue("pem") ? pem(ssl) : keyStore(ssl, variables);
        List<UnaryOperator<Tls>> restrictions = new ArrayList<>();
        if (ssl.flag("mutualTLS").orElse(false)) {
            Store trusted = Store.read(ssl, "trustStore", variables);
            trusted.requireCertificate();
            restrictions.add(tls -> tls.trustClients(trusted.file, trusted.password.toCharArray())
                    .requireClientCertificate());
        } else if (ssl.has("trustStore")) {
            ssl.warn(
                    "trustStore",
                    "Clients need no certificate, because the trustStore counts only with 'mutualTLS: true'.");
        }
        selection(ssl, "protocols", identity, Tls::protocols, "TLSv1.2 or TLSv1.3")
                .ifPresent(restrictions::add);
        selection(
                        ssl,
                        "ciphers",
                        identity,
                        Tls::cipherSuites,
                        "a cipher suite of this JVM, such as TLS_AES_256_GCM_SHA384")
                .ifPresent(restrictions::add);
        return new ExporterTls(identity, List.copyOf(restrictions));
    }

    /** Returns the settings of TLS. {@code certificate-file} replaces only the certificate. */
    Tls with(Settings settings) {
        Tls tls = settings.value(Setting.CERTIFICATE_FILE)
                .map(file -> Tls.pem(
                        Path.of(file), Path.of(settings.value(Setting.KEY_FILE).orElseThrow())))
                .orElse(identity);
        for (UnaryOperator<Tls> restriction : restrictions) {
            tls = restriction.apply(tls);
        }
        return tls;
    }

    private static Tls pem(YamlMapping ssl) {
        YamlMapping pem = ssl.mappingOrEmpty("pem");
        YamlMapping key = pem.mappingOrEmpty("privateKey");
        if (ssl.hasValue("keyStore")) {
            throw ssl.fault("pem", "The file has both 'pem' and 'keyStore'. Remove one of them.");
        } else if (key.hasValue("password")) {
            throw key.fault(
                    "password",
                    "The agent does not read an encrypted PEM key. Decrypt it with 'openssl pkey -in encrypted.pem -out"
                            + " key.pem' and remove the password, or use a keyStore.");
        }
        return Tls.pem(readable(pem.mappingOrEmpty("certificate")), readable(key));
    }

    private static Path readable(YamlMapping keys) {
        return keys.text("filename")
                .map(name -> keys.at("filename", () -> Path.of(name)))
                .filter(Files::isReadable)
                .orElseThrow(() -> keys.expected("filename", "a file that this user can read"));
    }

    private static Tls keyStore(YamlMapping ssl, VariableExpansion variables) {
        Store store = Store.read(ssl, "keyStore", variables);
        YamlMapping certificate = ssl.mappingOrEmpty("certificate");
        Optional<String> alias = certificate.text("alias");
        List<String> keys = store.aliases(KeyStore.PrivateKeyEntry.class);
        if (alias.isPresent() ? keys.stream().noneMatch(alias.get()::equalsIgnoreCase) : keys.isEmpty()) {
            throw certificate.expected("alias", "the alias of a private key in " + store.file + ", which has " + keys);
        }
        alias.map(List::of).orElse(keys).forEach(store::requireKey);
        char[] password = store.password.toCharArray();
        return alias.map(name -> Tls.keyStore(store.file, password, name))
                .orElseGet(() -> Tls.keyStore(store.file, password));
    }

    /** Leaves out the names that the sidecar does not support. It then accepts less than the exporter, but never more. */
    private static Optional<UnaryOperator<Tls>> selection(
            YamlMapping ssl, String key, Tls any, BiFunction<Tls, String[], Tls> setter, String expected) {
        List<String> supported = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (String name : String.join(",", ssl.texts(key)).split("[,\\s]+", -1)) {
            try {
                if (!name.isEmpty()) {
                    var unused = setter.apply(any, new String[] {name});
                    supported.add(name);
                }
            } catch (IllegalArgumentException unsupported) {
                others.add(name);
            }
        }
        if (!others.isEmpty()) {
            if (supported.isEmpty()) {
                throw ssl.expected(key, expected);
            }
            ssl.warn(
                    key,
                    "The agent does not support " + String.join(", ", others) + ", and accepts only the other " + key
                            + ".");
        }
        return supported.isEmpty()
                ? Optional.empty()
                : Optional.of(tls -> setter.apply(tls, supported.toArray(String[]::new)));
    }

    /** A key store or a trust store. What the file does not say comes from the properties of the JVM. */
    private static final class Store {

        /** The limit with which the sidecar reads the store again. */
        private static final int MAX_STORE_BYTES = 1 << 20;

        private final YamlMapping keys;
        private final Path file;
        private final String password;
        private final KeyStore content;

        private Store(YamlMapping keys, Path file, String password, KeyStore content) {
            this.keys = keys;
            this.file = file;
            this.password = password;
            this.content = content;
        }

        static Store read(YamlMapping ssl, String name, VariableExpansion variables) {
            YamlMapping keys = ssl.mappingOrEmpty(name);
            String property = "javax.net.ssl." + name;
            String type = keys.text("type").orElseGet(() -> System.getProperty(property + "Type", "PKCS12"));
            String filename = keys.text("filename")
                    .or(() -> Optional.ofNullable(System.getProperty(property)))
                    .orElseThrow(() -> keys.expected("filename", "a file, here or in -D" + property));
            Path file = keys.at("filename", () -> Path.of(filename));
            String password =
                    variables.text(keys, "password").orElseGet(() -> System.getProperty(property + "Password", ""));
            try (InputStream in = new ByteArrayInputStream(BoundedInput.read(file, MAX_STORE_BYTES))) {
                KeyStore content = KeyStore.getInstance("PKCS12"); // It reads JKS too.
                content.load(in, password.isEmpty() ? null : password.toCharArray());
                return new Store(keys, file, password, content);
            } catch (IOException | GeneralSecurityException e) {
                // The type is checked only after a failure: it may describe the product's own store, and jmx_exporter
                // 1.0.1 ignores it.
                if (!Set.of("JKS", "PKCS12").contains(type.toUpperCase(Locale.ROOT))) {
                    throw keys.fault(
                            "type",
                            "Cannot open the " + name + " " + file + ". The agent does not read the type "
                                    + type
                                    + ". Convert such a store with 'keytool -importkeystore -deststoretype PKCS12'.");
                }
                throw keys.fault("filename", "Cannot open the " + name + " " + file + ": " + whyNotOpened(e));
            }
        }

        private static String whyNotOpened(Exception e) {
            if (e instanceof NoSuchFileException) {
                return "the file does not exist. Check its filename.";
            } else if (e instanceof AccessDeniedException) {
                return "the user " + System.getProperty("user.name") + " may not read it. Check its permissions.";
            }
            return e.getCause() instanceof UnrecoverableKeyException
                    ? "the password is wrong, or the file is damaged. Check its password."
                    : "it cannot be read as PKCS12 or JKS of at most 1 MiB. Check its filename, and that the file is complete.";
        }

        List<String> aliases(Class<? extends KeyStore.Entry> kind) {
            try {
                List<String> aliases = new ArrayList<>();
                for (String alias : Collections.list(content.aliases())) {
                    if (content.entryInstanceOf(alias, kind)) {
                        aliases.add(alias);
                    }
                }
                return aliases;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("The store is loaded", e);
            }
        }

        void requireKey(String alias) {
            try {
                content.getKey(alias, password.toCharArray());
            } catch (GeneralSecurityException wrongPassword) {
                throw keys.expected("password", "the password of " + file + " and of its key '" + alias + "'");
            }
        }

        /** The certificate of a private key is trusted too. */
        void requireCertificate() {
            if (aliases(KeyStore.TrustedCertificateEntry.class).isEmpty()
                    && aliases(KeyStore.PrivateKeyEntry.class).isEmpty()) {
                throw keys.fault(
                        "filename",
                        "Found no certificate in " + file + ". Add the authority of the clients, or set the password.");
            }
        }
    }
}
