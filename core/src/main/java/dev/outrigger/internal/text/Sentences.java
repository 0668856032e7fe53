package dev.outrigger.internal.text;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Puts messages together whose parts come from different places, such as from the host or from another member. */
public final class Sentences {

    private Sentences() {}

    /** Joins the parts that are not blank, and ends each with a period unless it has an end. Letters stay, since a part may begin with a name. */
    public static String join(String... parts) {
        return Arrays.stream(parts)
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .map(part -> ".!?".indexOf(part.charAt(part.length() - 1)) < 0 ? part + "." : part)
                .collect(Collectors.joining(" "));
    }
}
