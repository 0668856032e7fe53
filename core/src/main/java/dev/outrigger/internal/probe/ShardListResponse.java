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

    /** A page of up to so many shards is sent in one piece too. Usually it has less than 40 KB. */
    private static final int MAX_BUFFERED_SHARDS = 256;

    /** Returns the response with the shards. Called on the event loop. */
    Response withShards(ShardListCache cache, ShardListJson shards) {
        BodyStream body = new ShardListBody(partialHealth, cache, page, detailLevel, shards.length());
        boolean isShort = shards.length() <= MAX_BUFFERED_BYTES || page.limit() <= MAX_BUFFERED_SHARDS;
        return isShort ? buffered(body) : new StreamResponse(template.status(), template.headers(), body);
    }

    /** Returns the response without the shards, if they are not available. */
    CompleteResponse withoutShards(String warning) {
        return template.withBody(partialHealth.withNullShards(warning));
    }

    private CompleteResponse buffered(BodyStream body) {
        try (body) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (Optional<ByteBuffer> piece = body.next(); piece.isPresent(); piece = body.next()) {
                ByteBuffer buffer = piece.get();
                bytes.write(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
            }
            return template.withBody(bytes.toByteArray());
        } catch (Exception e) {
            throw new IllegalStateException("could not read the shards from memory", e);
        }
    }

    /**
     * A health document with its shards. Each piece has the newest states of its shards, so that a slow client does not keep an old list in
     * memory.
     */
    private static final class ShardListBody implements BodyStream {

        private static final int PIECE_BYTES = 64 << 10;

        private final PartialHealthJson partialHealth;
        private final ShardListCache cache;
        private final ShardPageQuery page;
        private final DetailLevel detailLevel;
        private final ByteBuffer piece;
        private Stage stage = Stage.HEAD;

        /** The last shard that was looked at. */
        private int lastId;

        private int copiedShards;

        /** @param listBytes the length of the whole list, which may grow while it is sent */
        ShardListBody(
                PartialHealthJson partialHealth,
                ShardListCache cache,
                ShardPageQuery page,
                DetailLevel detailLevel,
                int listBytes) {
            this.partialHealth = partialHealth;
            this.cache = cache;
            this.page = page;
            this.detailLevel = detailLevel;
            this.piece = ByteBuffer.allocate(Math.min(PIECE_BYTES, listBytes + ShardListJson.MAX_ENTRY_BYTES + 2));
            this.lastId = page.after();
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
                copyFrom(shards);
                return piece.flip();
            } finally {
                shards.removeReader();
            }
        }

        private void copyFrom(ShardListJson shards) {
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
                stage = Stage.TAIL;
            }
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
            int start = shards.start(position);
            int withheld = detailLevel.showsDetails() ? 0 : shards.reasonLength(position);
            piece.put(shards.bytes(), start, shards.end(position) - 1 - withheld - start)
                    .put((byte) '}');
        }
    }
}
