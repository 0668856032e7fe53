/**
 * What the tests of several modules share. It compiles without the library, and is not published.
 *
 * <p>Common fixtures are {@code ManualClock}, {@code LogCapture}, {@code Http}, {@code TestFiles} and
 * {@code TmpfsMount}. A test starts another JVM with {@code ChildJvm}. {@code MemoryTempDirectories} says when a
 * {@code @TempDir} is in memory, and how to get one on a disk.
 *
 * <p>A test that cannot run on every system skips itself. It has {@code @NeedsUnix}, or {@code @EnabledOnOs(OS.LINUX)}
 * if it needs {@code /proc}. Fixtures call {@code Systems} instead, which also writes paths and {@code file:} URLs for
 * each system. Tests with external programs run only on Linux, and tests of full disks only if they may mount a tmpfs.
 */
@NullMarked
package dev.outrigger.testing;

import org.jspecify.annotations.NullMarked;
