package dev.outrigger.backup;

import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.net.URI;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The operator's settings for the connection to an object store. Immutable. */
record OperatorS3Settings(Settings settings) {

    /** Returns a copy in which the operator's values replace those of the code. */
    S3Settings replace(S3Settings code) {
        return apply(code, false);
    }

    /** Returns a copy that has the operator's values where the code has none. */
    S3Settings complete(S3Settings code) {
        return apply(code, true);
    }

    private S3Settings apply(S3Settings code, boolean codeWins) {
        S3Settings.Builder s3 = code.toBuilder();
        Stream.of(
                        new Field(Setting.S3_ENDPOINT, code.endpoint(), text -> s3.endpoint(URI.create(text))),
                        new Field(Setting.S3_REGION, code.region(), s3::region),
                        new Field(Setting.S3_ENCRYPTION, code.encryption(), s3::encryption),
                        new Field(Setting.S3_KMS_KEY, code.kmsKey(), s3::kmsKey),
                        new Field(Setting.S3_STORAGE_CLASS, code.storageClass(), s3::storageClass),
                        new Field(
                                Setting.S3_IGNORED_LIFECYCLE_RULE,
                                code.ignoredLifecycleRule(),
                                s3::ignoredLifecycleRule))
                .filter(field -> !codeWins || field.ofCode().isEmpty())
                .forEach(field -> settings.ifSet(field.setting(), field.setter()));
        return s3.build();
    }

    private record Field(Setting setting, Optional<?> ofCode, Consumer<String> setter) {}
}
