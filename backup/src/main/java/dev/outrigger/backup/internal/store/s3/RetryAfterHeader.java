package dev.outrigger.backup.internal.store.s3;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Rewrites {@code Retry-After} as seconds within our limit. The SDK ignores a date, and throws an unchecked exception for a negative number. */
final class RetryAfterHeader implements ExecutionInterceptor {

    static final Duration MAX_DELAY = Duration.ofMinutes(5);

    private static final String NAME = "Retry-After";

    @Override
    public SdkHttpResponse modifyHttpResponse(Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
        SdkHttpResponse response = context.httpResponse();
        return response.firstMatchingHeader(NAME)
                .map(value -> Math.clamp(seconds(value, response), 0, MAX_DELAY.toSeconds()))
                .map(seconds -> response.copy(copy -> copy.putHeader(NAME, seconds.toString())))
                .orElse(response);
    }

    private static long seconds(String value, SdkHttpResponse response) {
        try {
            // A date is one of the store's clock.
            return value.matches("\\d{1,18}")
                    ? Long.parseLong(value)
                    : response.firstMatchingHeader("Date")
                            .map(RetryAfterHeader::date)
                            .orElseGet(Instant::now)
                            .until(date(value))
                            .toSeconds();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    private static Instant date(String text) {
        return DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
    }
}
