package dev.outrigger.internal.admin;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import javax.management.RuntimeErrorException;
import javax.management.RuntimeMBeanException;

/**
 * The live objects of the heap by class, as HotSpot's command {@code GC.class_histogram} counts them. Immutable.
 *
 * @param largest the classes with the most bytes, the largest first
 * @param classes the number of all classes that have objects. The other totals are of all classes too
 */
record ClassHistogram(List<Entry> largest, int classes, long instances, long bytes) {

    /** The rank, the instances, the bytes, the class and, if it has a name, the module. */
    private static final Pattern ROW =
            Pattern.compile("^ *\\d+: +(\\d+) +(\\d+) +(.+?)(?: \\([^()\\n]*\\))?$", Pattern.MULTILINE);

    /** @param bytes the size of the objects themselves, without the objects that they refer to */
    record Entry(String name, long instances, long bytes) {}

    /**
     * Collects the garbage and counts the other objects, which pauses the process.
     *
     * @throws ProblemException with 501 if this JVM cannot do that, or a security manager forbids it
     */
    static ClassHistogram take(int limit) throws JMException {
        try {
            return parse(command(), limit);
        } catch (InstanceNotFoundException | ReflectionException e) {
            throw unavailable();
        } catch (SecurityException e) {
            throw Problem.of(
                            501,
                            "The security manager forbids the class histogram. Grant Outrigger's jars the permissions"
                                    + " MBeanServerPermission \"createMBeanServer\", MBeanPermission \"*\", \"invoke\""
                                    + " and ManagementPermission \"monitor\".")
                    .asException();
        }
    }

    private static String command() throws JMException {
        try {
            // Unlike the JVM's other management beans, this one is available only through the platform's server.
            return String.valueOf(ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()}));
        } catch (RuntimeMBeanException e) {
            throw e.getTargetException();
        } catch (RuntimeErrorException e) {
            throw e.getTargetError();
        }
    }

    /** Reads the command's table, which is sorted by bytes. It makes no copy of the table, since the heap may be almost full. */
    static ClassHistogram parse(String table, int limit) {
        List<Entry> largest = new ArrayList<>();
        int classes = 0;
        long allInstances = 0;
        long allBytes = 0;
        Matcher row = ROW.matcher(table);
        while (row.find()) {
            long instances = Long.parseLong(table, row.start(1), row.end(1), 10);
            long bytes = Long.parseLong(table, row.start(2), row.end(2), 10);
            if (classes++ < limit) {
                largest.add(new Entry(sourceName(row.group(3)), instances, bytes));
            }
            allInstances += instances;
            allBytes += bytes;
        }
        if (classes == 0) {
            throw unavailable();
        }
        return new ClassHistogram(List.copyOf(largest), classes, allInstances, allBytes);
    }

    /** Returns the name that a class has in source code, such as {@code byte[]} for {@code [B}. */
    static String sourceName(String name) {
        int dimensions = name.lastIndexOf('[') + 1;
        if (dimensions == 0) {
            return name;
        }
        String element = name.substring(dimensions);
        String type = switch (element) {
            case "Z" -> "boolean";
            case "B" -> "byte";
            case "C" -> "char";
            case "S" -> "short";
            case "I" -> "int";
            case "J" -> "long";
            case "F" -> "float";
            case "D" -> "double";
            default -> element.replaceFirst("^L(.*);$", "$1");
        };
        return type + "[]".repeat(dimensions);
    }

    private static ProblemException unavailable() {
        return Problem.of(
                        501,
                        "This Java cannot count the objects of its heap. Run the node on a HotSpot JVM that has the"
                                + " modules jdk.management and jdk.jfr.")
                .asException();
    }
}
