package dev.outrigger.example.kv.resp;

import dev.outrigger.example.kv.work.WorkerPool;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.redis.RedisMessage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the requests of one connection to the workers and writes the replies in order.
 *
 * <pre>
 *   decoded ──► pending ──► batch of up to 64, one at a time ──► worker
 *                  ▲                                               │
 *   not read while │ is full          written, flushed ◄── replies ┘
 * </pre>
 *
 * <p>All state is confined to the event loop; a worker gets a list of its own and submits a task to the loop when it is done. Each
 * connection has at most one batch at a time. This keeps the order, gives no client more than one worker, and bounds the queue of the
 * workers by the number of connections. Nothing is read from a client that sends faster than it is served. A client that does not read its
 * replies is not served.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures arrive as exceptionCaught or channelInactive
final class ConnectionHandler extends SimpleChannelInboundHandler<Request> {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);
    private static final int MAX_BATCH_SIZE = 64;
    private static final int MAX_PENDING_REQUESTS = 256;
    private static final int MAX_PENDING_BYTES = 1 << 20;

    private final CommandTable table;
    private final WorkerPool workers;
    private final Session session;
    private final Deque<Request> pending = new ArrayDeque<>();
    private int pendingBytes;
    private boolean batchRunning;
    private boolean lastReplySent;
    private boolean closing;

    ConnectionHandler(CommandTable table, WorkerPool workers, Session session) {
        this.table = table;
        this.workers = workers;
        this.session = session;
    }

    /** Answers the requests that have arrived, then closes the connection. Called on the event loop. */
    void closeGracefully(ChannelHandlerContext ctx) {
        closing = true;
        ctx.channel().config().setAutoRead(false);
        processPending(ctx);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Request request) {
        if (!closing && !lastReplySent) {
            pending.add(request);
            pendingBytes += request.memoryBytes();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        processPending(ctx);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        processPending(ctx);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            closeGracefully(ctx); // a client may send its requests, close its side, and wait for the replies
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        pending.clear();
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("A connection broke", cause);
        } else {
            LOG.warn("A connection failed", cause);
        }
        ctx.close();
    }

    private void processPending(ChannelHandlerContext ctx) {
        if (!batchRunning && !lastReplySent && ctx.channel().isWritable()) {
            startNext(ctx);
        }
        updateAutoRead(ctx);
    }

    private void startNext(ChannelHandlerContext ctx) {
        Request next = pending.peek();
        if (next instanceof ProtocolError error) {
            refuse(ctx, Replies.error("ERR " + error.reason()));
        } else if (next != null) {
            submit(ctx, new CommandBatch(nextCommands(), table, session, batch -> onBatchComplete(ctx, batch)));
        } else if (closing) {
            lastReplySent = true;
            closeAfterReplies(ctx); // a writable channel may still hold up to 32 KiB that are not written
        }
    }

    private List<Command> nextCommands() {
        List<Command> ahead = new ArrayList<>(Math.min(pending.size(), MAX_BATCH_SIZE));
        for (Request request : pending) {
            if (ahead.size() == MAX_BATCH_SIZE || !(request instanceof Command command)) {
                break;
            }
            ahead.add(command);
        }
        return ahead;
    }

    private void submit(ChannelHandlerContext ctx, CommandBatch batch) {
        batchRunning = true;
        if (!workers.offer(batch)) {
            refuse(ctx, Replies.error("ERR the server is busy"));
        }
    }

    /** Called on the worker's thread. */
    private void onBatchComplete(ChannelHandlerContext ctx, CommandBatch batch) {
        try {
            ctx.executor().execute(() -> writeReplies(ctx, batch));
        } catch (RejectedExecutionException e) {
            LOG.debug("The server closed before a reply was sent", e);
        }
    }

    private void writeReplies(ChannelHandlerContext ctx, CommandBatch batch) {
        batchRunning = false;
        for (RedisMessage reply : batch.replies()) {
            Request answered = pending.poll();
            pendingBytes -= answered == null ? 0 : answered.memoryBytes();
            ctx.write(reply, ctx.voidPromise());
        }
        ctx.flush();
        if (batch.isAborted()) {
            ctx.close();
        } else if (session.isCloseRequested()) {
            lastReplySent = true;
            closeAfterReplies(ctx);
        } else {
            processPending(ctx);
        }
    }

    private void refuse(ChannelHandlerContext ctx, RedisMessage reply) {
        table.countRefusal();
        lastReplySent = true;
        ctx.write(reply, ctx.voidPromise());
        closeAfterReplies(ctx);
    }

    private static void closeAfterReplies(ChannelHandlerContext ctx) {
        ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    private void updateAutoRead(ChannelHandlerContext ctx) {
        boolean full = pending.size() >= MAX_PENDING_REQUESTS || pendingBytes >= MAX_PENDING_BYTES;
        boolean room = pending.size() < MAX_PENDING_REQUESTS / 2 && pendingBytes < MAX_PENDING_BYTES / 2;
        if (full || closing || lastReplySent) {
            ctx.channel().config().setAutoRead(false);
        } else if (room) {
            ctx.channel().config().setAutoRead(true);
        }
    }
}
