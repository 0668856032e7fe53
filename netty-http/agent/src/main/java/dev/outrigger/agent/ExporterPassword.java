package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The user and the password in {@code httpServer.authentication} of jmx_exporter's file.
 *
 * @param isRight tells whether a password is the right one, which can take seconds
 */
record ExporterPassword(String username, Predicate<String> isRight) {

    private static final String HASH = "passwordHash";
    private static final String PLAIN = "plaintext";

    /** @throws IllegalArgumentException with file, line and cause */
    static ExporterPassword read(YamlMapping server, VariableExpansion variables) {
        YamlMapping authentication =
                server.mapping("authentication").orElseThrow(() -> server.expected("authentication", "basic below it"));
        for (String key : List.of("plugin", "customAuthenticator")) {
            if (authentication.has(key)) {
                throw authentication.fault(
                        key,
                        "The agent does not support authentication plugins. Replace httpServer.authentication." + key
                                + " with basic, or remove httpServer.authentication and set token-file.");
            }
        }
        YamlMapping basic =
                authentication.mapping("basic").orElseThrow(() -> server.expected("authentication", "basic below it"));
        // Marks these keys as read, since jmx_exporter also accepts those that the algorithm does not use.
        List.of("password", HASH, "salt", "iterations", "keyLength").forEach(basic::has);
        String algorithm = basic.text("algorithm")
                .filter(name -> !name.equalsIgnoreCase(PLAIN))
                .orElse(PLAIN);
        // If a variable is not set, jmx_exporter starts and uses its name as the password, which is easy to guess.
        for (String key : List.of("username", algorithm.equals(PLAIN) ? "password" : HASH)) {
            Optional<String> cause = variables.whyMissing(basic, key);
            if (cause.isPresent()) {
                basic.warn(key, "No password will be accepted. " + cause.get());
                return new ExporterPassword("", password -> false);
            }
        }
        return new ExporterPassword(
                required(basic, "username", variables.text(basic, "username")),
                switch (algorithm) {
                    case PLAIN -> plain(required(basic, "password", variables.text(basic, "password")));
                    case "SHA-1" -> sha(basic, variables, algorithm, 20);
                    case "SHA-256" -> sha(basic, variables, algorithm, 32);
                    case "SHA-512" -> sha(basic, variables, algorithm, 64);
                    case "PBKDF2WithHmacSHA1" -> pbkdf2(basic, variables, algorithm, 1_300_000);
                    case "PBKDF2WithHmacSHA256" -> pbkdf2(basic, variables, algorithm, 600_000);
                    case "PBKDF2WithHmacSHA512" -> pbkdf2(basic, variables, algorithm, 210_000);
                    default ->
                        throw basic.expected(
                                "algorithm",
                                "plaintext, SHA-1, SHA-256, SHA-512, PBKDF2WithHmacSHA1, PBKDF2WithHmacSHA256 or"
                                        + " PBKDF2WithHmacSHA512");
                });
    }

    private static String required(YamlMapping basic, String key, Optional<String> text) {
        return text.filter(value -> !value.isBlank())
                .orElseThrow(() -> basic.expected(key, "a text that is not blank"));
    }

    private static Predicate<String> plain(String expected) {
        // The time of the comparison depends only on its first argument.
        return password -> MessageDigest.isEqual(password.getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    private static Predicate<String> sha(YamlMapping basic, VariableExpansion variables, String algorithm, int bytes) {
        String salt = required(basic, "salt", basic.text("salt"));
        String digits = digits(basic, variables);
        // Version 1.0.1 of the exporter accepts a hash only without its leading zeros.
        String padded = "0".repeat(Math.max(0, 2 * bytes - digits.length())) + digits;
        boolean fits = digits.length() <= 2 * bytes && digits.length() > 2 * bytes - 8;
        return hash(basic, fits ? padded : "")
                .<Predicate<String>>map(
                        hash -> password -> MessageDigest.isEqual(hash, digest(algorithm, salt + ":" + password)))
                .orElse(password -> false);
    }

    /** The length of the key is that of the hash, since versions of the exporter disagree on the unit of {@code keyLength}. */
    private static Predicate<String> pbkdf2(
            YamlMapping basic, VariableExpansion variables, String algorithm, int rounds) {
        byte[] salt = required(basic, "salt", basic.text("salt")).getBytes(UTF_8);
        int iterations = basic.integer("iterations").orElse(rounds);
        if (iterations < 1) {
            throw basic.expected("iterations", "a number > 0");
        }
        return hash(basic, digits(basic, variables))
                .<Predicate<String>>map(hash -> password -> MessageDigest.isEqual(
                        hash,
                        derive(algorithm, new PBEKeySpec(password.toCharArray(), salt, iterations, 8 * hash.length))))
                .orElse(password -> false);
    }

    private static String digits(YamlMapping basic, VariableExpansion variables) {
        return required(basic, HASH, variables.text(basic, HASH)).strip().replace(":", "");
    }

    /** Parses a hash. A malformed one causes only a warning, because jmx_exporter also starts with it. */
    private static Optional<byte[]> hash(YamlMapping basic, String digits) {
        if (!digits.isEmpty() && digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit)) {
            return Optional.of(HexFormat.of().parseHex(digits));
        }
        basic.warn(
                HASH,
                "No password will be accepted, because passwordHash is not a hash of this algorithm. Write the whole"
                        + " hash in hexadecimal digits.");
        return Optional.empty();
    }

    static byte[] digest(String algorithm, String text) {
        try {
            return MessageDigest.getInstance(algorithm).digest(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw unavailable(algorithm, e);
        }
    }

    private static byte[] derive(String algorithm, PBEKeySpec input) {
        try {
            return SecretKeyFactory.getInstance(algorithm).generateSecret(input).getEncoded();
        } catch (GeneralSecurityException e) {
            throw unavailable(algorithm, e);
        }
    }

    private static IllegalStateException unavailable(String algorithm, GeneralSecurityException cause) {
        return new IllegalStateException(
                "Cannot check a password, because this JVM refuses " + algorithm + ". Use another algorithm.", cause);
    }
}
