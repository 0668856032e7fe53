package dev.outrigger.agent;

import java.util.Set;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.QueryExp;
import javax.management.loading.ClassLoaderRepository;

/** Refuses all operations that metrics and checks do not need, which includes all that could change the host. */
abstract class ReadOnlyMBeanServer implements MBeanServer {

    static ObjectName objectName(String text) {
        try {
            return new ObjectName(text);
        } catch (MalformedObjectNameException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public final ObjectInstance createMBean(String className, ObjectName name) {
        throw unsupported();
    }

    @Override
    public final ObjectInstance createMBean(String className, ObjectName name, ObjectName loader) {
        throw unsupported();
    }

    @Override
    public final ObjectInstance createMBean(String className, ObjectName name, Object[] arguments, String[] types) {
        throw unsupported();
    }

    @Override
    public final ObjectInstance createMBean(
            String className, ObjectName name, ObjectName loader, Object[] arguments, String[] types) {
        throw unsupported();
    }

    @Override
    public final ObjectInstance registerMBean(Object mbean, ObjectName name) {
        throw unsupported();
    }

    @Override
    public final void unregisterMBean(ObjectName name) {
        throw unsupported();
    }

    @Override
    public final void setAttribute(ObjectName name, Attribute attribute) {
        throw unsupported();
    }

    @Override
    public final AttributeList setAttributes(ObjectName name, AttributeList attributes) {
        throw unsupported();
    }

    @Override
    public final Object invoke(ObjectName name, String operation, Object[] arguments, String[] types) {
        throw unsupported();
    }

    @Override
    public final void addNotificationListener(
            ObjectName name, NotificationListener listener, NotificationFilter filter, Object handback) {
        throw unsupported();
    }

    @Override
    public final void addNotificationListener(
            ObjectName name, ObjectName listener, NotificationFilter filter, Object handback) {
        throw unsupported();
    }

    @Override
    public final void removeNotificationListener(ObjectName name, ObjectName listener) {
        throw unsupported();
    }

    @Override
    public final void removeNotificationListener(
            ObjectName name, ObjectName listener, NotificationFilter filter, Object handback) {
        throw unsupported();
    }

    @Override
    public final void removeNotificationListener(ObjectName name, NotificationListener listener) {
        throw unsupported();
    }

    @Override
    public final void removeNotificationListener(
            ObjectName name, NotificationListener listener, NotificationFilter filter, Object handback) {
        throw unsupported();
    }

    @Override
    public final Object instantiate(String className) {
        throw unsupported();
    }

    @Override
    public final Object instantiate(String className, ObjectName loader) {
        throw unsupported();
    }

    @Override
    public final Object instantiate(String className, Object[] arguments, String[] types) {
        throw unsupported();
    }

    @Override
    public final Object instantiate(String className, ObjectName loader, Object[] arguments, String[] types) {
        throw unsupported();
    }

    @Override
    public final ClassLoader getClassLoader(ObjectName loader) {
        throw unsupported();
    }

    @Override
    public final ClassLoaderRepository getClassLoaderRepository() {
        throw unsupported();
    }

    @Override
    public final boolean isInstanceOf(ObjectName name, String className) {
        throw unsupported();
    }

    @Override
    public final String getDefaultDomain() {
        throw unsupported();
    }

    @Override
    public final String[] getDomains() {
        throw unsupported();
    }

    @Override
    public final Set<ObjectInstance> queryMBeans(ObjectName pattern, QueryExp query) {
        throw unsupported();
    }

    @Override
    public final ObjectInstance getObjectInstance(ObjectName name) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("The agent only lists MBeans and reads their attributes");
    }
}
