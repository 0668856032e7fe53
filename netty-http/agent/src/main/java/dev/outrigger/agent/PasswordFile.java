package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.outrigger.agent.PasswordGuard.Account;
import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.internal.file.BoundedInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reads the password in a file of jmx_exporter, so that it stops working when it leaves the file. Used by one thread at a time. */
final class PasswordFile implements AccessFile.Parser<Account> {

    private static final String SERVER = "httpServer";

    private final Path file;
    private final VariableExpansion variables;

    /** The start logs the warnings of the whole file. */
    private boolean started;

    private PasswordFile(Path file, VariableExpansion variables) {
        this.file = file;
        this.variables = variables;
    }

    /** Reads a file that has a password. */
    static AccessFile<Account> watch(Path file, Map<String, String> environment, LongSupplier nanoTime) {
        Account nobody = Account.of(new ExporterPassword("", password -> false));
        PasswordFile parser = new PasswordFile(file, new VariableExpansion(environment));
        return AccessFile.read(
                new AccessFile.Format<>("password", "credentials", BoundedInput.MAX_BYTES, nobody, parser),
                file,
                nanoTime);
    }

    @Override
    public Account parse(byte[] content, Consumer<String> skipped) {
        try {
            YamlDocument document = document(content);
            YamlMapping server = document.root()
                    .mapping(SERVER)
                    .filter(keys -> ExporterHttp.isOn(keys, "authentication"))
                    .orElseThrow(() -> new UnusableFileException("There is no password any more. Put"
                            + " httpServer.authentication back, or restart the process to serve without a password."));
            ExporterPassword password = ExporterPassword.read(server, variables);
            if (started) {
                document.warningsOfReadKeys().forEach(warning -> Agent.LOG.warn("{}", warning));
            }
            started = true;
            return Account.of(password);
        } catch (ExporterFileException e) {
            throw new UnusableFileException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the whole document, or only the lines of the server if it is invalid: a typo in a rule must not stop the scrapes. */
    private YamlDocument document(byte[] content) {
        try {
            return new YamlDocument(file.toString(), content);
        } catch (ExporterFileException e) {
            List<String> lines =
                    new String(content, UTF_8).replace("\uFEFF", "").lines().toList();
            long before = lines.stream()
                    .takeWhile(line -> !line.startsWith(SERVER + ":"))
                    .count();
            if (before == lines.size()) {
                throw e;
            }
            String server = lines.stream()
                    .skip(before)
                    .takeWhile(line -> line.startsWith(SERVER + ":") || line.matches("([ \t#].*)?"))
                    .collect(joining("\n", "\n".repeat((int) before), "\n")); // Keeps the numbers of the lines.
            return new YamlDocument(file.toString(), server.getBytes(UTF_8));
        }
    }
}
