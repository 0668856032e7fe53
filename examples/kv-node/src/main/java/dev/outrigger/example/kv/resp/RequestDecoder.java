package dev.outrigger.example.kv.resp;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.redis.ArrayHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringRedisContent;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.InlineCommandRedisMessage;
import io.netty.handler.codec.redis.LastBulkStringRedisContent;
import io.netty.handler.codec.redis.RedisMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Assembles requests from the messages of Netty's decoder. A request is a flat array of strings, or a line.
 *
 * <p>Replaces Netty's two aggregators, which accept nested arrays and strings of up to 512 MB. This class rejects a string that is too long
 * before it arrives. Confined to the event loop.
 */
final class RequestDecoder extends SimpleChannelInboundHandler<RedisMessage> {

    private static final char UNDECODABLE = '\ufffd';

    private final RespLimits limits;
    private final List<byte[]> parts = new ArrayList<>();
    private long missingStrings; // strings of the current array that have not arrived
    private byte[] bulk = {};
    private int filled;
    private int requestBytes;
    private boolean failed;

    RequestDecoder(RespLimits limits) {
        this.limits = limits;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, RedisMessage message) {
        if (failed) {
            return;
        }
        if (missingStrings > 0) {
            readString(ctx, message);
        } else if (message instanceof ArrayHeaderRedisMessage header) {
            beginArray(ctx, header.length());
        } else if (message instanceof InlineCommandRedisMessage line) {
            readLine(ctx, line.content());
        } else {
            fail(ctx, "expected '*' or a line");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof DecoderException) {
            fail(ctx, missingStrings > 0 ? "invalid bulk length" : "invalid multibulk length");
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }

    private void beginArray(ChannelHandlerContext ctx, long length) {
        if (length > limits.maxArguments()) {
            fail(ctx, "invalid multibulk length");
        } else if (length > 0) { // Redis ignores empty and null arrays
            missingStrings = length;
        }
    }

    private void readString(ChannelHandlerContext ctx, RedisMessage message) {
        switch (message) {
            case BulkStringHeaderRedisMessage header -> beginString(ctx, header.bulkStringLength());
            case FullBulkStringRedisMessage whole when whole.isNull() -> fail(ctx, "invalid bulk length");
            case FullBulkStringRedisMessage _ -> {
                beginString(ctx, 0); // Netty returns only the null and the empty string as full messages
                endString(ctx);
            }
            case BulkStringRedisContent content -> appendContent(ctx, content);
            default -> fail(ctx, "expected '$'");
        }
    }

    private void beginString(ChannelHandlerContext ctx, int length) {
        requestBytes += Math.min(length, limits.maxRequestBytes());
        if (length > limits.maxBulkBytes() || requestBytes > limits.maxRequestBytes()) {
            fail(ctx, "invalid bulk length");
        } else {
            bulk = new byte[length];
            filled = 0;
        }
    }

    private void appendContent(ChannelHandlerContext ctx, BulkStringRedisContent content) {
        int length = content.content().readableBytes();
        content.content().readBytes(bulk, filled, length);
        filled += length;
        if (content instanceof LastBulkStringRedisContent) {
            endString(ctx);
        }
    }

    private void endString(ChannelHandlerContext ctx) {
        parts.add(bulk);
        missingStrings--;
        if (missingStrings == 0) {
            emit(ctx);
        }
    }

    private void readLine(ChannelHandlerContext ctx, String line) {
        if (line.indexOf(UNDECODABLE) >= 0) {
            fail(ctx, "inline request is not UTF-8"); // Netty has lost the original bytes; the key would be wrong
            return;
        }
        Optional<List<byte[]>> split = new InlineRequestParser(line).parse();
        if (split.isEmpty()) {
            fail(ctx, "unbalanced quotes in request");
        } else if (!split.get().isEmpty()) {
            parts.addAll(split.get());
            emit(ctx);
        }
    }

    private void emit(ChannelHandlerContext ctx) {
        Command command = Command.of(parts);
        parts.clear();
        bulk = new byte[0];
        requestBytes = 0;
        ctx.fireChannelRead(command);
    }

    private void fail(ChannelHandlerContext ctx, String reason) {
        if (!failed) {
            failed = true;
            parts.clear();
            bulk = new byte[0];
            ctx.fireChannelRead(new ProtocolError("Protocol error: " + reason));
        }
    }
}
