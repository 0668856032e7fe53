package dev.outrigger.backup.internal.store;

import java.util.Optional;

/**
 * A store's announcement that a lifecycle rule will delete an object. It can be wrong, and names only one of the rules that apply.
 *
 * @param rule the id of the rule, as the store writes it
 * @param date the time of the deletion, as the store writes it
 */
public record Expiry(Optional<String> rule, Optional<String> date) {}
