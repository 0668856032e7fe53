package dev.outrigger.example.hosts;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Makes patterns of rules. Each is modelled on an MBean, so that many of them match. */
final class GeneratedPatterns {

    private final Choices choices;
    private final List<GeneratedBean> beans;

    GeneratedPatterns(Choices choices, List<GeneratedBean> beans) {
        this.choices = choices;
        this.beans = beans;
    }

    String next() {
        String pattern = one();
        return switch (choices.between(0, 19)) {
            case 0 -> pattern + "|" + one().replace("?<v>", "");
            case 1 -> "(?i)" + pattern.replace("app", "APP").replace("Count", "cOUNT");
            case 2 -> "(?s)" + pattern;
            case 3 -> "(?!.*Count)" + pattern;
            case 4 -> "^(?!.*: 0)" + pattern;
            case 5 -> "^(?=.*(\\d)$)" + pattern;
            case 6 -> choices.of(".*", "", "(.*)", "^(.*)$", "(\\d+)", "42", "(\\w+)<", "(\\w)\\1", "(.+): (.+)", "E");
            default -> pattern;
        };
    }

    private String one() {
        GeneratedBean bean = choices.of(beans);
        String attribute = attribute(bean) + value();
        if (choices.oneIn(4)) {
            return choices.of("", ">", "<>") + attribute;
        }
        String domain = choices.of(literal(bean.domain()), bean.domain(), "(\\w+)", "^([^<]+)", "", "^(.+)");
        String brackets = choices.of("<>", "<>", "<(.*)>", "<.*>", "<([^>]*)>", "<(.+)>");
        return domain + "<" + keys(bean) + ">" + (choices.oneIn(8) ? "" : brackets + attribute);
    }

    private String keys(GeneratedBean bean) {
        if (choices.oneIn(3)) {
            return choices.of(".*", "(.+)", "(\\w+)=([^,]*).*", "[^>]*");
        }
        return bean.keys().stream().map(this::key).collect(joining(", "))
                + choices.of("", "", ".*", "(?:, (\\w+)=(.*))?");
    }

    private String key(Map.Entry<String, String> key) {
        String name = choices.oneIn(4) ? "([^=]+)" : literal(key.getKey());
        return name + "=" + choices.of(literal(key.getValue()), "(.+)", "(.*)", "([^,>]*)", "\"?(.*?)\"?", ".*");
    }

    private String attribute(GeneratedBean bean) {
        String name = literal(choices.of(bean.attributes()).name());
        return choices.of(
                name,
                "(" + name + ")",
                "(" + name + "|used|value)",
                name + "?",
                "(\\w+)",
                "(\\w+)",
                "(.+)",
                "(.*)",
                "([^:]+)",
                "([a-z_]+)",
                "(.+?)",
                "(\\w+)(?<!Count)");
    }

    private String value() {
        if (choices.oneIn(2)) {
            return choices.of("", "", ":", ": ", ": (.*)", ": (.+)", ": (?<v>.+)", ": .*", ":(.*)");
        }
        return choices.of(
                ": (\\d+)",
                ": (\\d+)$",
                ": (\\d)",
                ": 42",
                ": 42$",
                ": (true|false)",
                ": (-?[\\d.]+)$",
                ": (?!0)",
                ":\\s(\\w+)",
                ": (.*)E(.*)",
                ": <cache>",
                ": (.{2,4})$",
                ": ([^-].*)",
                ": (.*?)",
                ": (.+)(.)",
                ": (NaN)?",
                ".*7",
                ".{5}$",
                "\\W+(\\d+)",
                ": (\\S+)",
                "$",
                ": (.*)(?<!0)$",
                ": ([A-Z]+)");
    }

    private String literal(String text) {
        return choices.oneIn(4) ? Pattern.quote(text) : text.replaceAll("[$.\\\\]", "\\\\$0");
    }
}
