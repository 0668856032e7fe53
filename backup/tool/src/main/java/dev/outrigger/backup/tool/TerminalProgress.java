package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.context.JobControl;
import java.io.PrintStream;
import java.util.Optional;
import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** A progress bar, which leaves its line empty when it is closed. Safe for use by many threads. */
final class TerminalProgress implements JobControl, AutoCloseable {

    /** Fixed, since JLine would need native code or another process to ask the terminal. */
    private static final int WIDTH = 78;

    private final Optional<PrintStream> terminal;

    private volatile Optional<ProgressBar> bar = Optional.empty();
    private boolean closed; // guarded by this

    /** @param terminal empty to show nothing */
    TerminalProgress(Optional<PrintStream> terminal) {
        this.terminal = terminal;
    }

    @Override
    public void phase(String name, long bytes, int shards) {
        boolean large = bytes >= 10_000_000;
        bar = terminal.map(any -> new ProgressBarBuilder()
                .setInitialMax(bytes)
                .setUnit(large ? " MB" : " kB", large ? 1_000_000 : 1_000)
                .showSpeed()
                .continuousUpdate()
                .setStyle(ProgressBarStyle.ASCII)
                .setConsumer(new DelegatingProgressBarConsumer(this::draw, WIDTH))
                .build());
    }

    @Override
    public void transferred(long bytes) {
        bar.ifPresent(shown -> shown.stepBy(bytes));
    }

    private synchronized void draw(String line) {
        if (!closed) {
            terminal.orElseThrow().print("\r" + line + " ".repeat(Math.max(0, WIDTH - line.length())));
        }
    }

    @Override
    public void close() {
        bar.ifPresent(shown -> {
            shown.close();
            erase();
        });
    }

    private synchronized void erase() {
        draw("");
        terminal.orElseThrow().print("\r");
        closed = true;
    }
}
