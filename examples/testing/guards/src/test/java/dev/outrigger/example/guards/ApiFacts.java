package dev.outrigger.example.guards;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes the types, methods and constants that a host can use, one in each line, and finds those that a page of the manual names. */
final class ApiFacts {

    private static final Set<String> OF_EACH_OBJECT = Set.of("equals", "hashCode", "toString");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\\n]+`|\\{@(?:code|link) [^}\\n]+}");
    private static final Pattern LINKED_EXAMPLE = Pattern.compile("\\]\\(([^):]*examples/[^):]+\\.java)\\)");
    private static final Pattern IMPORT = Pattern.compile("import (?:static )?dev\\.outrigger\\.[\\w.]+;");
    private static final Pattern WORD = Pattern.compile("\\w+");

    /** A name in code, as in {@code ShardRule.none()}, {@code pauseHostCalls(false)} or {@code keepLast}. Not the word of a path or flag. */
    private static final Pattern NAME =
            Pattern.compile("(?:\\b([A-Z]\\w+)(?:\\.|#|::))?(?<![\\w/\"-])([A-Za-z]\\w*+)(?![/\"=-])(\\()?");

    private final List<Class<?>> types;

    ApiFacts() throws IOException {
        types = LibrarySources.exportedTypes().stream()
                .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getClasses())))
                .filter(type -> type.getName().startsWith("dev.outrigger."))
                .distinct()
                .toList();
    }

    /** Returns the facts of the whole API. */
    SortedSet<String> all() {
        return types.stream()
                .flatMap(type ->
                        Stream.concat(Stream.of(fact(type)), members(type).map(member -> fact(type, member))))
                .collect(toCollection(TreeSet::new));
    }

    /** Returns the facts of the methods that a host must write if it implements one of the interfaces among some facts. */
    Stream<String> requiredBy(Set<String> facts) {
        return types.stream()
                .filter(type -> type.isInterface() && !type.isSealed() && facts.contains(fact(type)))
                .flatMap(type -> members(type)
                        .filter(member -> Modifier.isAbstract(member.getModifiers()))
                        .map(member -> fact(type, member)));
    }

    /** Returns the facts of what the text of a page names, and of what the examples use that it links to. */
    SortedSet<String> namedBy(Path page) {
        String text = ManualTest.read(page);
        String spans = matches(CODE_SPAN, CODE_BLOCK.matcher(text).replaceAll(""));
        List<Class<?>> known = typesIn(spans + matches(IMPORT, text));
        SortedSet<String> facts = new TreeSet<>();
        known.forEach(type -> facts.add(fact(type)));
        NAME.matcher(spans).results().forEach(name -> {
            List<String> found = find(name, known);
            // A plain word, such as "status", is more often a field of JSON than a method.
            boolean looksLikeMethod = name.group(3) != null || name.group(2).matches("[a-z]+[A-Z]\\w*");
            facts.addAll(found.isEmpty() && looksLikeMethod ? find(name, types) : found);
        });
        LINKED_EXAMPLE.matcher(text).results().forEach(link -> {
            String code = ManualTest.read(page.resolveSibling(link.group(1)));
            List<Class<?>> imported = typesIn(matches(IMPORT, code));
            imported.forEach(type -> facts.add(fact(type)));
            NAME.matcher(code).results().forEach(name -> facts.addAll(find(name, imported)));
        });
        facts.addAll(requiredBy(facts).toList());
        return facts;
    }

    /** Returns the types that some code names, with their builders and nested types. */
    private List<Class<?>> typesIn(String code) {
        Set<String> words = WORD.matcher(code).results().map(MatchResult::group).collect(toSet());
        return types.stream()
                .filter(type -> words.contains(type.getNestHost().getSimpleName())
                        || words.contains(type.getSimpleName().replaceFirst("Builder$", "")))
                .toList();
    }

    /** Returns the facts of all members with a name. A name that has a type before it belongs only to that type and its builder. */
    private static List<String> find(MatchResult name, List<Class<?>> owners) {
        String owner = name.group(1);
        return owners.stream()
                .filter(type -> owner == null || type.getSimpleName().matches(owner + "(Builder)?"))
                .flatMap(type -> members(type)
                        .filter(member -> member instanceof Constructor<?>
                                ? name.group(3) != null && type.getSimpleName().equals(name.group(2))
                                : member.getName().equals(name.group(2)))
                        .flatMap(member -> Stream.of(fact(type), fact(type, member))))
                .toList();
    }

    private static Stream<Member> members(Class<?> type) {
        return Stream.<Member[]>of(type.getConstructors(), type.getMethods(), type.getFields())
                .flatMap(Stream::of)
                .filter(member -> member.getDeclaringClass().getName().startsWith("dev.outrigger."))
                .filter(member -> !member.isSynthetic() && !OF_EACH_OBJECT.contains(member.getName()));
    }

    private static String fact(Class<?> type) {
        return type.getCanonicalName() + " is " + (type.isInterface() ? "an interface" : "a class");
    }

    private static String fact(Class<?> type, Member member) {
        String has = type.getCanonicalName() + " has " + (Modifier.isStatic(member.getModifiers()) ? "static " : "");
        if (member instanceof Field field) {
            return has + field.getType().getSimpleName() + " " + field.getName();
        }
        String parameters = Stream.of(((Executable) member).getParameterTypes())
                .map(Class::getSimpleName)
                .collect(joining(", ", "(", ")"));
        return member instanceof Method method
                ? has + method.getReturnType().getSimpleName() + " " + method.getName() + parameters
                : has + "the constructor " + parameters;
    }

    private static String matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).collect(joining(" "));
    }
}
