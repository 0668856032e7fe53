package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.settings.Setting;
import java.util.Optional;

/** The endpoint and the region of an S3 store. What is empty is left to the AWS settings. */
record StoreAddress(Optional<String> endpoint, Optional<String> region) {

    private static final String DEFAULT_REGION = "us-east-1";

    /** Takes what the options have left open from the variables of a node. */
    StoreAddress completedBy(NodeEnvironment variables, S3Environment aws, Location location) {
        if (variables.policy().isBinding()) {
            return asOnNode(variables, aws);
        }
        return location instanceof S3Location ? afterAwsSettings(variables, aws) : this;
    }

    /** With an endpoint, a node ignores the AWS profile's region, which may be meant for another store. */
    private StoreAddress asOnNode(NodeEnvironment variables, S3Environment aws) {
        return new StoreAddress(
                endpoint.or(variables::s3Endpoint),
                region.or(variables::s3Region)
                        .or(() -> variables
                                .peek(Setting.S3_ENDPOINT)
                                .map(any -> aws.region().orElse(DEFAULT_REGION))));
    }

    private StoreAddress afterAwsSettings(NodeEnvironment variables, S3Environment aws) {
        Optional<String> ofAws = aws.endpointOrThatOfProfile();
        Optional<String> chosen = endpoint.isPresent() || ofAws.isPresent() ? endpoint : variables.s3Endpoint();
        // Another store may refuse the region of the node's store.
        boolean isStoreOfNode = withoutSlash(chosen.or(() -> ofAws))
                .equals(withoutSlash(variables.peek(Setting.S3_ENDPOINT).or(() -> ofAws)));
        boolean hasRegion = region.isPresent() || aws.regionOrThatOfProfile().isPresent();
        return new StoreAddress(chosen, isStoreOfNode && !hasRegion ? variables.s3Region() : region);
    }

    private static Optional<String> withoutSlash(Optional<String> url) {
        return url.map(text -> text.replaceFirst("/+$", ""));
    }
}
