package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BadManifestException.Kind;

/**
 * How far the {@linkplain NodeEnvironment variables of a node} bind a command.
 *
 * <p>Scripts run the commands that only read in environments that may have such variables for another purpose. So there the variables fill in
 * what nothing else says, and cause warnings instead of failures.
 */
enum VariablePolicy {
    /** The variables count like options, since the command gives a node its data. Also the policy for a key that an option gives. */
    BINDING,
    /** Like {@link #ADVISORY}, but a wrong or missing signature, or an unusable signing key, fails the command. Success would vouch for a forgery. */
    VERIFYING,
    /** AWS settings come first, and nothing in the variables fails the command. */
    ADVISORY;

    boolean isBinding() {
        return this == BINDING;
    }

    /** Tells whether a variable that names an unusable signing key fails the command. */
    boolean needsSigningKeys() {
        return this != ADVISORY;
    }

    /** Tells whether a manifest that was refused for this reason is read all the same, with a warning. */
    boolean onlyWarnsOf(Kind refusal) {
        return switch (refusal) {
            case UNSIGNED, WRONG_SIGNATURE -> this == ADVISORY;
            case NOT_RETURNED, MALFORMED, NEWER_FORMAT -> false;
        };
    }
}
