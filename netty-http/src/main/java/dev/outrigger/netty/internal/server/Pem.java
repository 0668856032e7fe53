package dev.outrigger.netty.internal.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.file.WatchedFiles.NamedFileException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.TypedText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys in PEM format (RFC 7468). Text between the blocks is ignored. */
public final class Pem {

    private static final Log LOG = Log.of("outrigger.files");
    private static final String BEGIN = "-----BEGIN ";
    private static final String ENCRYPTED =
            "The private key is encrypted. Use a key store, or decrypt it with 'openssl pkey'"
                    + " into a file that only the user of this process can read.";
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");
    private static final Map<String, String> SIGNATURE_ALGORITHMS =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    private Pem() {}

    /** @param place file and line, as the start of a message */
    private record Block(String place, String label, String base64) {

        byte[] der() {
            try {
                return Base64.getMimeDecoder().decode(base64);
            } catch (IllegalArgumentException e) {
                throw new NamedFileException(
                        place + "The PEM block is not valid Base64. Copy it again, with all its characters.");
            }
        }

        X509Certificate certificate() throws CertificateException {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            try {
                return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der()));
            } catch (CertificateException e) {
                throw new NamedFileException(
                        place + "The certificate is damaged. Copy it again, with all its lines.", e);
            }
        }
    }

    /**
     * Returns all certificates, in the order of the file.
     *
     * @throws NamedFileException if there is none
     */
    static List<X509Certificate> certificates(Path file, byte[] pem) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks(file, lines(pem), "CERTIFICATE", Pem::warn)) {
            certificates.add(block.certificate());
        }
        return certificates;
    }

    /**
     * Returns the certificates that are whole and not commented out.
     *
     * @param skipped takes the fault of each damaged one, if there are whole ones too
     * @throws NamedFileException if there is none
     */
    static List<X509Certificate> authorities(Path file, byte[] pem, Consumer<String> skipped)
            throws GeneralSecurityException {
        // OpenSSL too ignores a block whose first line is commented out.
        List<String> lines = lines(pem).stream()
                .map(line -> line.stripLeading().startsWith("#") ? "#" : line)
                .toList();
        List<X509Certificate> certificates = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        for (Block block : blocks(file, lines, "CERTIFICATE", faults::add)) {
            try {
                certificates.add(block.certificate());
            } catch (NamedFileException e) {
                faults.add(String.valueOf(e.getMessage()));
            }
        }
        if (certificates.isEmpty()) {
            throw new NamedFileException(faults.get(0));
        }
        faults.forEach(skipped);
        return certificates;
    }

    /**
     * Reads the first private key. The returned function takes a public key, and returns the private key only if the two are a pair.
     *
     * @throws NamedFileException if there is none, or it is encrypted
     */
    public static Function<PublicKey, Optional<PrivateKey>> privateKey(Path file, byte[] pem) {
        Block block = blocks(file, lines(pem), "(RSA |EC |ENCRYPTED )?PRIVATE KEY", Pem::warn)
                .get(0);
        if (block.label.startsWith("ENCRYPTED")) {
            throw new NamedFileException(block.place + ENCRYPTED);
        }
        byte[] der = block.der();
        return publicKey ->
                decodePrivateKey(block.label.equals("PRIVATE KEY") ? der : toPkcs8(der, publicKey), publicKey);
    }

    private static List<String> lines(byte[] pem) {
        return TypedText.lines(new String(pem, UTF_8));
    }

    /** Returns the blocks with these labels, and throws if there is none. A damaged block is then the error, and otherwise skipped. */
    private static List<Block> blocks(Path file, List<String> lines, String labels, Consumer<String> skipped) {
        String text = String.join("\n", lines);
        Matcher block = BLOCK.matcher(text);
        List<Block> blocks = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        int offset = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            String place = file + ", line " + (i + 1) + ": ";
            for (int at = line.indexOf(BEGIN); at >= 0; at = line.indexOf(BEGIN, at + 1)) {
                if (block.region(offset + at, text.length()).lookingAt()) {
                    if (block.group(1).matches(labels)) {
                        blocks.add(new Block(place, block.group(1), block.group(2)));
                    }
                } else if (!line.startsWith("#")) {
                    boolean encrypted = i + 1 < lines.size() && lines.get(i + 1).startsWith("Proc-Type:");
                    faults.add(
                            place
                                    + (encrypted
                                            ? ENCRYPTED
                                            : "The PEM block is damaged or cut off. Copy it again, from -----BEGIN to -----END."));
                }
            }
            if (line.contains("B\0E\0G\0I\0N")) {
                faults.add(place + "The line has " + TypedText.OTHER_ENCODING);
            }
            offset += line.length() + 1;
        }
        if (blocks.isEmpty()) {
            String label = labels.replaceFirst(".*\\?", "");
            throw new NamedFileException(
                    faults.isEmpty()
                            ? "Found no " + label.toLowerCase(Locale.ROOT) + " in " + file + ": no line is " + BEGIN
                                    + label + "-----. Check that it is the right file, and in the PEM format."
                            : faults.get(0));
        }
        faults.forEach(skipped);
        return blocks;
    }

    private static void warn(String fault) {
        LOG.warn("A part of a PEM file is skipped. {}", fault);
    }

    /** Empty if the key belongs to another public key, or cannot be read with the algorithm of this one. */
    private static Optional<PrivateKey> decodePrivateKey(byte[] pkcs8, PublicKey publicKey) {
        try {
            PrivateKey key =
                    KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            String algorithm = SIGNATURE_ALGORITHMS.get(key.getAlgorithm());
            return algorithm == null || isKeyPair(algorithm, key, publicKey) ? Optional.of(key) : Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private static boolean isKeyPair(String algorithm, PrivateKey key, PublicKey publicKey)
            throws GeneralSecurityException {
        byte[] message = {1, 2, 3};
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        signer.update(message);
        byte[] signature = signer.sign();
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(publicKey);
        verifier.update(message);
        return verifier.verify(signature);
    }

    /**
     * Converts a key from PKCS #1 (RFC 8017) or SEC 1 (RFC 5915) to PKCS #8 (RFC 5208), the only format that the JDK reads. The
     * identifier of the algorithm and the curve is copied from the public key, where it is the same.
     */
    private static byte[] toPkcs8(byte[] key, PublicKey publicKey) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(VERSION_0);
        content.writeBytes(algorithmIdentifier(publicKey.getEncoded()));
        content.writeBytes(encodeElement(OCTET_STRING, key));
        return encodeElement(SEQUENCE, content.toByteArray());
    }

    /** Returns the first element of the sequence that encodes a public key (RFC 5280, section 4.1). */
    private static byte[] algorithmIdentifier(byte[] publicKey) {
        int start = headerLength(publicKey);
        int length = publicKey[start + 1]; // Always below 128.
        return Arrays.copyOfRange(publicKey, start, start + 2 + length);
    }

    private static int headerLength(byte[] der) {
        return (der[1] & 0x80) == 0 ? 2 : 2 + (der[1] & 0x7f);
    }

    private static byte[] encodeElement(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < 0x80) {
            out.write(content.length);
        } else if (content.length < 0x100) {
            out.write(0x81);
            out.write(content.length);
        } else {
            out.write(0x82); // A key is never longer than 64 KiB.
            out.write(content.length >>> 8);
            out.write(content.length);
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
