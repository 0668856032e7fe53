package dev.outrigger.cluster;

import java.util.regex.Pattern;

/**
 * The address of a node, in the format of the host's cluster: {@code 10.0.0.7:9042}, {@code
 * pekko://shop@10.0.0.7:2551}, {@code n1}. Immutable. Two addresses are equal if their texts are equal.
 *
 * @param value 1 to 255 visible ASCII characters
 */
public record NodeAddress(String value) implements Comparable<NodeAddress> {

    static final Pattern ALLOWED = Pattern.compile("[!-~]{1,255}");

    /**
     * @throws IllegalArgumentException if the value is empty, too long, or contains other characters than visible ASCII
     */
    public NodeAddress {
        if (!ALLOWED.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "address: " + value.length() + " characters (expected: 1 to 255, all of them visible ASCII)");
        }
    }

    @Override
    public int compareTo(NodeAddress other) {
        return value.compareTo(other.value);
    }

    /** Returns the text of the address. */
    @Override
    public String toString() {
        return value;
    }
}
