package dev.outrigger.example.hosts.agent;

/**
 * What a line of a scrape is about: the type of a family, its help, or a series.
 *
 * @param labels the labels of a series, sorted by name and escaped as in a scrape
 */
public record Fact(Kind kind, String name, String labels) {

    /** The kinds of lines. */
    public enum Kind {
        TYPE,
        HELP,
        UNIT,
        SERIES
    }

    /** Returns whether the agent or the exporter adds this fact to those that the rules make. */
    public boolean isAdded() {
        return name.matches("jvm|(jvm|process|jmx|outrigger)_.*");
    }

    @Override
    public String toString() {
        return kind == Kind.SERIES ? name + "{" + labels + "}" : "# " + kind + " " + name;
    }
}
