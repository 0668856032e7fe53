package dev.outrigger.testing;

import java.io.IOException;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds {@linkplain ReleasedFacts facts} about the flags of an example node by trying them on its parser. */
public final class FlagFacts {

    private static final Pattern FLAG = Pattern.compile("--[a-z][a-z0-9-]*");

    /** An address, so that no flag looks a name up. Whether the value is valid does not matter. */
    private static final String VALUE = "=127.0.0.1";

    private FlagFacts() {}

    /** Parses a command line, and starts nothing. */
    @FunctionalInterface
    public interface Parser {

        /** Throws an exception with the message for the user if the command line is refused. */
        void parse(String... arguments) throws Exception;
    }

    /** Returns the list with the flags of an example. */
    public static ReleasedFacts list(String example) {
        return new ReleasedFacts(example + "-flags.txt", "Start scripts use these. Keep each flag.");
    }

    /** Tries the flags that the program's help names, and the released ones, which it need not name any more. */
    public static SortedSet<String> of(Class<?> program, Parser parser, ReleasedFacts list) throws IOException {
        Running.Outcome help = Running.toEnd(ChildJvm.of(program, "--help").command(), "");
        SortedSet<String> facts = new TreeSet<>();
        if (help.code() == 0) {
            facts.add("flag --help prints the flags");
        }
        FLAG.matcher(help.output() + "\n" + String.join("\n", list.released()))
                .results()
                .map(MatchResult::group)
                .distinct()
                .forEach(flag -> facts.addAll(tryFlag(flag, parser)));
        return facts;
    }

    private static List<String> tryFlag(String flag, Parser parser) {
        String alone = refusal(parser, flag);
        if (alone.contains("unknown option")) {
            return List.of();
        }
        if (!alone.contains("the value is missing")) {
            return List.of("flag " + flag + " needs no value");
        }
        String takesValue = "flag " + flag + " takes a value";
        return refusal(parser, flag + VALUE, flag + VALUE).contains("given twice")
                ? List.of(takesValue)
                : List.of(takesValue, "flag " + flag + " may be repeated");
    }

    private static String refusal(Parser parser, String... arguments) {
        try {
            parser.parse(arguments);
            return "";
        } catch (Exception e) {
            return String.valueOf(e.getMessage());
        }
    }
}
