package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps only the lengths of small pieces, in two bytes each, and lists them as a bucket does. A real store has all other files. */
final class HollowPieces {

    private final Map<String, Run> runs = new ConcurrentSkipListMap<>();
    private final AtomicInteger count = new AtomicInteger();

    int count() {
        return count.get();
    }

    boolean has(PieceName name) {
        return runs.get(name.groupPrefix()).lengths[(int) name.number()] > 0;
    }

    /** Returns a store whose pieces are these. */
    ObjectStore in(ObjectStore real) throws IOException {
        ObjectStore others = real.pieces();
        ObjectStore pieces = proxy((proxy, method, arguments) -> answer(others, method, arguments));
        return proxy((proxy, method, arguments) -> switch (method.getName()) {
            case "pieces" -> pieces;
            case "forCaller" -> in((ObjectStore) call(real, method, arguments));
            default -> call(real, method, arguments);
        });
    }

    private Object answer(ObjectStore others, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("forEach") || method.getName().equals("forEachReadable")) {
            call(others, method, arguments);
            Object prefixes = arguments.length == 1 ? "" : arguments[0];
            list(prefixes instanceof Collection<?> many ? many : List.of(prefixes), (ObjectStore.Visitor)
                    arguments[arguments.length - 1]);
            return null;
        }
        Optional<PieceName> piece =
                arguments != null && arguments[0] instanceof ObjectName name ? PieceName.parse(name) : Optional.empty();
        if (piece.isEmpty()) {
            return call(others, method, arguments);
        }
        Run run = runs.computeIfAbsent(piece.get().groupPrefix(), any -> new Run(piece.get()));
        int number = (int) piece.get().number();
        return switch (method.getName()) {
            case "putPiece" -> run.set(number, ((ChunkedBytes) arguments[1]).length());
            case "delete" -> run.set(number, 0);
            default -> throw new AssertionError("a request for a single piece: " + method.getName());
        };
    }

    private void list(Collection<?> prefixes, ObjectStore.Visitor visitor) throws IOException {
        for (Map.Entry<String, Run> run : runs.entrySet()) {
            if (prefixes.stream().anyMatch(prefix -> run.getKey().startsWith((String) prefix))) {
                run.getValue().listFrom(0, visitor);
            }
        }
    }

    private static ObjectStore proxy(InvocationHandler handler) {
        return (ObjectStore)
                Proxy.newProxyInstance(ObjectStore.class.getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
    }

    private static Object call(ObjectStore store, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(store, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private final class Run {

        private final PieceName any;

        /** By the numbers of the pieces; 0 where there is none. Replaced under the lock of this. */
        private volatile short[] lengths = new short[0];

        Run(PieceName any) {
            this.any = any;
        }

        synchronized StoredObject set(int number, long bytes) {
            if (number >= lengths.length) {
                lengths = Arrays.copyOf(lengths, 2 * number + 1);
            }
            count.addAndGet(Long.signum(bytes) - Integer.signum(lengths[number]));
            lengths[number] = (short) bytes;
            return object(number);
        }

        private StoredObject object(int number) {
            return new StoredObject(any.withNumber(number).file(), lengths[number], "v1");
        }

        /** Lists ten numbers, and after each those that begin with its digits. */
        void listFrom(int first, ObjectStore.Visitor visitor) throws IOException {
            for (int number = first; number < Math.min(first + 10, lengths.length); number++) {
                if (lengths[number] > 0) {
                    visitor.visit(object(number));
                }
                if (number > 0) {
                    listFrom(10 * number, visitor);
                }
            }
        }
    }
}
