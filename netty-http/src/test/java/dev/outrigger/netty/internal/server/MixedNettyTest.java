package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maven combines the epoll classes of Netty 4.2 with the Netty 4.1 of some hosts, such as ZooKeeper. */
final class MixedNettyTest {

    @Tag("newest")
    @Test
    void nioIsUsedIfTheEpollClassesAreForAnotherNetty() throws ReflectiveOperationException {
        Class<?> transport = new Netty41Loader().loadClass(EventLoopTransport.class.getName());
        assertThat(transport.getMethod("best").invoke(null)).hasToString("NIO");
    }

    /** Loads the transports and their epoll classes again, without the class that Netty 4.1 lacks. */
    private static final class Netty41Loader extends ClassLoader {

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals("io.netty.channel.MultiThreadIoEventLoopGroup")) {
                throw new ClassNotFoundException(name);
            }
            boolean again =
                    name.startsWith(EventLoopTransport.class.getName()) || name.endsWith(".EpollEventLoopGroup");
            return again && findLoadedClass(name) == null ? define(name) : super.loadClass(name, resolve);
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
