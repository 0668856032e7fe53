package dev.outrigger.internal.admin;

import static dev.outrigger.internal.runtime.LogText.onOneLine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedObject;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordingFile;

/**
 * The old objects of a recording as text, for a reader who has no tool that opens a recording. It has names of classes, fields,
 * methods and threads, and no content of an object. Needs the module {@code jdk.jfr}.
 *
 * <pre>
 *   212 samples of byte[]
 *       held by java.lang.Object[]
 *       held by java.util.ArrayList.elementData
 *       held by static com.example.Sessions.OPEN
 *       allocated at com.example.Sessions.open:41
 * </pre>
 */
final class LeakReport {

    static final int MAX_GROUPS = 10;

    /** Limits both the path and the stack of a group. */
    private static final int MAX_LINES = 16;

    private static final Pattern OF_THE_JDK = Pattern.compile("(static )?(java|jdk|sun)\\.");

    private static final String EMPTY = """
            No sampled object is still in use. The recorder samples only objects that are allocated while it records, \
            so record for longer, while the heap grows. With ZGC, some releases of Java sample nothing. \
            POST /admin/histogram counts all objects.
            """;

    /** @param path what holds the object, from the nearest holder to the root */
    private record Sample(String type, List<String> path, List<String> stack) {

        boolean isOfTheRecorder() {
            return stack.stream().anyMatch(frame -> frame.startsWith("jdk.jfr."));
        }

        /** Ignores the inside of the JDK's collections, since the paths to the elements of one collection differ. */
        List<Object> group() {
            String holder = path.stream()
                    .filter(step -> !OF_THE_JDK.matcher(step).lookingAt())
                    .findFirst()
                    .orElse("");
            return List.of(type, holder, stack);
        }
    }

    private LeakReport() {}

    static String of(Path recording) throws IOException {
        Map<List<Object>, List<Sample>> groups = new LinkedHashMap<>();
        try (RecordingFile events = new RecordingFile(recording)) {
            while (events.hasMoreEvents()) {
                RecordedEvent event = events.readEvent();
                if (event.getEventType().getName().equals(FlightRecording.OLD_OBJECTS)) {
                    Sample sample = new Sample(type(event.getValue("object")), path(event), stack(event));
                    if (!sample.isOfTheRecorder()) {
                        groups.computeIfAbsent(sample.group(), key -> new ArrayList<>())
                                .add(sample);
                    }
                }
            }
        }
        return groups.isEmpty() ? EMPTY : text(groups.values());
    }

    private static String type(RecordedObject object) {
        return ClassHistogram.sourceName(object.getClass("type").getName());
    }

    private static List<String> path(RecordedEvent event) {
        Set<String> steps = new LinkedHashSet<>(); // A linked list has the same step for each element.
        RecordedObject referrer = event.<RecordedObject>getValue("object").getValue("referrer");
        while (referrer != null) {
            RecordedObject holder = referrer.getValue("object");
            RecordedObject field = referrer.getValue("field");
            if (holder == null) {
                break;
            }
            String name = field == null ? "" : "." + field.getString("name");
            String description = holder.getString("description");
            if (field != null && description != null && type(holder).equals("java.lang.Class")) {
                // The rest of the path would only show why the class is loaded.
                steps.add("static " + description.replace("Class Name: ", "") + name);
                return List.copyOf(steps);
            }
            steps.add(type(holder) + name);
            referrer = holder.getValue("referrer");
        }
        steps.add(root(event));
        return List.copyOf(steps);
    }

    private static String root(RecordedEvent event) {
        RecordedObject root = event.getValue("root");
        if (root == null) {
            return "an unknown root, or nothing";
        }
        String description = root.getString("description");
        return "the root " + root.getString("type") + (description == null ? "" : " (" + description + ")");
    }

    private static List<String> stack(RecordedEvent event) {
        RecordedStackTrace stack = event.getStackTrace();
        return stack == null
                ? List.of()
                : stack.getFrames().stream()
                        .limit(MAX_LINES)
                        .map(LeakReport::frame)
                        .toList();
    }

    private static String frame(RecordedFrame frame) {
        String method =
                frame.getMethod().getType().getName() + "." + frame.getMethod().getName();
        return frame.getLineNumber() < 0 ? method : method + ":" + frame.getLineNumber();
    }

    private static String text(Collection<List<Sample>> groups) {
        StringBuilder text = new StringBuilder(
                        "Samples of the objects that were allocated during the recording and are")
                .append(" still in use. A leak usually has the most samples, and comes first.\n");
        groups.stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .limit(MAX_GROUPS)
                .forEach(group -> write(text, group));
        return text.toString();
    }

    private static void write(StringBuilder text, List<Sample> group) {
        Sample sample = group.get(0);
        text.append('\n').append(group.size()).append(group.size() == 1 ? " sample of " : " samples of ");
        text.append(onOneLine(sample.type)).append('\n');
        sample.path.stream().limit(MAX_LINES).forEach(step -> line(text, "held by ", step));
        for (int i = 0; i < sample.stack.size(); i++) {
            line(text, i == 0 ? "allocated at " : "   called by ", sample.stack.get(i));
        }
    }

    private static void line(StringBuilder text, String label, String name) {
        text.append("    ").append(label).append(onOneLine(name)).append('\n');
    }
}
