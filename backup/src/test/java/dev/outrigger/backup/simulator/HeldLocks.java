package dev.outrigger.backup.simulator;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells when one of the {@link Branches} must not give way: another one that waited for its lock would never give the turn back. */
final class HeldLocks {

    /** The methods that ask the store with a lock or a permit, besides the synchronized ones. */
    private static final Set<String> HOLDERS = Set.of("ShardArchiveWriter.write", "UnrecordedFileChanges.recordAll");

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private static final ClassValue<Set<String>> METHODS = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return Stream.of(type.getDeclaredMethods())
                    .filter(method -> Modifier.isSynchronized(method.getModifiers())
                            || HOLDERS.contains(type.getSimpleName() + "." + method.getName()))
                    .map(Method::getName)
                    .collect(Collectors.toSet());
        }
    };

    private HeldLocks() {}

    /** Returns whether this thread has taken a lock since its innermost branch began. */
    static boolean inThisBranch() {
        return STACK.walk(frames -> frames.takeWhile(frame -> frame.getDeclaringClass() != Branches.Fork.class)
                .anyMatch(HeldLocks::holdsLock));
    }

    private static boolean holdsLock(StackFrame frame) {
        Set<String> methods = METHODS.get(frame.getDeclaringClass());
        return !methods.isEmpty() && methods.contains(frame.getMethodName());
    }

    /** Prints why a history hangs, unless the branch only waits for the simulation. */
    static void explainIfBlocked(Thread branch) {
        StackTraceElement[] stack = branch.getStackTrace();
        Stream.of(stack)
                .map(StackTraceElement::getClassName)
                .filter(name -> name.startsWith("dev.outrigger."))
                .findFirst()
                .filter(name -> !name.startsWith(HeldLocks.class.getPackageName()))
                .ifPresent(name -> {
                    Throwable blocked = new AssertionError("A branch waits in " + name
                            + ". If another one holds that lock, add its method to HeldLocks.HOLDERS.");
                    blocked.setStackTrace(stack);
                    Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(branch, blocked);
                });
    }
}
