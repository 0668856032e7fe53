package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The shell commands of a page of the manual, which a test runs with bash as they are printed. Used by one thread.
 *
 * <p>A command is a line of a code block that begins with {@code $}, with the lines that a backslash continues. It must succeed, and print
 * what the page {@linkplain ShownOutput shows} below it. A command that defines variables or a function stays in effect for later ones. If it
 * assigns an id that the page has shown in an output, the variable gets the id of the real output, as if the reader had copied it.
 * Blocks that name a language other than {@code console} are skipped.
 */
public final class PageCommands {

    private static final Pattern DEFINITION =
            Pattern.compile("(export )?[A-Z0-9_]+=.*|\\w+\\(\\) \\{.*", Pattern.DOTALL);

    private final Map<String, List<Command>> sections;
    private final Path directory;
    private final Map<String, String> variables = new LinkedHashMap<>();
    private final List<String> definitions = new ArrayList<>();
    private final Set<String> followed = new HashSet<>();
    private final ShownOutput shown = new ShownOutput();

    private PageCommands(Map<String, List<Command>> sections, Path directory) {
        this.sections = sections;
        this.directory = directory;
    }

    private record Command(String text, List<String> output) {}

    /**
     * Reads a page, whose path is relative to the root of the project.
     *
     * @param directory the working directory of the commands
     */
    public static PageCommands of(String page, Path directory) throws IOException {
        Map<String, List<Command>> sections = new LinkedHashMap<>();
        String heading = "";
        boolean inBlock = false;
        boolean isSource = false;
        for (String line : Files.readString(ProjectFiles.file(page)).split("(?<!\\\\)\n", -1)) {
            if (line.startsWith("```")) {
                inBlock = !inBlock;
                isSource = !line.matches("```(console)?");
            } else if (inBlock) {
                if (!isSource) {
                    add(line, sections.computeIfAbsent(heading, first -> new ArrayList<>()));
                }
            } else if (line.startsWith("#")) {
                heading = line.replaceFirst("#+ ", "");
            } else {
                assertThat(line).as("code outside of a block").doesNotStartWith("    ");
            }
        }
        return new PageCommands(sections, directory);
    }

    private static void add(String line, List<Command> commands) {
        if (line.startsWith("$ ")) {
            commands.add(new Command(line.substring(2), new ArrayList<>()));
        } else if (!line.isBlank()) {
            commands.get(commands.size() - 1).output().add(line);
        }
    }

    /** Exports a variable to all later commands, in place of the value that the page gives it. */
    public void set(String variable, Object value) {
        variables.put(variable, value.toString());
    }

    /** Adds a definition that the page does not have to all later commands. */
    public void define(String definition) {
        definitions.add(definition);
    }

    /** Runs the commands between a heading and the next one. */
    public void follow(String heading) {
        assertThat(sections).containsKey(heading);
        for (Command command : sections.getOrDefault(heading, List.of())) {
            if (DEFINITION.matcher(command.text()).matches()) {
                definitions.add(shown.withRealIds(command.text()));
            } else {
                shown.verify(command.output(), run(command.text()));
            }
        }
        followed.add(heading);
    }

    /** Runs a command with the definitions so far, and returns its output. */
    public String run(String command) {
        StringBuilder exports = new StringBuilder();
        variables.forEach((name, value) -> exports.append("export " + name + "=" + quoted(value) + "\n"));
        String script = "set -eu -o pipefail\ncd " + quoted(directory.toString()) + "\n" + exports
                + String.join("\n" + exports, definitions) + "\n" + exports + command;
        Running.Outcome outcome = Running.toEnd(List.of(Programs.path("bash"), "-c", script), "");
        System.out.print("$ " + command + "\n" + outcome.output());
        assertThat(outcome.code()).as("%s%n%s", command, outcome.output()).isZero();
        return outcome.output();
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns the headings with commands that have not been followed. */
    public List<String> remaining() {
        return sections.keySet().stream()
                .filter(heading -> !followed.contains(heading))
                .toList();
    }
}
