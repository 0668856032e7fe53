package dev.outrigger.internal.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.health.NamedShardListener;
import dev.outrigger.internal.health.ReportFlaws;
import dev.outrigger.internal.health.ShardFacts;
import dev.outrigger.internal.health.ShardNameCheck;
import dev.outrigger.internal.health.ShardReader;
import dev.outrigger.internal.metrics.Digits;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The list of shards as a JSON array, with an index to select a page of it:
 *
 * <pre>
 *   [{"id":0,"status":"healthy","is_leader":true,"raft_term":5,"commit_index":12345,"last_applied":12345},…]
 * </pre>
 *
 * <p>A shard with a name has the field {@code "name":"orders-3"} after its id. A named shard may end with {@code "progress":{"done":5,"total":10}}
 * and a {@code "reason"}. The reason is last, so that an entry can be cut before it for anonymous readers.
 *
 * <p>The ops lane fills the list, then several response bodies may read it. Its memory is reused when nobody reads it any more:
 * otherwise a node with 65,536 shards would allocate up to nine megabytes for each list. It does not use jackson-core, which takes
 * about four times as long.
 */
final class ShardListJson implements ShardVisitor, NamedShardListener {

    /** About 400,000 shards without names: enough for any node, and a limit for a provider that never stops. */
    static final int MAX_BYTES = 48 << 20;

    /**
     * The longest possible entry is shorter: seven numbers, the longest texts, the field names, a name and a reason, whose
     * characters need up to three bytes each.
     */
    static final int MAX_ENTRY_BYTES = 384 + 2 * 3 * ShardNameCheck.MAX_LENGTH;

    private static final ShardStatus[] STATUSES = ShardStatus.values();
    private static final ShardCondition[] CONDITIONS = ShardCondition.values();
    private static final byte[] ID = ascii("{\"id\":");
    private static final byte[] NAME = ascii(",\"name\":\"");
    private static final byte[][] STATUS = statusFields();
    private static final byte[] COMMIT_INDEX = ascii(",\"commit_index\":");
    private static final byte[] LAST_APPLIED = ascii(",\"last_applied\":");
    private static final byte[] DONE = ascii(",\"progress\":{\"done\":");
    private static final byte[] TOTAL = ascii(",\"total\":");
    private static final byte[] REASON = ascii(",\"reason\":\"");
    private static final byte[] NULL = ascii("null");

    private byte[] bytes = new byte[1 << 12];
    private int length;
    private int[] ids = new int[32];
    private int[] ends = new int[32];
    private short[] reasonLengths = new short[32];
    private byte[] conditions = new byte[32];
    private int count;
    private boolean truncated;

    /** Those of the shard that comes next; null unless the shards are named. */
    private @Nullable ShardFacts facts;

    /** The number of response bodies that copy from this list at the moment. Changed by the event loop and by other threads. */
    private final AtomicInteger readers = new AtomicInteger();

    /**
     * Replaces the content of the list by the current shards of the provider.
     *
     * @throws Exception if the provider fails, or has too many shards
     */
    void fill(ShardProvider provider) throws Exception {
        ShardReader.read(provider, new ReportFlaws(), this::clear); // The monitor's polls warn about the flaws.
        if (truncated) {
            throw new IllegalStateException("the shards are too many to list");
        }
        bytes[length++] = ']';
    }

    private ShardListJson clear() {
        length = 0;
        count = 0;
        truncated = false;
        facts = null;
        bytes[length++] = '[';
        return this;
    }

    @Override
    public void nextShard(ShardFacts next) {
        facts = next;
    }

    @Override
    public boolean shard(
            int id,
            String name,
            ShardStatus status,
            Leadership leadership,
            long term,
            long commitIndex,
            long lastApplied) {
        truncated = isFull();
        if (truncated || id < 0) {
            return !truncated;
        }
        ensureCapacity();
        if (count > 0) {
            bytes[length++] = ',';
        }
        put(ID);
        putNumber(id);
        putString(NAME, ShardNameCheck.validOrNone(name));
        put(STATUS[2 * status.ordinal() + (leadership == Leadership.LOCAL ? 1 : 0)]);
        putNumber(term);
        put(COMMIT_INDEX);
        putNumber(commitIndex);
        put(LAST_APPLIED);
        putNumber(lastApplied);
        reasonLengths[count] = facts == null ? 0 : putFacts(facts);
        bytes[length++] = '}';
        ids[count] = id;
        ends[count] = length;
        boolean recovering = facts != null && facts.isRecovering();
        conditions[count] = (byte) ShardCondition.of(status, recovering, leadership == Leadership.NONE)
                .ordinal();
        count++;
        return true;
    }

    /** Returns whether no more shards fit into the list. */
    boolean isFull() {
        return length > MAX_BYTES;
    }

    /** Returns the buffer with the encoded array in its first {@link #length()} bytes. */
    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    /** Returns the position of the first shard with a higher id, or {@link #count()}. */
    int positionAfter(int id) {
        int found = Arrays.binarySearch(ids, 0, count, id);
        return found >= 0 ? found + 1 : -found - 1;
    }

    int count() {
        return count;
    }

    int id(int position) {
        return ids[position];
    }

    ShardCondition condition(int position) {
        return CONDITIONS[conditions[position]];
    }

    /** Returns the offset at which the entry of a shard starts, after its comma. */
    int start(int position) {
        return position == 0 ? 1 : ends[position - 1] + 1;
    }

    int end(int position) {
        return ends[position];
    }

    /** Returns how many bytes before the closing brace of an entry only authorised readers may see. */
    int reasonLength(int position) {
        return reasonLengths[position];
    }

    void addReader() {
        readers.incrementAndGet();
    }

    void removeReader() {
        readers.decrementAndGet();
    }

    boolean hasReaders() {
        return readers.get() > 0;
    }

    private void ensureCapacity() {
        if (bytes.length - length < MAX_ENTRY_BYTES) {
            bytes = Arrays.copyOf(bytes, bytes.length + Math.max(bytes.length / 2, MAX_ENTRY_BYTES));
        }
        if (count == ids.length) {
            int more = count + count / 2;
            ids = Arrays.copyOf(ids, more);
            ends = Arrays.copyOf(ends, more);
            reasonLengths = Arrays.copyOf(reasonLengths, more);
            conditions = Arrays.copyOf(conditions, more);
        }
    }

    private void put(byte[] text) {
        System.arraycopy(text, 0, bytes, length, text.length);
        length += text.length;
    }

    /** Returns the length of the field with the reason. */
    private short putFacts(ShardFacts shard) {
        if (shard.isRecovering()) {
            put(DONE);
            putNumber(shard.done());
            put(TOTAL);
            putNumber(shard.total() == 0 ? -1 : shard.total());
            bytes[length++] = '}';
        }
        int start = length;
        putString(REASON, ShardNameCheck.printable(shard.reason()));
        return (short) (length - start);
    }

    /** Writes a field with a printable text, unless that is empty. */
    private void putString(byte[] field, String text) {
        if (text.isEmpty()) {
            return;
        }
        put(field);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > '~') {
                putText(text.substring(i).getBytes(UTF_8)); // Rare, so it may allocate memory.
                break;
            }
            putText((byte) c);
        }
        bytes[length++] = '"';
    }

    private void putText(byte[] encoded) {
        for (byte next : encoded) {
            putText(next);
        }
    }

    /** Writes a byte of a string without control characters. */
    private void putText(byte encoded) {
        if (encoded == '"' || encoded == '\\') {
            bytes[length++] = '\\';
        }
        bytes[length++] = encoded;
    }

    private void putNumber(long number) {
        if (number < 0) {
            put(NULL);
        } else {
            length = Digits.write(bytes, length, number);
        }
    }

    private static byte[][] statusFields() {
        byte[][] fields = new byte[2 * STATUSES.length][];
        for (ShardStatus status : STATUSES) {
            String start = ",\"status\":\"" + status.label() + "\",\"is_leader\":";
            fields[2 * status.ordinal()] = ascii(start + "false,\"raft_term\":");
            fields[2 * status.ordinal() + 1] = ascii(start + "true,\"raft_term\":");
        }
        return fields;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }

    /** The schema of one shard. */
    static JsonSchema schema() {
        JsonSchema progress = JsonSchema.object()
                .field("done", JsonSchema.integer(), "How much work is done, in a unit that the host chooses.")
                .field("total", JsonSchema.integer().nullable(), "All work, in the same unit. Null if it is unknown.")
                .named("ShardProgress");
        return JsonSchema.object()
                .field("id", JsonSchema.integer())
                .optional("name", JsonSchema.string())
                .field(
                        "status",
                        JsonSchema.enumOf(ShardStatus.values()),
                        "A degraded shard serves requests with restrictions. An unavailable one serves none, which"
                                + " includes a shard that is recovering.")
                .field("is_leader", JsonSchema.bool(), "Whether this node leads the shard.")
                .field(
                        "raft_term",
                        JsonSchema.integer().nullable(),
                        "The number of the shard's current leader election. Null if the host reports none.")
                .field(
                        "commit_index",
                        JsonSchema.integer().nullable(),
                        "The position of the last committed entry in the shard's log. Null if the host reports none.")
                .field(
                        "last_applied",
                        JsonSchema.integer().nullable(),
                        "The position of the last log entry that this node has applied. Null if the host reports none.")
                .optional("progress", progress, "Present while the shard is recovering.")
                .optional("reason", JsonSchema.string(), "The host's reason for the status. It needs read permission.")
                .named("Shard");
    }
}
