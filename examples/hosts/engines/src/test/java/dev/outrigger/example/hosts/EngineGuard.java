package dev.outrigger.example.hosts;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The recipe of the manual that keeps the host's own threads away from a closed engine. */
final class EngineGuard<E extends AutoCloseable> {
    final ReadWriteLock lock = new ReentrantReadWriteLock();
    private E engine;
    private boolean usable;

    interface Request<E, T> {
        T run(E engine) throws Exception;
    }

    <T> T use(Request<E, T> request) throws Exception {
        lock.readLock().lock();
        try {
            if (!usable) {
                throw new IllegalStateException("The engine is closed. Try again.");
            }
            return request.run(engine);
        } finally {
            lock.readLock().unlock();
        }
    }

    void open(Callable<E> opener) throws Exception {
        lock.writeLock().lock();
        try {
            engine = null; // The old engine has stopped, even if its close() has thrown.
            engine = opener.call();
            usable = true;
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** If this throws, the engine may have stopped or not. So nobody may use it, and the next call closes it again. */
    void close() throws Exception {
        lock.writeLock().lock();
        try {
            usable = false;
            if (engine != null) {
                synchronized (engine) { // The recipe for RocksDB holds this lock during a checkpoint.
                    engine.close();
                }
                engine = null;
            }
        } finally {
            lock.writeLock().unlock();
        }
    }
}
