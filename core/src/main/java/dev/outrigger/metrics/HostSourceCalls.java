package dev.outrigger.metrics;

import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.Family;
import dev.outrigger.internal.metrics.FamilyMetadata;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.HostCall;
import dev.outrigger.internal.metrics.NameFilter;
import dev.outrigger.internal.metrics.RecordedSamples;
import dev.outrigger.internal.metrics.SourceCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The calls of a source that the host has written: one for its list of families, then one for each family, which records its samples. */
final class HostSourceCalls extends SourceCalls<HostSourceCalls.Recording> {

    private final List<HostCall<Recording>> first;

    HostSourceCalls(MetricsSource source) {
        this.first = List.of(new ListCall(source));
    }

    @Override
    protected List<HostCall<Recording>> first() {
        return first;
    }

    /** Concatenates the items of a family that were recorded one by one. That is much faster than merging, which compares their labels. */
    @Override
    protected List<FamilyResult> families(List<Recording> values) {
        List<FamilyResult> families = new ArrayList<>(values.size());
        Map<String, RecordedSamples> joined = new HashMap<>();
        for (Recording recording : values) {
            for (FamilyResult each : recording.results) {
                if (recording.itemOf != null && each instanceof Family item) {
                    RecordedSamples all = joined.computeIfAbsent(recording.itemOf, key -> {
                        RecordedSamples samples = new RecordedSamples(item.type(), 0);
                        families.add(item.with(samples));
                        return samples;
                    });
                    all.addAll((RecordedSamples) item.content());
                } else {
                    families.add(each);
                }
            }
        }
        return families;
    }

    /** @param itemOf the key of the family, if the call has read only one of its items */
    record Recording(List<FamilyResult> results, @Nullable String itemOf) {}

    private record ListCall(MetricsSource source) implements HostCall<Recording> {

        @Override
        public String name() {
            return "";
        }

        @Override
        public Result<Recording> run() throws Exception {
            List<FamilyResult> complete = new ArrayList<>();
            List<FamilyCall> calls = new ArrayList<>();
            Map<String, Integer> names = new HashMap<>();
            for (MetricFamily family : source.collect()) {
                if (family instanceof FailedFamily || (family instanceof Family wrapped && wrapped.fromRegistry())) {
                    complete.add((FamilyResult) family);
                    continue;
                }
                try {
                    FamilyMetadata checked = HostFamily.metadataOf(family);
                    String name = checked.base();
                    int number = names.merge(name, 1, Integer::sum);
                    calls.add(new FamilyCall(family, checked, number == 1 ? name : name + " " + number));
                } catch (RuntimeException | Error e) {
                    complete.add(FailedFamily.unnamed(e));
                }
            }
            return new Result<>(List.of(new Recording(complete, null)), calls);
        }
    }

    /** @param key tells families of one name apart */
    private record FamilyCall(MetricFamily family, FamilyMetadata metadata, String key) implements HostCall<Recording> {

        @Override
        public String name() {
            return metadata.base();
        }

        /** Groups calls by origin, since gauges that one line of code has created probably read the same kind of object. */
        @Override
        public Object kind() {
            return family instanceof HostFamily host ? host.origin() : family.getClass();
        }

        @Override
        public boolean isSelectedBy(NameFilter filter) {
            return filter.suffixesOf(metadata) != 0;
        }

        @Override
        public Result<Recording> run() {
            List<FamilyResult> results = family instanceof Family ofMBeans
                    ? List.of(ofMBeans)
                    : SampleRecorder.record(metadata, family.samples());
            return Result.of(List.of(new Recording(results, null)));
        }

        @Override
        public Optional<HostCall<Recording>> fallback(boolean hangs) {
            if (hangs && family instanceof HostFamily host && host.cursors() instanceof ItemSamples<?> items) {
                return items.isSingle() ? Optional.empty() : Optional.of(new ItemsCall(this, items));
            }
            return Optional.empty();
        }
    }

    /** Splits a family that has one sample for each item of a list into one call for each item. */
    private record ItemsCall(FamilyCall whole, ItemSamples<?> items) implements HostCall<Recording> {

        @Override
        public String name() {
            return whole.name();
        }

        @Override
        public Object key() {
            return whole.key + "{";
        }

        @Override
        public Result<Recording> run() {
            List<ItemCall> calls = new ArrayList<>();
            items.forEachItem((labels, item) -> calls.add(new ItemCall(whole, labels, item)));
            return Result.continuedBy(calls);
        }
    }

    private record ItemCall(FamilyCall whole, Labels labels, ItemSamples<?> item) implements HostCall<Recording> {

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
        public Result<Recording> run() {
            return Result.of(List.of(new Recording(SampleRecorder.record(whole.metadata, item.get()), whole.key)));
        }
    }
}
