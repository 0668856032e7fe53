package dev.outrigger.example.guards;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * The bytecode of a top-level type of the library and of its nested classes. Tests search it for what no running node shows completely, such as
 * the names of all threads. Unlike a search of the source, this does not depend on the names of fields and variables, and it resolves constants.
 *
 * @param name the simple name
 */
record CompiledType(String name, List<ClassNode> classes) {

    private static final List<CompiledType> ALL =
            LibrarySources.classNames().map(CompiledType::read).toList();

    static Stream<CompiledType> all() {
        return ALL.stream();
    }

    /** Selects calls by the simple name of the called type, and a pattern for the method. A constructor is named {@code <init>}. */
    static Predicate<MethodInsnNode> method(String type, String names) {
        String suffix = "/" + type;
        return call -> call.owner.endsWith(suffix) && call.name.matches(names);
    }

    boolean implementsInterface(Class<?> type) {
        return classes.stream().anyMatch(each -> each.interfaces.contains(Type.getInternalName(type)));
    }

    boolean calls(Predicate<MethodInsnNode> which) {
        return methods().anyMatch(method -> !callsIn(method, which).isEmpty());
    }

    /** Returns all constant strings that the code uses. */
    Stream<String> strings() {
        return methods()
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .flatMap(CompiledType::string);
    }

    /** Returns the constant strings that the code passes as arguments of such calls. */
    Stream<String> stringsPassedTo(Predicate<MethodInsnNode> which) {
        return methods()
                .flatMap(method -> callsIn(method, which).stream().flatMap(call -> arguments(method, call)))
                .flatMap(argument -> argument.insns.stream())
                .flatMap(CompiledType::string);
    }

    private static CompiledType read(String className) {
        ClassNode outer = readClass(className.replace('.', '/'));
        List<ClassNode> classes = new ArrayList<>(List.of(outer));
        if (outer.nestMembers != null) {
            outer.nestMembers.forEach(nested -> classes.add(readClass(nested)));
        }
        return new CompiledType(className.substring(className.lastIndexOf('.') + 1), classes);
    }

    private static ClassNode readClass(String internalName) {
        try (InputStream file = CompiledType.class.getResourceAsStream("/" + internalName + ".class")) {
            ClassNode type = new ClassNode();
            new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return type;
        } catch (IOException e) {
            throw new UncheckedIOException(internalName, e);
        }
    }

    private Stream<MethodNode> methods() {
        return classes.stream().flatMap(type -> type.methods.stream());
    }

    private static List<MethodInsnNode> callsIn(MethodNode method, Predicate<MethodInsnNode> which) {
        List<MethodInsnNode> calls = new ArrayList<>();
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call && which.test(call)) {
                calls.add(call);
            }
        }
        return calls;
    }

    private Stream<SourceValue> arguments(MethodNode method, MethodInsnNode call) {
        try {
            Frame<SourceValue>[] frames = new Analyzer<>(new SourceInterpreter()).analyze(name, method);
            Frame<SourceValue> frame = frames[method.instructions.indexOf(call)];
            return IntStream.range(frame.getStackSize() - Type.getArgumentCount(call.desc), frame.getStackSize())
                    .mapToObj(frame::getStack);
        } catch (AnalyzerException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Stream<String> string(AbstractInsnNode instruction) {
        return instruction instanceof LdcInsnNode load && load.cst instanceof String text
                ? Stream.of(text)
                : Stream.empty();
    }
}
