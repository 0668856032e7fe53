/** The routes of backups, restores and jobs, and the documents of their responses. */
@NullMarked
package dev.outrigger.backup.internal.node.http;

import org.jspecify.annotations.NullMarked;
