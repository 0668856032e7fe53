package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls of a source that the host has written: one for its list of families, then one for each family, which records its samples. */
public final class FamilyCalls extends SourceCalls<MetricFamily> {

    private final List<HostCall<MetricFamily>> first;

    public FamilyCalls(MetricsSource source) {
        this.first = List.of(new ListCall(source));
    }

    @Override
    List<HostCall<MetricFamily>> first() {
        return first;
    }

    @Override
    List<MetricFamily> families(List<MetricFamily> values) {
        return RecordedFamily.joinItems(values);
    }

    private record ListCall(MetricsSource source) implements HostCall<MetricFamily> {

        @Override
        public String name() {
            return "";
        }

        @Override
        public Result<MetricFamily> run() throws Exception {
            List<MetricFamily> complete = new ArrayList<>();
            List<FamilyCall> calls = new ArrayList<>();
            Map<String, Integer> names = new HashMap<>();
            for (MetricFamily family : source.collect()) {
                if (family instanceof StoredFamily) {
                    complete.add(family);
                    continue;
                }
                try {
                    CollectedFamily checked = CollectedFamily.of("", family);
                    String name = checked.name().base();
                    int number = names.merge(name, 1, Integer::sum);
                    calls.add(new FamilyCall(checked, number == 1 ? name : name + " " + number));
                } catch (RuntimeException | Error e) {
                    complete.add(FailedFamily.unnamed(e));
                }
            }
            return new Result<>(complete, calls);
        }
    }

    /** @param key tells families of one name apart */
    private record FamilyCall(CollectedFamily family, String key) implements HostCall<MetricFamily> {

        @Override
        public String name() {
            return family.name().base();
        }

        /** Gauges that one line of code has created probably read the same kind of object. */
        @Override
        public Object kind() {
            return family.family() instanceof HostFamily host
                    ? host.origin()
                    : family.family().getClass();
        }

        @Override
        public boolean isSelectedBy(NameFilter filter) {
            return filter.suffixesOf(family) != 0;
        }

        @Override
        public Result<MetricFamily> run() {
            return Result.of(RecordedFamily.record(family, family.family().samples()));
        }

        @Override
        public Optional<HostCall<MetricFamily>> fallback(boolean hangs) {
            if (hangs && family.family() instanceof HostFamily host && host.cursors() instanceof ItemSamples<?> items) {
                return items.isSingle() ? Optional.empty() : Optional.of(new ItemsCall(this, items));
            }
            return Optional.empty();
        }
    }

    /** Divides a family with a sample for each item of a list. */
    private record ItemsCall(FamilyCall whole, ItemSamples<?> items) implements HostCall<MetricFamily> {

        @Override
        public String name() {
            return whole.name();
        }

        @Override
        public Object key() {
            return whole.key + "{";
        }

        @Override
        public Result<MetricFamily> run() {
            List<ItemCall> calls = new ArrayList<>();
            items.forEachItem((labels, item) -> calls.add(new ItemCall(whole, labels, item)));
            return Result.continuedBy(calls);
        }
    }

    private record ItemCall(FamilyCall whole, Labels labels, ItemSamples<?> item) implements HostCall<MetricFamily> {

        @Override
        public String name() {
            return whole.name() + labels;
        }

        @Override
        public Object key() {
            return List.of(whole.key, labels);
        }

        @Override
        public Object kind() {
            return whole.key;
        }

        @Override
        public Result<MetricFamily> run() {
            return Result.of(RecordedFamily.record(whole.family, item.get()));
        }
    }
}
