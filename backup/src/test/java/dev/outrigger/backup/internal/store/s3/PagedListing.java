package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.internal.store.s3.FakeS3.Call;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Answers the listings of a {@link FakeS3} with given keys, in their order. A key that ends with a slash is a common prefix.
 *
 * @param tokens whether a page has a token for the next one
 */
public record PagedListing(List<String> keys, int pageSize, boolean tokens)
        implements Function<Call, Optional<Answer>> {

    @Override
    public Optional<Answer> apply(Call call) {
        if (!call.operation().equals("ListObjectsV2")) {
            return Optional.empty();
        }
        String[] token = call.query().getOrDefault("continuation-token", "0").split(" ", 2);
        String after = token.length > 1 ? token[1] : call.query().getOrDefault("start-after", "");
        List<String> matching = keys.stream()
                .filter(key -> key.startsWith(call.query().get("prefix")) && isGreater(key, after))
                .toList();
        int from = Integer.parseInt(token[0]);
        int to = Math.min(from + pageSize, matching.size());
        boolean isCut = to < matching.size();
        return Optional.of(Answer.xml("<ListBucketResult><IsTruncated>" + isCut + "</IsTruncated>"
                + (isCut && tokens ? "<NextContinuationToken>" + to + " " + after + "</NextContinuationToken>" : "")
                + matching.subList(from, to).stream().map(PagedListing::entry).collect(Collectors.joining())
                + "</ListBucketResult>"));
    }

    private static boolean isGreater(String key, String other) {
        return Arrays.compare(key.codePoints().toArray(), other.codePoints().toArray()) > 0;
    }

    private static String entry(String key) {
        return key.endsWith("/")
                ? "<CommonPrefixes><Prefix>" + key + "</Prefix></CommonPrefixes>"
                : "<Contents><Key>" + key + "</Key><Size>1</Size><ETag>e</ETag></Contents>";
    }
}
