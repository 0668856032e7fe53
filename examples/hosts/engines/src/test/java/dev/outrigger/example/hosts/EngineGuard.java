package dev.outrigger.example.hosts;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The recipe of the manual that keeps the host's own threads away from a closed engine. */
final class EngineGuard<E extends AutoCloseable> {
    final ReadWriteLock lock = new ReentrantReadWriteLock();
    private E engine;

    interface Request<E, T> {
        T run(E engine) throws Exception;
    }

    <T> T use(Request<E, T> request) throws Exception {
        lock.readLock().lock();
        try {
            if (engine == null) {
                throw new IllegalStateException("The engine is closed. Try again.");
            }
            return request.run(engine);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Closes the engine if it is open, and uses the one that {@code next} returns from now on. */
    void replace(Callable<E> next) throws Exception {
        lock.writeLock().lock();
        try {
            E old = engine;
            engine = null; // First, because close() can stop the engine and then throw.
            if (old != null) {
                synchronized (old) { // The recipe for RocksDB holds this lock during a checkpoint.
                    old.close();
                }
            }
            engine = next.call();
        } finally {
            lock.writeLock().unlock();
        }
    }
}
