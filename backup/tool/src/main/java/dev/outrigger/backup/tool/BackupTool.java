package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.internal.runtime.OutriggerVersion;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line, with the options that all commands have. docs/reference/backup-tool.md describes it. */
@Command(
        name = BackupTool.NAME,
        description = "Reads and restores backups without a node. Never writes to their location.",
        synopsisSubcommandLabel = "COMMAND",
        footer = HelpFooters.TOOL,
        exitCodeListHeading = "Exit codes:%n",
        subcommands = {
            ListCommand.class,
            ShowCommand.class,
            VerifyCommand.class,
            ExtractCommand.class,
            RestoreCommand.class
        })
public final class BackupTool {

    static final String NAME = "outrigger-backup-tool";

    private static final String COMMANDS = "list, show, verify, extract or restore";

    // Setters fill these. With an annotated field, the values after the command would replace those before it.
    private final Set<String> keyFiles = new LinkedHashSet<>();
    private final Set<String> identityFiles = new LinkedHashSet<>();

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Prints one JSON object, also for an error.")
    private boolean json;

    @Option(
            names = KeyArguments.SIGNING_KEY,
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Checks signatures with the key in this file. Every byte is part of the key, even a final"
                    + " line break. Repeat the option for earlier keys. The file - is the standard input."
                    + " Default: OUTRIGGER_BACKUP_SIGNING_KEY_FILE and OUTRIGGER_BACKUP_ACCEPT_SIGNING_KEY_FILE."
                    + " Without the option, an unsigned backup is accepted if OUTRIGGER_BACKUP_ACCEPT_UNSIGNED is"
                    + " true.")
    void addKeyFiles(List<String> files) {
        keyFiles.addAll(files);
    }

    @Option(
            names = KeyArguments.IDENTITY,
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Decrypts with the private keys in this file, as age-keygen writes it. May be repeated."
                    + " The file - is the standard input. Default: OUTRIGGER_BACKUP_IDENTITY_FILE.")
    void addIdentityFiles(List<String> files) {
        identityFiles.addAll(files);
    }

    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "A store other than Amazon S3. Default: AWS_ENDPOINT_URL, the profile, or"
                    + " OUTRIGGER_S3_ENDPOINT, which restore prefers. Credentials come from AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY, or AWS_PROFILE. A profile may use single sign-on or 'aws login'.")
    private @Nullable String endpoint;

    @Option(
            names = "--s3-region",
            paramLabel = "REGION",
            scope = ScopeType.INHERIT,
            description = "Default: AWS_REGION, the profile, or OUTRIGGER_S3_REGION, which restore prefers.")
    private @Nullable String region;

    @Option(names = "--verbose", scope = ScopeType.INHERIT, description = "Prints the causes of an error.")
    private boolean verbose;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Prints this help.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Prints the version.")
    private boolean version;

    private BackupTool() {}

    /** Runs one command, and ends the process with its exit code. */
    public static void main(String[] arguments) {
        // The tool has no log, and SLF4J would warn about that.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.exit(run(Invocation.ofProcess(arguments)));
    }

    /** Runs one command, and returns its exit code. */
    static int run(Invocation invocation) {
        return run(invocation, step -> {});
    }

    /** @param steps called before each change that a restore makes, so that tests can stop the restore there */
    static int run(Invocation invocation, Consumer<String> steps) {
        BackupTool tool = new BackupTool();
        Optional<ToolException> failure = Optional.empty();
        Optional<CommandLine> command = Optional.empty();
        try {
            KeyArguments.refuseKeysAmong(invocation.arguments());
            command = Optional.of(tool.parse(invocation.arguments()));
        } catch (ParameterException | ToolException e) {
            tool.json = invocation.arguments().contains("--json");
            failure = Optional.of(e instanceof ParameterException wrong ? wrongUse(wrong) : ToolException.of(e));
        }
        Output output = new Output(invocation.out(), tool.json && !tool.help && !tool.version);
        try {
            if (command.isPresent()) {
                tool.execute(command.get(), invocation, output, steps);
            }
        } catch (IOException | RuntimeException | Error e) {
            failure = Optional.of(ToolException.of(e));
        }
        try {
            output.end(failure);
        } catch (ToolException e) {
            failure = failure.or(() -> Optional.of(e));
        }
        failure.ifPresent(e -> tool.print(e, invocation.err()));
        return failure.map(ToolException::code).orElse(ExitCode.OK).number();
    }

    /** Returns the command that was named, or the tool itself. */
    private CommandLine parse(List<String> arguments) {
        CommandLine line = new CommandLine(this).setExpandAtFiles(false);
        Map<String, String> codes = new LinkedHashMap<>();
        for (ExitCode code : ExitCode.values()) {
            codes.put(Integer.toString(code.number()), code.meaning());
        }
        line.getCommandSpec().usageMessage().exitCodeList(codes);
        List<CommandLine> named =
                line.parseArgs(arguments.toArray(String[]::new)).asCommandLineList();
        return named.getLast();
    }

    /** Describes a usage error. Does not quote what follows an unknown option, because it may be a key. */
    private static ToolException wrongUse(ParameterException failure) {
        String message = failure.getMessage();
        if (failure instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String first = unmatched.getUnmatched().get(0);
            if (unmatched.isUnknownOption()) {
                message = "There is no option " + first.split("=", -1)[0];
            } else if (failure.getCommandLine().getParent() == null) {
                message = "There is no command " + first + ". Use " + COMMANDS;
            } else {
                message = "There are too many arguments. Put a path with spaces into quotes";
            }
        }
        return new ToolException(
                ExitCode.USAGE,
                message + ". See '" + failure.getCommandLine().getCommandSpec().qualifiedName() + " --help'.");
    }

    private void execute(CommandLine line, Invocation invocation, Output output, Consumer<String> steps)
            throws IOException {
        if (version) {
            output.line(NAME + " " + OutriggerVersion.get());
        } else if (!help && line.getCommand() instanceof LocationCommand command) {
            locate(command.location(), command.variablePolicy(), invocation, output)
                    .open(at -> command.run(at, output, invocation));
        } else if (!help && line.getCommand() instanceof RestoreCommand restore) {
            restore.run(
                    locate(restore.location(), VariablePolicy.BINDING, invocation, output), output, invocation, steps);
        } else {
            line.getUsageMessage(Ansi.OFF).lines().forEach(output::line);
            if (!help) {
                throw new ToolException(ExitCode.USAGE, "No command is given. Use " + COMMANDS + ".");
            }
        }
    }

    private LazyLocation locate(String typed, VariablePolicy policy, Invocation invocation, Output output) {
        Location location = new PathArguments(invocation).location(typed);
        output.fields(fields -> fields.field("location", location.toString()));
        return new LazyLocation(location, use -> {
            NodeEnvironment variables = new NodeEnvironment(invocation, policy);
            KeyArguments keys = KeyArguments.read(keyFiles, identityFiles, variables, invocation);
            keys.reportSkipped(output, invocation);
            S3Environment aws = new S3Environment(System::getProperty, invocation.variables()::get);
            StoreAddress address = new StoreAddress(Optional.ofNullable(endpoint), Optional.ofNullable(region))
                    .completedBy(variables, aws, location);
            variables.reportUse(location);
            try (ReadOnlyStores stores =
                    new ReadOnlyStores(address, aws, invocation.outages().ticker()::nanoTime)) {
                OpenLocation at = new OpenLocation(stores, location, keys, output, invocation);
                at.requireExists();
                use.at(at);
            }
        });
    }

    private void print(ToolException failure, PrintStream err) {
        if (failure.code() != ExitCode.CLOSED_PIPE || verbose) {
            err.println(Output.printable("error: " + failure.getMessage()));
        }
        if (verbose && failure.getCause() != null) {
            StringWriter trace = new StringWriter();
            failure.getCause().printStackTrace(new PrintWriter(trace));
            trace.toString().lines().forEach(text -> err.println(Output.printable(text.replace("\t", "  "))));
        }
    }
}
