package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.OutageTracker;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * All that the tool gets from its process.
 *
 * @param out not a {@link PrintStream}, which would hide a closed pipe and a full disk
 * @param terminal whether {@code err} is a terminal
 * @param directory the working directory
 * @param outages tells how long a download waits for the store, and by which clock
 */
record Invocation(
        List<String> arguments,
        Map<String, String> variables,
        Path directory,
        InputStream in,
        OutputStream out,
        PrintStream err,
        boolean terminal,
        OutageTracker outages) {

    /** Here Linux has the raw bytes of the arguments and the working directory. In the POSIX locale, Java loses their non-ASCII characters. */
    private static final Path PROCESS = Path.of("/proc/self");

    static Invocation ofProcess(String[] arguments) {
        return new Invocation(
                recover(List.of(arguments)),
                System.getenv(),
                workingDirectory(),
                System.in,
                new FileOutputStream(FileDescriptor.out),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8),
                !"dumb".equals(System.getenv("TERM")) && errorsGoToTerminal(),
                OutageTracker.ofTool(System::nanoTime));
    }

    /** Returns a command line of the tool, quoted for a shell. */
    static String commandLine(List<String> arguments) {
        return BackupTool.NAME + " "
                + arguments.stream().map(Invocation::quoted).collect(Collectors.joining(" "));
    }

    /** Tells the operator something on the standard error, which leaves the output to scripts. */
    void inform(String message) {
        err.println(Output.printable(BackupTool.NAME + ": " + message));
    }

    void warn(String message) {
        err.println(Output.printable("warning: " + message));
    }

    private static String quoted(String argument) {
        return argument.matches("[\\w%+,./:=@-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }

    private static List<String> recover(List<String> arguments) {
        if (arguments.stream().noneMatch(PathArguments::hasLostCharacters)) {
            return arguments;
        }
        try {
            List<String> all = List.of(
                    Files.readString(PROCESS.resolve("cmdline"), ISO_8859_1).split("\0", -1));
            List<String> recovered = new ArrayList<>();
            for (String argument : all.subList(Math.max(0, all.size() - 1 - arguments.size()), all.size() - 1)) {
                byte[] bytes = argument.getBytes(ISO_8859_1);
                if (!new String(bytes, US_ASCII).equals(arguments.get(recovered.size()))) {
                    return arguments; // They came from an argument file, or the locale is not POSIX.
                }
                recovered.add(new String(bytes, UTF_8));
            }
            return recovered.size() == arguments.size() ? recovered : arguments;
        } catch (IOException e) {
            return arguments; // A path that has lost a character is refused later.
        }
    }

    private static Path workingDirectory() {
        try {
            return PROCESS.resolve("cwd").toRealPath();
        } catch (IOException e) {
            return Path.of("").toAbsolutePath();
        }
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 has no console without a terminal.
    private static boolean errorsGoToTerminal() {
        try {
            return Files.readSymbolicLink(PROCESS.resolve("fd/2")).toString().matches("/dev/(pts/|tty|console).*");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }
}
