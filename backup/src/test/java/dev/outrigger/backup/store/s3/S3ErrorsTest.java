package dev.outrigger.backup.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.S3Location;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What a job says if no request has reached an object store. */
class S3ErrorsTest {

    private static String message(SdkException failure) {
        S3Location location = (S3Location) Location.parse("s3://backups/p");
        return S3Errors.translate(failure, S3Operation.PUT_OBJECT, location).getMessage();
    }

    @Test
    void theRegionIsNamedEvenIfOnlyTheTextOfTheErrorHasIt() {
        AwsErrorDetails details = AwsErrorDetails.builder()
                .errorCode("AuthorizationHeaderMalformed")
                .errorMessage("the region 'us-east-1' is wrong; expecting 'eu-west-3'")
                .sdkHttpResponse(SdkHttpResponse.builder().statusCode(400).build())
                .build();
        assertThat(message(S3Exception.builder()
                        .statusCode(400)
                        .awsErrorDetails(details)
                        .build()))
                .endsWith("(expected: the region of the bucket in s3-region, eu-west-3)");
    }

    @Test
    void aLoginThatEndsDuringAJobIsNotTakenForAWebIdentity() {
        SdkException refusal = S3Exception.builder().statusCode(401).build();

        assertThat(message(new NoCredentialsException("a login", false, refusal)))
                .isEqualTo("s3://backups/p: no credentials (expected: a login)");
    }

    @Test
    void anUnknownHostAndMissingCredentialsAreToldApart() {
        SdkClientException unsent = SdkClientException.create("not sent", new UnknownHostException("store"));
        assertThat(message(SdkClientException.create("see the cause", unsent)))
                .startsWith("s3://backups/p: PutObject: unknown host (expected: ");
        assertThat(message(new NoCredentialsException("some", false, unsent)))
                .startsWith("s3://backups/p: no credentials (expected: ");
    }
}
