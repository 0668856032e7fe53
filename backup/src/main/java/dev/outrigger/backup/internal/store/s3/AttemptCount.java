package dev.outrigger.backup.internal.store.s3;

import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Counts how often a request was sent, for callers that set {@link #ATTEMPTS}. An earlier attempt may have taken effect. */
final class AttemptCount implements ExecutionInterceptor {

    static final ExecutionAttribute<AtomicInteger> ATTEMPTS = new ExecutionAttribute<>("OutriggerSent");

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        AtomicInteger sent = attributes.getAttribute(ATTEMPTS);
        if (sent != null) {
            sent.incrementAndGet();
        }
    }
}
