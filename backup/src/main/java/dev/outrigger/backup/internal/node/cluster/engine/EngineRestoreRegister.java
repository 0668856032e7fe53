package dev.outrigger.backup.internal.node.cluster.engine;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * What the members tell each other in the plan store about the restores of their engine. Each value has one writer, so a member that is late with an
 * older restore cannot disturb a newer one. Safe for use by many threads.
 */
final class EngineRestoreRegister {

    private static final RestoreId NAME = new RestoreId(RestorePlan.NO_PLAN_PREFIX + "engine-restore");
    private static final int FORMAT_VERSION = 1;

    private final PlanStore plans;

    EngineRestoreRegister(PlanStore plans) {
        this.plans = plans;
    }

    /**
     * The content of the register.
     *
     * @param published for each member, the last restore whose part it has given to the engine
     * @param restored the last restore that the engine has completed
     * @param changing the restores that may have removed or replaced the data since then
     */
    record State(Map<String, String> published, Optional<String> restored, Set<String> changing) {

        boolean hasPublished(NodeAddress member, RestoreId restore) {
            return restore.value().equals(published.get(member.value()));
        }

        boolean mayHaveChanged(RestoreId restore) {
            return changing.contains(restore.value());
        }

        boolean isRestored(RestoreId restore) {
            return restored.equals(Optional.of(restore.value()));
        }
    }

    State read() throws IOException {
        return decode(plans.read(NAME));
    }

    void recordPublished(NodeAddress member, RestoreId restore) throws IOException {
        update(state -> {
            Map<String, String> published = new TreeMap<>(state.published());
            published.put(member.value(), restore.value());
            return new State(published, state.restored(), state.changing());
        });
    }

    void recordRestored(RestoreId restore) throws IOException {
        update(state -> new State(state.published(), Optional.of(restore.value()), Set.of()));
    }

    void recordChanging(RestoreId restore, boolean mayHaveChanged) throws IOException {
        update(state -> {
            Set<String> changing = new TreeSet<>(state.changing());
            changing.remove(restore.value());
            if (mayHaveChanged) {
                changing.add(restore.value());
            }
            return new State(state.published(), state.restored(), changing);
        });
    }

    private void update(UnaryOperator<State> change) throws IOException {
        boolean isStored = false;
        while (!isStored) {
            Optional<PlanStore.StoredPlan> stored = plans.read(NAME);
            State state = decode(stored);
            State next = change.apply(state);
            long version = stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT);
            isStored = next.equals(state)
                    || plans.write(NAME, version, encode(next)).isPresent();
        }
    }

    private static byte[] encode(State state) {
        return JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                .object("published", members -> state.published().forEach(members::field))
                .field("restored", state.restored().orElse(null))
                .strings("changing", new TreeSet<>(state.changing())));
    }

    private static State decode(Optional<PlanStore.StoredPlan> stored) throws IOException {
        if (stored.isEmpty()) {
            return new State(Map.of(), Optional.empty(), Set.of());
        }
        JsonObject json = JsonReader.object(stored.get().content(), RestorePlan.MAX_BYTES);
        if (json.longValue("format_version") != FORMAT_VERSION) {
            throw new TableException(
                    "A member with a later version has recorded the restores of the engine. Upgrade this member.");
        }
        JsonObject members = json.object("published");
        Map<String, String> published = new TreeMap<>();
        members.names().forEach(member -> published.put(member, members.string(member)));
        return new State(
                published,
                json.optionalString("restored"),
                Set.copyOf(json.optionalStrings("changing").orElse(List.of())));
    }
}
