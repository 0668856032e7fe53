package dev.outrigger.agent;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The entry points of the jar. Runs on Java 8. */
public final class Launcher {

    static final String PREFIX = "outrigger-agent: ";

    private static final String WITHOUT_AGENT = "WARN The process runs without the agent, and so without metrics. ";
    private static final String NOT_STARTED = "The program was not started. ";
    private static final int LOWEST_JAVA = 17;
    private static final int WRONG_USAGE = 2;

    private Launcher() {}

    /**
     * Starts the sidecar, unless this process is another program than the one that the settings name. A wrong option ends the process.
     * With jmx_exporter's argument, only a bad file ends it, so that a program that starts with jmx_exporter also starts with this jar.
     *
     * @param options what follows the name of the jar and {@code =}; the JVM passes null if nothing does
     */
    public static void premain(@Nullable String options) {
        Arguments arguments = new Arguments(options == null ? "" : options);
        try {
            MainClassFilter filter = new MainClassFilter(arguments, System.getenv());
            // The main class is looked up only if needed, since a security manager may forbid reading its jar.
            String mainClass = filter.accepts("") ? "" : MainClassFilter.mainClass(System.getProperties());
            if (filter.accepts(mainClass)) {
                requireNewJava();
                Agent.start(arguments);
            } else if (arguments.areOfExporter() && !filter.isSetByUser()) {
                // The exporter would serve this program, which may be another server, such as Kafka Connect.
                print(WITHOUT_AGENT + "The preset is for another program. Unset OUTRIGGER_PRESET, or if it fits, set"
                        + " OUTRIGGER_MAIN_CLASS=" + (mainClass.isEmpty() ? "any" : mainClass));
            }
        } catch (SecurityException e) {
            // The process continues, since it may be a command-line tool that has inherited the agent's option.
            System.err.println(PREFIX + "The agent has not started, because the security manager refuses it: "
                    + e.getMessage() + ". Grant AllPermission to the agent's jar in the policy file.");
        } catch (RuntimeException | LinkageError e) {
            // If this method threw, the JVM would abort, with a stack trace and perhaps a core dump.
            if (!arguments.areOfExporter() || e instanceof ExporterFileException) {
                exit(NOT_STARTED + describe(e));
            } else {
                print(WITHOUT_AGENT + describe(e));
            }
        }
    }

    private static void requireNewJava() {
        String java = System.getProperty("java.specification.version").replaceFirst("^1\\.", "");
        if (Integer.parseInt(java) < LOWEST_JAVA) {
            throw new IllegalStateException(
                    "The agent needs Java " + LOWEST_JAVA + " or newer, and this process runs on Java " + java
                            + ". Use a newer Java, or remove the agent's -javaagent option.");
        }
    }

    /**
     * Checks a file of jmx_exporter, or prints the preset that the argument names, or else how to use the jar. The
     * check exits with 2 if the file is bad. It needs the key stores that the file names, and their passwords.
     */
    public static void main(String[] arguments) {
        if (arguments.length == 0 || arguments[0].matches("-h|-{0,2}help")) {
            System.out.println(
                    "Run a program with the agent:  java -javaagent:outrigger-agent.jar=preset=PRESET,port=9180 ...");
            System.out.println("For a product without a preset: java -javaagent:outrigger-agent.jar=config=FILE ...");
            System.out.println("In place of jmx_exporter: java -javaagent:outrigger-agent.jar=[HOST:]PORT:FILE ...");
            System.out.println("Check a file of jmx_exporter: java -jar outrigger-agent.jar check FILE");
            System.out.println("Print the settings of a preset: java -jar outrigger-agent.jar PRESET");
            System.out.println("PRESET is " + Presets.EXPECTED + ".");
        } else if (arguments[0].equals("--version")) {
            System.out.println("outrigger-agent " + Launcher.class.getPackage().getImplementationVersion());
        } else if (arguments[0].equals("check")) {
            check(arguments);
        } else {
            String name = String.join(" ", arguments);
            Optional<String> preset = Presets.text(name);
            if (preset.isPresent()) {
                System.out.print(preset.get());
            } else {
                exit("preset: '" + name + "' (expected: " + Presets.EXPECTED + ")");
            }
        }
    }

    private static void check(String[] arguments) {
        try {
            if (arguments.length != 2) {
                throw new IllegalArgumentException(
                        "The command check takes exactly one file. Run: java -jar outrigger-agent.jar check FILE");
            }
            requireNewJava();
            ConfiguredExporter.check(arguments[1], System.getenv(), System.out::println);
        } catch (RuntimeException | LinkageError e) {
            exit(describe(e));
        }
    }

    /** Returns the message of an error. A failure that the agent did not expect is named with its type. */
    static String describe(Throwable error) {
        String unexpected = "The agent has failed with " + error + ".";
        if (error instanceof LinkageError) {
            return unexpected + " Check that its jar is complete, and that this Java has all its standard modules.";
        }
        String message = error.getMessage();
        return error instanceof Error || message == null ? unexpected : message;
    }

    @SuppressWarnings("SystemExitOutsideMain") // Only the two entry points call it.
    private static void exit(String message) {
        print(message);
        System.exit(WRONG_USAGE);
    }

    private static void print(String message) {
        System.err.println(PREFIX + message.replaceAll("\\p{Cntrl}", "_"));
    }
}
