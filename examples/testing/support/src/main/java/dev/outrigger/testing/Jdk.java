package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The programs of the JDK that runs the tests. Use {@link ChildJvm} to start {@code java}. */
public final class Jdk {

    /** The directory of the programs. */
    public static final Path BIN = Path.of(System.getProperty("java.home"), "bin");

    /** Without these, keytool spends most of its time in the JIT compiler, and on hashing a password that is no secret. */
    private static final List<String> FAST_KEYTOOL = List.of(
            "-J-XX:TieredStopAtLevel=1",
            "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.macIterationCount=1");

    private Jdk() {}

    /** Returns a value for {@code PATH} with which a shell finds this JDK first. */
    public static String firstInPath() {
        return BIN + File.pathSeparator + System.getenv("PATH");
    }

    /**
     * Adds a key and its certificate to a PKCS #12 file, which need not exist.
     *
     * @param options the options of {@code keytool -genkeypair}, separated by spaces
     */
    public static void generateKeyPair(Path keyStore, String password, String options) {
        List<String> command = new ArrayList<>(List.of(program("keytool"), "-genkeypair", "-storetype", "PKCS12"));
        command.addAll(FAST_KEYTOOL);
        command.addAll(List.of("-keystore", keyStore.toString(), "-storepass", password));
        command.addAll(List.of(options.split(" ")));
        Running.Outcome outcome = Running.toEnd(command, "");
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }

    static String program(String name) {
        return BIN.resolve(name).toString();
    }
}
