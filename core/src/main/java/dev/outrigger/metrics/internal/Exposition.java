package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleSuffix;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The response to one scrape, written in chunks. A slow client needs memory for one chunk only, whatever the number of series. In the
 * protobuf format, a chunk ends with a whole family.
 *
 * <p>For one thread at a time. If the cursor of a family throws, the family ends after its last complete sample and the error is counted;
 * if it throws at the first sample, the family is left out. A {@link LibraryFamily} loses only that sample. The output is a
 * valid exposition in all cases.
 */
public final class Exposition {

    /** A chunk ends with the sample that reaches this size, so it is a little longer. */
    static final int CHUNK_BYTES = 32 * 1024;

    private static final int BUFFER_BYTES = CHUNK_BYTES + 4 * 1024;

    private final Utf8Buffer out = new Utf8Buffer(BUFFER_BYTES);
    private final int chunkBytes;
    private final ExpositionFormat format;
    private final Utf8Names utf8Names = new Utf8Names();
    private final ExpositionWriter writer;
    private final NameFilter filter;
    private final ScrapeErrors errors;
    private final Deque<CollectedFamily> remaining;

    /** The names of all families and samples in the text format. */
    private final Set<String> names;

    /** The names of samples that are not names of their type, with the family. */
    private final Map<String, CollectedFamily> otherNames = new HashMap<>();

    /** The names of counters and infos in OpenMetrics, which no sample has. */
    private final Set<String> bareNames = new HashSet<>();

    private @Nullable FamilyRendering current;
    private boolean ended;

    Exposition(
            ExpositionFormat format,
            NameFilter filter,
            List<CollectedFamily> families,
            Set<String> names,
            ScrapeErrors errors,
            int chunkBytes) {
        this.chunkBytes = chunkBytes;
        this.format = format;
        this.filter = filter;
        this.names = names;
        this.errors = errors;
        this.writer = format.writer(out);
        // A copy, so that the garbage collector can free each family after it is written, even if the client is slow.
        this.remaining = new ArrayDeque<>(families);
    }

    /**
     * Writes the next chunk. All chunks but the last have about 32 KiB.
     *
     * @return the chunk, valid until the next call; empty after the last one
     */
    public Optional<ByteBuffer> next() {
        out.truncate(0);
        writer.flushed();
        while ((out.size() < chunkBytes || writer.series().isOpen()) && !ended) {
            step();
        }
        if (out.size() == 0) {
            return Optional.empty();
        }
        return Optional.of(format.isProtobuf() ? out.view() : utf8Names.rewrite(out));
    }

    /** Returns whether the last chunk was returned. */
    public boolean isEnded() {
        return ended;
    }

    private void step() {
        FamilyRendering rendering = current;
        if (rendering != null) {
            if (!rendering.writeNext()) {
                current = null;
            }
            return;
        }
        CollectedFamily next = remaining.poll();
        if (next == null) {
            writer.writeEnd(out);
            ended = true;
        } else {
            begin(next);
        }
    }

    private void begin(CollectedFamily next) {
        // The samples of a separate family are selected already.
        int wanted = next.family() instanceof SampleFamily ? SuffixSet.of(next.type()) : filter.suffixesOf(next);
        if (wanted == 0) {
            return;
        }
        if (next.family() instanceof LibraryFamily library) {
            library.writtenAs(format);
        }
        if (format.hasUtf8Names()) {
            utf8Names.add(next, !sharesName(next));
        }
        if (format.isProtobuf()) {
            writeProtobuf(next, wanted);
        } else if (writer.isStrict() && sharesName(next)) {
            separate(next, wanted);
        } else {
            if (writer.isStrict() && FamilyName.suffixOf(next.type()) != SampleSuffix.NONE) {
                bareNames.add(next.name().base());
            }
            current = new FamilyRendering(next, wanted);
        }
    }

    private void writeProtobuf(CollectedFamily family, int wanted) {
        List<Throwable> failures = new ArrayList<>();
        List<Line> lines = Line.allOf(family, failures::add);
        lines.removeIf(line -> {
            SampleSuffix suffix = line.suffix();
            return suffix == null ? !filter.selects(family, line.name()) : (wanted & SuffixSet.of(suffix)) == 0;
        });
        int size = out.size();
        try {
            new ProtobufFamily(family, utf8Names, format.hasUtf8Names()).write(lines, out);
        } catch (Throwable e) { // A library of the host: even an Error must only affect this family.
            out.truncate(size);
            failures.add(e);
        }
        record(family, failures.isEmpty() ? null : failures.get(0));
    }

    /** Records how the writing of a family has ended. */
    private void record(CollectedFamily family, @Nullable Throwable error) {
        ScrapeErrors.Failure failure = new ScrapeErrors.Failure(
                ScrapeErrors.Stage.RENDER, family.source(), family.name().base());
        if (error == null) {
            errors.recordSuccess(failure);
        } else {
            errors.recordFailure(failure, error);
        }
    }

    /** Returns whether another family has the same name without a suffix. In the text format, the names of the two differ. */
    private boolean sharesName(CollectedFamily family) {
        String base = family.name().base();
        return switch (family.type()) {
            case COUNTER -> isUsed(base);
            case INFO -> isUsed(base) || names.contains(base + SampleSuffix.TOTAL.text());
            case UNKNOWN, GAUGE, STATE_SET, HISTOGRAM, GAUGE_HISTOGRAM, SUMMARY -> false;
        };
    }

    private boolean isUsed(String name) {
        return names.contains(name) || otherNames.containsKey(name);
    }

    /** Continues with one family for each name of a sample, since the format does not allow the family as it is. */
    private void separate(CollectedFamily family, int wanted) {
        bareNames.remove(family.name().base());
        for (SampleSuffix suffix : family.type().suffixes()) {
            if ((wanted & SuffixSet.of(suffix)) != 0) {
                addSeparate(family, family.name().withSuffix(suffix));
            }
        }
    }

    private void addSeparate(CollectedFamily family, String name) {
        MetricFamily samples = new SampleFamily(family, name, other -> addOther(family, other));
        remaining.addFirst(CollectedFamily.of(family.source(), samples));
    }

    private void addOther(CollectedFamily family, String name) {
        if (!filter.selects(family, name)) {
            return;
        }
        CollectedFamily known = otherNames.putIfAbsent(name, family);
        boolean own = name.equals(family.name().base()) && FamilyName.suffixOf(family.type()) == SampleSuffix.NONE;
        if (known == null && (own || !(names.contains(name) || bareNames.contains(name)))) {
            addSeparate(family, name);
        } else if (!family.equals(known)) {
            errors.recordFailure(
                    new ScrapeErrors.Failure(ScrapeErrors.Stage.RENDER, family.source(), name),
                    new IllegalArgumentException("sample name: '" + name + "' (expected: not used before)"));
        }
    }

    /** Writes one family sample by sample. Its errors do not affect other families. */
    private final class FamilyRendering {

        private final CollectedFamily collected;
        private final int wanted;

        /** The requested suffixes that no part has written yet. */
        private int remainingSuffixes;

        private int seenSuffixes;
        private @Nullable SampleCursor cursor;

        /** The error of the last sample that was left out. */
        private @Nullable Throwable error;

        FamilyRendering(CollectedFamily collected, int wanted) {
            this.collected = collected;
            this.wanted = wanted;
            this.remainingSuffixes = wanted;
            writer.takeSeenSuffixes();
            writer.takeRefused();
            beginPart(writer.firstPart(collected.type(), wanted));
        }

        private void beginPart(int suffixes) {
            remainingSuffixes &= ~suffixes;
            writer.begin(collected, suffixes);
            cursor = null;
        }

        /**
         * Writes the next sample.
         *
         * @return {@code false} after the last
         */
        boolean writeNext() {
            int size = out.size();
            boolean hadMetadata = writer.isMetadataWritten();
            try {
                SampleCursor samples = cursor == null ? collected.family().samples() : cursor;
                cursor = samples;
                boolean more = samples.writeNext(writer);
                if (!more) {
                    writer.series().end();
                }
                if (writer.takeMisfit()) {
                    separate(collected, wanted);
                    return false;
                }
                return more || nextPart();
            } catch (Throwable e) {
                // The host's code: even an Error, such as a missing class, must only affect this family.
                writer.rollBack(size, hadMetadata);
                writer.series().end();
                if (cursor != null && Line.goesOn(collected, e)) {
                    error = e;
                    return true;
                }
                record(collected, e);
                return false;
            }
        }

        /** Starts the next part: one more suffix that a sample had and that the format writes as a separate family. */
        private boolean nextPart() {
            seenSuffixes |= writer.takeSeenSuffixes();
            int next = Integer.lowestOneBit(remainingSuffixes & seenSuffixes);
            if (next != 0) {
                SampleCursor previous = cursor;
                beginPart(next);
                if (previous instanceof PartedCursor parted) {
                    cursor = parted.samplesWith(SuffixSet.first(next));
                }
                return true;
            }
            int refused = writer.takeRefused();
            record(collected, error == null && refused > 0 ? new RefusedSamplesException(refused) : error);
            return false;
        }
    }

    /** Reports samples that were left out because a strict parser would reject the whole scrape. */
    private static final class RefusedSamplesException extends Exception {

        private static final long serialVersionUID = 1;

        RefusedSamplesException(int count) {
            super(
                    count + " samples left out (expected: counts that are whole, not negative, and numbers)",
                    null,
                    false,
                    false);
        }
    }
}
