package dev.outrigger.backup.internal.store.s3;

import static dev.outrigger.backup.internal.store.s3.NoCredentialsException.advise;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                .endsWith("the region is wrong. Set s3-region to eu-west-3.");
    }

    /** The messages are those of B2, Garage, Amazon and MinIO. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | AccessDenied | Cannot upload files, storage cap exceeded.       | the quota is used up
            403 | AccessDenied | Forbidden: Bucket size quota is reached          | the quota is used up
            403 | AccessDenied | Forbidden: Object quota is reached               | the quota is used up
            403 | AccessDenied | transaction (Class B) cap exceeded.              | its cap on downloads or requests
            403 | AccessDenied | Forbidden: No such key: GK1                      | does not know the access key
            403 | AccessDenied | because object protected by object lock.         | a lock of the bucket
            403 | AccessDenied | with an explicit deny in a resource-based policy | a policy explicitly denies
            400 | InvalidRequest | Object is WORM protected                       | a lock of the bucket
            409 | ObjectLockedByBucketPolicy | other words                        | a lock of the bucket
            403 | QuotaExceeded | other words                                     | a quota is used up
            """)
    void aRefusalWithAnotherCauseIsNotTakenForAMissingPermission(int status, String code, String text, String cause) {
        assertThat(message(refusal(status, code, text))).contains(cause).doesNotContain("permission", text);
    }

    @Test
    void aBareDenialNamesEveryCauseAndANameInItIsNoHint() {
        assertThat(message(refusal(403, "AccessDenied", "User quota-team is not authorized")))
                .contains("permission s3:PutObject", "the bucket's policy", "whether a quota is used up");
    }

    @Test
    void aDenialNamesAllPermissionsSoThatOneChangeOfThePolicyIsEnough() {
        assertThat(message(refusal(403, "AccessDenied", "Access Denied.")))
                .contains("s3:ListBucket", "s3:GetObject", "s3:DeleteObject", "s3:AbortMultipartUpload");
    }

    @Test
    void theListOfPlacesWithoutCredentialsIsNoCauseUnlessTheRemedyRefersToTheLog() {
        SdkException chain = SdkClientException.create("none of the providers");
        S3Location location = new S3Location("backups", "p");

        assertThat(S3Errors.translate(
                        new NoCredentialsException(advise("Set them."), false, chain),
                        S3Operation.PUT_OBJECT,
                        location))
                .hasNoCause()
                .hasStackTraceContaining("none of the providers");
        assertThat(S3Errors.translate(
                        new NoCredentialsException(advise("").andLogHas("the error"), false, chain),
                        S3Operation.PUT_OBJECT,
                        location))
                .hasRootCause(chain);
    }

    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, Access Denied, true, false",
        "403, AccessDenied, explicit deny, true, false",
        "403, AccessDenied, quota exceeded, false, false",
        "403, AccessDenied, kms:Decrypt, false, false",
        "400, KMS.AccessDeniedException, any, true, false",
        "404, NoSuchBucket, any, false, false",
        "403, Other, any, false, true",
        "400, Other, any, false, true"
    })
    void theFlagsComeFromTheAnswerAndNotFromTheNameOfTheBucket(
            int status, String code, String text, boolean denied, boolean refersToLog) {
        Diagnosis diagnosis = new S3Reasons(
                        refusal(status, code, text), S3Operation.PUT_OBJECT, new S3Location("read-only", "p"))
                .diagnosis();

        assertThat(diagnosis.denied()).isEqualTo(denied);
        assertThat(diagnosis.refersToLog()).isEqualTo(refersToLog);
    }

    private static SdkException refusal(int status, String code, String text) {
        AwsErrorDetails details = AwsErrorDetails.builder()
                .errorCode(code)
                .errorMessage(text)
                .sdkHttpResponse(SdkHttpResponse.builder().statusCode(status).build())
                .build();
        return S3Exception.builder().statusCode(status).awsErrorDetails(details).build();
    }

    @Test
    void aLoginThatEndsDuringAJobIsNotTakenForAWebIdentity() {
        SdkException refusal = S3Exception.builder().statusCode(401).build();

        assertThat(message(new NoCredentialsException(advise("Log in."), false, refusal)))
                .isEqualTo("There are no credentials for s3://backups/p. Log in.");
    }

    @Test
    void anUnknownHostAndMissingCredentialsAreToldApart() {
        SdkClientException unsent = SdkClientException.create("not sent", new UnknownHostException("store"));
        assertThat(message(SdkClientException.create("see the cause", unsent)))
                .startsWith("Cannot connect to the S3 endpoint for s3://backups/p: the host name is unknown.");
        assertThat(message(new NoCredentialsException(advise("some"), false, unsent)))
                .startsWith("There are no credentials for s3://backups/p.");
    }
}
