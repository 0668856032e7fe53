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
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a JSON array of shards, with an index to select a page of them:
 *
 * <pre>
 *   [{"id":0,"status":"healthy","is_leader":true,"raft_term":5,"commit_index":12345,"last_applied":12345},…]
 * </pre>
 *
 * <p>A shard with a name has the field {@code "name":"orders-3"} after its id. A named shard may end with {@code "progress":{"done":5,"total":10}}
 * and a {@code "reason"}. The reason is last, so that an entry can be cut before it for anonymous readers.
 *
 * <p>Four fifths of an entry are texts that all entries share. So once a list is large for the heap, a control character stands for
 * each of these texts until the entry is copied, which then takes longer. No name or reason has such a character.
 *
 * <p>The ops lane fills the list, then several response bodies may read it. Its memory is reused when nobody reads it any more:
 * otherwise a node with 65,536 shards would allocate megabytes for each list. It does not use jackson-core, which takes
 * about four times as long.
 */
final class ShardListJson implements ShardVisitor, NamedShardListener {

    /** The length of the array. About 400,000 shards without names: enough for any node, and a limit for a provider that never stops. */
    static final int MAX_BYTES = 48 << 20;

    /** A list must leave the heap to the host. */
    private static final long MAX_MEMORY_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** The entries lie in blocks, since one array would need its old and its new size at once to grow. */
    private static final int BLOCK_BYTES = 32 << 10;

    /**
     * The longest possible entry is shorter: seven numbers, the longest texts, the field names, a name and a reason, whose
     * characters need up to three bytes each.
     */
    static final int MAX_ENTRY_BYTES = 384 + 2 * 3 * ShardNameCheck.MAX_LENGTH;

    private static final ShardCondition[] CONDITIONS = ShardCondition.values();

    /** The shared texts, by the character that stands for them. Each array has that character before its text. */
    private static final byte[][] TEXTS = new byte[' '][];

    private static final byte[] ID = shared(0, "{\"id\":");
    private static final byte[] NAME = shared(1, ",\"name\":\"");
    private static final byte[] COMMIT_INDEX = shared(2, ",\"commit_index\":");
    private static final byte[] LAST_APPLIED = shared(3, ",\"last_applied\":");
    private static final byte[] DONE = shared(4, ",\"progress\":{\"done\":");
    private static final byte[] TOTAL = shared(5, ",\"total\":");
    private static final byte[] REASON = shared(6, ",\"reason\":\"");
    private static final byte[] NULL = shared(7, "null");
    private static final byte[][] STATUS = statusFields(8);

    private final long maxPlainBytes;
    private final List<byte[]> blocks = new ArrayList<>(List.of(new byte[BLOCK_BYTES]));

    /** The block that is being filled, the offset at which it begins among all blocks, and how much of it is used. */
    private byte[] bytes = blocks.get(0);

    private int blockStart;
    private int used;

    /** The length of the JSON array. */
    private int length;

    private int[] ids = new int[32];
    private int[] ends = new int[32];
    private short[] reasonLengths = new short[32];
    private byte[] conditions = new byte[32];
    private int count;
    private boolean truncated;

    /** How many of the first entries have their shared texts in full. */
    private int plainCount;

    /** The pages that the list is filled for, or none for all shards, and how many more shards each of them takes. */
    private ShardPageQuery[] pages = {};

    private int[] missing = {};

    /** Those of the shard that comes next; null unless the shards are named. */
    private @Nullable ShardFacts facts;

    /** The number of response bodies that copy from this list at the moment. Changed by the event loop and by other threads. */
    private final AtomicInteger readers = new AtomicInteger();

    ShardListJson() {
        this(MAX_MEMORY_BYTES / 8);
    }

    /** @param maxPlainBytes the size from which the shared texts are abbreviated */
    ShardListJson(long maxPlainBytes) {
        this.maxPlainBytes = maxPlainBytes;
    }

    /**
     * Replaces the content of the list by those current shards of the provider that are on one of the pages.
     *
     * @param wanted empty for all shards
     * @return false if they are too many
     * @throws Exception if the provider fails
     */
    boolean fill(ShardProvider provider, List<ShardPageQuery> wanted) throws Exception {
        pages = wanted.toArray(new ShardPageQuery[0]);
        ShardReader.read(provider, new ReportFlaws(), this::clear); // The monitor's polls warn about the flaws.
        return !truncated;
    }

    private ShardListJson clear() {
        bytes = blocks.get(0);
        blockStart = 0;
        used = 0;
        length = 2;
        count = 0;
        plainCount = 0;
        truncated = false;
        facts = null;
        missing = new int[pages.length];
        for (int i = 0; i < pages.length; i++) {
            missing[i] = pages[i].limit();
        }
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
        boolean recovering = facts != null && facts.isRecovering();
        ShardCondition condition = ShardCondition.of(status, recovering, leadership == Leadership.NONE);
        if (!addToPages(id, condition)) {
            return true; // Even if all pages are full, since the host's order may be wrong.
        }
        truncated = length > MAX_BYTES || blockStart > MAX_MEMORY_BYTES;
        if (truncated) {
            return false;
        }
        ensureCapacity();
        plainCount += blockStart < maxPlainBytes ? 1 : 0;
        int start = used;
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
        bytes[used++] = '}';
        length += used - start + ",".length();
        ids[count] = id;
        ends[count] = blockStart + used;
        conditions[count] = (byte) condition.ordinal();
        count++;
        return true;
    }

    /** Returns whether a page has taken the shard. None takes a negative id. */
    private boolean addToPages(int id, ShardCondition condition) {
        if (pages.length == 0) {
            return id >= 0;
        }
        boolean taken = false;
        for (int i = 0; i < pages.length; i++) {
            if (missing[i] > 0 && id > pages[i].after() && pages[i].selects(condition)) {
                missing[i]--;
                taken = true;
            }
        }
        return taken;
    }

    /** Returns a length that the JSON array of all entries does not exceed. */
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

    /** Appends the entry of a shard to a heap buffer that has room for {@link #MAX_ENTRY_BYTES}. */
    void copy(int position, boolean withReason, ByteBuffer target) {
        byte[] block = blocks.get(ends[position] / BLOCK_BYTES);
        int end = ends[position] % BLOCK_BYTES;
        int start = position == 0 ? 0 : Math.max(0, end - (ends[position] - ends[position - 1]));
        int withheld = withReason || reasonLengths[position] == 0 ? 0 : reasonLengths[position] + "}".length();
        if (position < plainCount) {
            target.put(block, start, end - withheld - start);
        } else {
            int offset = target.arrayOffset();
            target.position(expand(block, start, end - withheld, target.array(), offset + target.position()) - offset);
        }
        if (withheld > 0) {
            target.put((byte) '}');
        }
    }

    /** Returns the offset in the target after the last byte. */
    private static int expand(byte[] block, int start, int end, byte[] target, int offset) {
        int next = offset;
        for (int i = start; i < end; i++) {
            int character = block[i] & 0xff;
            if (character < ' ') {
                byte[] text = TEXTS[character];
                System.arraycopy(text, 1, target, next, text.length - 1);
                next += text.length - 1;
            } else {
                target[next++] = (byte) character;
            }
        }
        return next;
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
        if (BLOCK_BYTES - used <= MAX_ENTRY_BYTES) {
            int next = blockStart / BLOCK_BYTES + 1;
            if (next == blocks.size()) {
                blocks.add(new byte[BLOCK_BYTES]);
            }
            bytes = blocks.get(next);
            blockStart += BLOCK_BYTES;
            used = 0;
        }
        if (count == ids.length) {
            int more = count + count / 2;
            ends = Arrays.copyOf(ends, more);
            reasonLengths = Arrays.copyOf(reasonLengths, more);
            conditions = Arrays.copyOf(conditions, more);
            ids = Arrays.copyOf(ids, more); // Last, so that a lack of memory leaves no shorter array unnoticed.
        }
    }

    private void put(byte[] shared) {
        if (count < plainCount) {
            System.arraycopy(shared, 1, bytes, used, shared.length - 1);
            used += shared.length - 1;
        } else {
            bytes[used++] = shared[0];
            length += shared.length - 2;
        }
    }

    /** Returns the length of the field with the reason. */
    private short putFacts(ShardFacts shard) {
        if (shard.isRecovering()) {
            put(DONE);
            putNumber(shard.done());
            put(TOTAL);
            putNumber(shard.total() == 0 ? -1 : shard.total());
            bytes[used++] = '}';
        }
        int start = used;
        putString(REASON, ShardNameCheck.printable(shard.reason()));
        return (short) (used - start);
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
        bytes[used++] = '"';
    }

    private void putText(byte[] encoded) {
        for (byte next : encoded) {
            putText(next);
        }
    }

    /** Writes a byte of a string without control characters. */
    private void putText(byte encoded) {
        if (encoded == '"' || encoded == '\\') {
            bytes[used++] = '\\';
        }
        bytes[used++] = encoded;
    }

    private void putNumber(long number) {
        if (number < 0) {
            put(NULL);
        } else {
            used = Digits.write(bytes, used, number);
        }
    }

    private static byte[][] statusFields(int firstCharacter) {
        byte[][] fields = new byte[2 * ShardStatus.values().length][];
        for (ShardStatus status : ShardStatus.values()) {
            int i = 2 * status.ordinal();
            String start = ",\"status\":\"" + status.label() + "\",\"is_leader\":";
            fields[i] = shared(firstCharacter + i, start + "false,\"raft_term\":");
            fields[i + 1] = shared(firstCharacter + i + 1, start + "true,\"raft_term\":");
        }
        return fields;
    }

    private static byte[] shared(int character, String text) {
        TEXTS[character] = ((char) character + text).getBytes(US_ASCII);
        return TEXTS[character];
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
