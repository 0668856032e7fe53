package dev.outrigger.internal.http;

import java.util.List;

/**
 * The most specific range of an {@code Accept} header that matches a media type (RFC 9110, section 12.5.1).
 *
 * @param specificity 0 if no range matches, 1 for {@code *}{@code /*}, 2 for {@code type/*}, 3 for the full type
 * @param weight the weight of that range
 */
public record AcceptMatch(int specificity, double weight) {

    private static final int EXACT = 3;

    /** Matches a type such as {@code application/json}, with any parameters. */
    public static AcceptMatch of(List<QualityValue> ranges, String mediaType) {
        return ofVersion(ranges, mediaType, "");
    }

    /** Matches a type whose parameter {@code version} has this value or is missing. */
    public static AcceptMatch ofVersion(List<QualityValue> ranges, String mediaType, String version) {
        AcceptMatch best = new AcceptMatch(0, 0);
        for (QualityValue range : ranges) {
            int specificity = specificity(range, mediaType, version);
            boolean better =
                    specificity > best.specificity || (specificity == best.specificity && range.weight() > best.weight);
            if (specificity > 0 && better) {
                best = new AcceptMatch(specificity, range.weight());
            }
        }
        return best;
    }

    private static int specificity(QualityValue range, String mediaType, String version) {
        if (range.value().equals(mediaType)) {
            boolean fits = version.isEmpty()
                    || range.parameters().getOrDefault("version", version).equals(version);
            return fits ? EXACT : 0;
        }
        if (range.value().equals(mediaType.substring(0, mediaType.indexOf('/')) + "/*")) {
            return 2;
        }
        return range.value().equals("*/*") ? 1 : 0;
    }

    /** Returns whether the header contains the full type with a weight above 0. */
    public boolean isExact() {
        return specificity == EXACT && weight > 0;
    }

    /**
     * Returns whether this type is used instead of the default type: its weight is higher, or the weights are equal and the
     * header contains the full name of this type.
     */
    public boolean isPreferredOver(AcceptMatch defaultType) {
        return weight > defaultType.weight || (isExact() && weight == defaultType.weight);
    }
}
