package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.JmxBeanReader.Numbers;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.HostCall;
import dev.outrigger.internal.metrics.NameFilter;
import dev.outrigger.internal.metrics.SourceCalls;
import dev.outrigger.internal.metrics.UnservableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** The calls that collect metrics from MBeans. The first call finds the matching MBeans, and then one call reads each of them. */
public final class JmxCalls extends SourceCalls<Numbers> {

    private final Supplier<MBeanServer> mbeanServer;
    private final JmxSelection selection;
    private final BeanChangeDetector query;
    private final SeriesWarning warning = SeriesWarning.withoutRules();

    /** All MBeans of the last scrape, and those of them that are read. Used by one call at a time. */
    private Map<ObjectName, JmxBeanReader> known = Map.of();

    private List<BeanCall> beans = List.of();

    /** A failure for each MBean that is not read because it would repeat the series of another. */
    private List<Numbers> duplicates = List.of();

    public JmxCalls(Supplier<MBeanServer> mbeanServer, JmxSelection selection) {
        this.mbeanServer = mbeanServer;
        this.selection = selection;
        this.query = new BeanChangeDetector(selection::beans);
    }

    @Override
    protected List<HostCall<Numbers>> first() {
        return List.of(HostCall.of("", "", () -> {
            List<BeanCall> present = presentBeans(mbeanServer.get());
            return new HostCall.Result<>(duplicates, present);
        }));
    }

    @Override
    protected List<FamilyResult> families(List<Numbers> values) {
        warning.check(selection.included(), values);
        JmxFamilies families = new JmxFamilies();
        values.forEach(families::add);
        return families.toList();
    }

    /** Returns a call for each MBean that matches now. Keeps the readers of known MBeans, and drops those of MBeans that are gone. */
    private List<BeanCall> presentBeans(MBeanServer server) {
        query.changed(server, known.keySet()).ifPresent(names -> {
            Map<ObjectName, JmxBeanReader> present = new TreeMap<>();
            names.forEach(name ->
                    present.put(name, known.containsKey(name) ? known.get(name) : new JmxBeanReader(name, selection)));
            known = present;
            separateDuplicates(present.values(), server);
        });
        return beans;
    }

    private void separateDuplicates(Collection<JmxBeanReader> present, MBeanServer server) {
        Map<String, JmxBeanReader> first = new LinkedHashMap<>();
        List<Numbers> others = new ArrayList<>();
        for (JmxBeanReader bean : present) {
            JmxBeanReader same = first.putIfAbsent(bean.identity(), bean);
            if (same != null) {
                String message = "They would have the names and labels of the MBean '" + same.name()
                        + "', which is served. Exclude one of the two MBeans.";
                others.add(bean.failed(new UnservableException(message)));
            }
        }
        beans = first.values().stream().map(bean -> new BeanCall(bean, server)).toList();
        duplicates = others;
    }

    private record BeanCall(JmxBeanReader bean, MBeanServer server) implements HostCall<Numbers> {

        @Override
        public String name() {
            return bean.name().toString();
        }

        @Override
        public Object key() {
            return bean.name();
        }

        @Override
        public Object kind() {
            return bean.kind();
        }

        @Override
        public boolean isSelectedBy(NameFilter filter) {
            return bean.isSelectedBy(filter);
        }

        @Override
        public Result<Numbers> run() {
            return Result.of(List.of(bean.read(server)));
        }
    }
}
