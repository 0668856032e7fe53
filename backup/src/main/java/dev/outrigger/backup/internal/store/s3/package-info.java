/** The store in an S3 bucket. Only this package uses the AWS SDK. */
@NullMarked
package dev.outrigger.backup.internal.store.s3;

import org.jspecify.annotations.NullMarked;
