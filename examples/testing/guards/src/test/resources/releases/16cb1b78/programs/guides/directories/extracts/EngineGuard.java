package dev.outrigger.example.hosts;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The recipe of the manual that keeps the host's own threads away from a closed engine. */
final class EngineGuard<E extends AutoCloseable> {
    final ReadWriteLock lock = new ReentrantReadWriteLock();
    volatile boolean closeHasFailed;
    private E engine;

    interface Request<E, T> {
        T run(E engine) throws Exception;
    }

    <T> T use(Request<E, T> request) throws Exception {
        lock.readLock().lock();
        try {
            if (engine == null || closeHasFailed) {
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
            if (closeHasFailed) { // The open action is called only if that engine has stopped all the same.
                engine = null;
                closeHasFailed = false;
            }
            if (engine == null) {
                engine = opener.call();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** If this throws, the engine may have stopped or not. So nobody may use it, and the next call closes it again. */
    void close() throws Exception {
        lock.writeLock().lock();
        try {
            if (engine != null) {
                synchronized (engine) { // The recipe for RocksDB holds this lock during a checkpoint.
                    engine.close();
                }
            }
            engine = null;
            closeHasFailed = false;
        } catch (Exception | Error e) {
            closeHasFailed = true;
            throw e;
        } finally {
            lock.writeLock().unlock();
        }
    }
}
