package dev.outrigger.internal.probe;

import dev.outrigger.http.BodyStream;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.http.StreamResponse;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A health response that is complete except for its shards. Immutable.
 *
 * @param template has the status code and the header fields, with or without the shards
 */
record ShardListResponse(
        CompleteResponse template, PartialHealthJson partialHealth, ShardPageQuery page, DetailLevel detailLevel) {

    /** A list up to this size is sent in one piece, with its length. */
    private static final int MAX_BUFFERED_BYTES = 64 << 10;

    private static final int PIECE_BYTES = 64 << 10;

    /**
     * Returns the response with the shards. Called on the event loop.
     *
     * @param shards the latest list of the cache, or any list that has the page if that is short
     */
    Response withShards(ShardListCache cache, ShardListJson shards) {
        PageCursor cursor = new PageCursor(page, detailLevel, shards.length());
        if (shards.length() > MAX_BUFFERED_BYTES && !page.isShort()) {
            return new StreamResponse(
                    template.status(), template.headers(), new ShardListBody(partialHealth, cache, cursor));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(partialHealth.head());
        while (!cursor.ended) {
            ByteBuffer piece = cursor.next(shards);
            bytes.write(piece.array(), piece.arrayOffset(), piece.remaining());
        }
        bytes.writeBytes(partialHealth.tail());
        return template.withBody(bytes.toByteArray());
    }

    /** Returns the response without the shards, if they are not available. */
    CompleteResponse withoutShards(String warning) {
        return template.withBody(partialHealth.withNullShards(warning));
    }

    /**
     * A health document with its shards. Each piece has the newest states of its shards, so that a slow client does not keep an old list in
     * memory.
     */
    private static final class ShardListBody implements BodyStream {

        private final PartialHealthJson partialHealth;
        private final ShardListCache cache;
        private final PageCursor cursor;
        private Stage stage = Stage.HEAD;

        ShardListBody(PartialHealthJson partialHealth, ShardListCache cache, PageCursor cursor) {
            this.partialHealth = partialHealth;
            this.cache = cache;
            this.cursor = cursor;
            cache.bodyOpened();
        }

        private enum Stage {
            HEAD,
            SHARDS,
            TAIL,
            END
        }

        @Override
        public Optional<ByteBuffer> next() {
            return switch (stage) {
                case HEAD -> {
                    stage = Stage.SHARDS;
                    yield Optional.of(ByteBuffer.wrap(partialHealth.head()));
                }
                case SHARDS -> Optional.of(nextShards());
                case TAIL -> {
                    stage = Stage.END;
                    yield Optional.of(ByteBuffer.wrap(partialHealth.tail()));
                }
                case END -> Optional.empty();
            };
        }

        @Override
        public void close() {
            cache.bodyClosed();
        }

        private ByteBuffer nextShards() {
            ShardListJson shards = cache.acquireLatest();
            try {
                ByteBuffer piece = cursor.next(shards);
                stage = cursor.ended ? Stage.TAIL : Stage.SHARDS;
                return piece;
            } finally {
                shards.removeReader();
            }
        }
    }

    /** Copies the JSON array of a page piece by piece. Each piece may come from another list. */
    private static final class PageCursor {

        private final ShardPageQuery page;
        private final DetailLevel detailLevel;
        private final ByteBuffer piece;

        /** The last shard that was looked at. */
        private int lastId;

        private int copiedShards;
        private boolean ended;

        /** @param listBytes the length of the whole list, which may grow while it is sent */
        PageCursor(ShardPageQuery page, DetailLevel detailLevel, int listBytes) {
            this.page = page;
            this.detailLevel = detailLevel;
            this.piece = ByteBuffer.allocate(Math.min(PIECE_BYTES, listBytes + ShardListJson.MAX_ENTRY_BYTES + 2));
            this.lastId = page.after();
        }

        /** Returns the next piece, which is valid until the next call. */
        ByteBuffer next(ShardListJson shards) {
            piece.clear();
            if (lastId == page.after()) {
                piece.put((byte) '[');
            }
            int position = shards.positionAfter(lastId);
            while (hasMore(shards, position) && piece.remaining() > ShardListJson.MAX_ENTRY_BYTES) {
                copyIfSelected(shards, position);
                lastId = shards.id(position);
                position++;
            }
            if (!hasMore(shards, position)) {
                piece.put((byte) ']');
                ended = true;
            }
            return piece.flip();
        }

        private boolean hasMore(ShardListJson shards, int position) {
            return position < shards.count() && copiedShards < page.limit();
        }

        private void copyIfSelected(ShardListJson shards, int position) {
            if (!page.selects(shards.condition(position))) {
                return;
            }
            if (copiedShards > 0) {
                piece.put((byte) ',');
            }
            copiedShards++;
            shards.copy(position, detailLevel.showsDetails(), piece);
        }
    }
}
