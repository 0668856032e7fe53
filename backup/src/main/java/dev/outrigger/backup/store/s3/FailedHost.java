package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.store.StoreException;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * Attaches to a failure the host that the request was really for, which may include the bucket or another region. An answer from the
 * endpoint of the settings needs no such note: the operator knows who has given it.
 */
final class FailedHost implements ExecutionInterceptor {

    private static final ExecutionAttribute<SdkHttpRequest> SENT = new ExecutionAttribute<>("OutriggerRequest");

    private final S3Settings settings;
    private final Proxies proxies;
    private final String mistake;

    /** Travels as a suppressed exception, since callers decide by the type and the causes of a failure. */
    private static final class HostNoteException extends Exception {

        private static final long serialVersionUID = 1L;

        HostNoteException(String text) {
            super(text, null, false, false);
        }
    }

    FailedHost(S3Settings settings, Proxies proxies, AwsProfile profile) {
        this.settings = settings;
        this.proxies = proxies;
        boolean usesProfile =
                settings.endpoint().isEmpty() || settings.credentials().isEmpty();
        this.mistake = profile.mistake()
                .filter(text -> usesProfile)
                .map(text -> "; " + text)
                .orElse("");
    }

    /** Returns the end of a reason, such as {@code ; the host is store:9000}; empty if the failure has no note. */
    static String suffix(Throwable failure) {
        return S3Errors.causes(failure)
                .flatMap(cause -> Stream.of(cause.getSuppressed()))
                .filter(HostNoteException.class::isInstance)
                .map(note -> "; " + note.getMessage())
                .findFirst()
                .orElse("");
    }

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        attributes.putAttribute(SENT, context.httpRequest());
    }

    @Override
    public void onExecutionFailure(Context.FailedExecution context, ExecutionAttributes attributes) {
        SdkHttpRequest sent = attributes.getAttribute(SENT);
        boolean obvious = context.exception() instanceof AwsServiceException
                && settings.endpoint().isPresent()
                && mistake.isEmpty();
        if (sent != null && !obvious) {
            context.exception()
                    .addSuppressed(new HostNoteException(
                            "the host is " + sent.getUri().getAuthority() + proxy(sent) + mistake));
        }
    }

    private String proxy(SdkHttpRequest sent) {
        try {
            return proxies.choose(sent.protocol(), sent.host(), sent.port())
                    .map(proxy -> ", through the proxy " + proxy.endpoint().getAuthority())
                    .orElse("");
        } catch (StoreException e) { // The request has failed with this reason.
            return "";
        }
    }
}
