/** The layer with one package for each thing that can be done with backups. It knows neither HTTP nor the job queue. */
@NullMarked
package dev.outrigger.backup.internal.operation;

import org.jspecify.annotations.NullMarked;
