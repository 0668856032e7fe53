package dev.outrigger.backup.internal.repository.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.testing.Programs;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A repository of the real restic, in a directory. Writes the files of snapshots itself, with AES-CTR and Poly1305-AES as restic does, since
 * each start of the program takes half a second.
 */
final class ResticRepository {

    private static final int BLOCK = 16;
    private static final BigInteger PRIME = BigInteger.TWO.pow(130).subtract(BigInteger.valueOf(5));
    private static final BigInteger CLAMP = new BigInteger("0ffffffc0ffffffc0ffffffc0fffffff", 16);

    private final Path directory;
    private final JsonObject key;
    private final Random nonces = new Random(0);
    private final List<Path> snapshots = new ArrayList<>();

    ResticRepository(Path directory) throws Exception {
        this.directory = directory;
        run("init");
        this.key = JsonReader.object(run("cat masterkey --quiet").getBytes(UTF_8));
    }

    /** Returns the output of a command. */
    String run(String arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Programs.path("restic"), "--no-cache", "--repo", directory.toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
        builder.environment().put("RESTIC_PASSWORD", "of a test");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    void addSnapshot(String host, String user, ZonedDateTime time) throws Exception {
        byte[] nonce = new byte[BLOCK];
        nonces.nextBytes(nonce);
        byte[] content = encrypt(
                key.string("encrypt"),
                nonce,
                JsonWriter.object(json -> json.field("time", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time))
                        .field("tree", "0".repeat(64))
                        .strings("paths", List.of("/data"))
                        .field("hostname", host)
                        .field("username", user)));
        byte[] file = ByteBuffer.allocate(content.length + 2 * BLOCK)
                .put(nonce)
                .put(content)
                .put(mac(nonce, content))
                .array();
        snapshots.add(Files.write(
                directory.resolve("snapshots").resolve(Sha256.of(file).hex()), file));
    }

    void removeSnapshots() throws Exception {
        for (Path snapshot : snapshots) {
            Files.delete(snapshot);
        }
        snapshots.clear();
    }

    private static byte[] encrypt(String secret, byte[] nonce, byte[] text) throws Exception {
        Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(Base64.getDecoder().decode(secret), "AES"),
                new IvParameterSpec(nonce));
        return cipher.doFinal(text);
    }

    private byte[] mac(byte[] nonce, byte[] content) throws Exception {
        BigInteger factor = littleEndian(
                        Base64.getDecoder().decode(key.object("mac").string("r")))
                .and(CLAMP);
        BigInteger sum = BigInteger.ZERO;
        for (int from = 0; from < content.length; from += BLOCK) {
            byte[] block = Arrays.copyOfRange(content, from, Math.min(content.length, from + BLOCK));
            sum = sum.add(littleEndian(block).setBit(8 * block.length))
                    .multiply(factor)
                    .mod(PRIME);
        }
        sum = sum.add(littleEndian(encrypt(key.object("mac").string("k"), nonce, new byte[BLOCK])));
        return Arrays.copyOf(reversed(sum.toByteArray()), BLOCK);
    }

    private static BigInteger littleEndian(byte[] bytes) {
        return new BigInteger(1, reversed(bytes));
    }

    private static byte[] reversed(byte[] bytes) {
        byte[] reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return reversed;
    }
}
