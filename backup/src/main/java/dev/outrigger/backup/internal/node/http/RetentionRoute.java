package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.operation.catalog.RetentionPreview;
import dev.outrigger.backup.internal.operation.catalog.RetentionPreview.Entry;
import dev.outrigger.backup.internal.repository.retention.KeepSetting;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.text.EditDistance;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves {@code GET /retention} below the prefix of the admin API: which backups other {@code keep} settings would delete. Changes nothing. */
public final class RetentionRoute {

    /** How many backups each of the two lists has at most. */
    static final int MAX_LISTED = 1_000;

    private static final int MAX_NAME_CHARS = 100;

    private static final JsonSchema BACKUP = JsonSchema.object()
            .field("backup_id", JsonSchema.string())
            .field("timestamp", JsonSchema.time(), CatalogSchemas.TIMESTAMP);

    private static final Operation OPERATION = operation();

    private final JobServices services;
    private final RequestDefaults defaults;
    private final BiFunction<BackupPolicy, Settings, BackupPolicy> applySettings;

    private RetentionRoute(
            JobServices services,
            RequestDefaults defaults,
            BiFunction<BackupPolicy, Settings, BackupPolicy> applySettings) {
        this.services = services;
        this.defaults = defaults;
        this.applySettings = applySettings;
    }

    /**
     * Returns the route.
     *
     * @param applySettings changes a policy as settings do at the start, and refuses the same values
     */
    public static Route of(
            JobServices services,
            RequestDefaults defaults,
            BiFunction<BackupPolicy, Settings, BackupPolicy> applySettings,
            SidecarContext sidecar) {
        return Route.get(sidecar.adminPrefix() + "/retention")
                .summary("Previews which backups a retention rule would delete, such as with ?keep_last=3")
                .describedBy(OPERATION)
                .handledBy(ErrorMapping.wrap(new RetentionRoute(services, defaults, applySettings)::preview));
    }

    private static Operation operation() {
        Operation operation = Operation.of(BackupRoutes.TAG)
                .details(
                        "Deletes and records nothing. Each value replaces that of the running node, and none removes it. "
                                + RequestDefaults.OF_LOCATION)
                .query(
                        "location",
                        JsonSchema.string(),
                        "The location of the backups. If the node has policies, the location must have one.");
        for (KeepSetting setting : KeepSetting.values()) {
            operation = operation.query(parameter(setting), JsonSchema.string(), "A value of " + setting.key() + ".");
        }
        return operation
                .responses(200, "What would become of the backups of this node's writer.", Response.JSON, schema())
                .error(
                        400,
                        "A parameter is unknown or repeated, the node would not start with its value, or only other locations have a policy.")
                .error(403, BackupRoutes.NOT_ALLOWED)
                .error(422, "No rule would delete a backup, since a manifest or the recorded settings are unreadable.")
                .error(502, BackupRoutes.STORE_REFUSES)
                .error(503, BackupRoutes.NO_STORE);
    }

    private static JsonSchema schema() {
        JsonSchema kept = BACKUP.field("reason", JsonSchema.string(), "Why the backup would stay.");
        return JsonSchema.object()
                .field("message", JsonSchema.string())
                .field("location", JsonSchema.string())
                .field(
                        "settings",
                        JsonSchema.string().nullable(),
                        "The settings of the previewed retention rule. Null if no rule remains.")
                .field("delete_count", JsonSchema.integer(), "The number of all backups that would be deleted.")
                .field("keep_count", JsonSchema.integer(), "The number of all backups that would stay.")
                .field(
                        "delete",
                        JsonSchema.listOf(BACKUP),
                        "Up to " + MAX_LISTED
                                + " backups that would be deleted, newest first. One that a restore is using may be"
                                + " listed, but stays until the restore has ended.")
                .field(
                        "keep",
                        JsonSchema.listOf(kept),
                        "Up to " + MAX_LISTED + " backups that would stay, newest first.");
    }

    /** Returns {@code keep_last} for {@code backup-keep-last}. */
    private static String parameter(KeepSetting setting) {
        return setting.key().replaceFirst("^backup-", "").replace('-', '_');
    }

    private Response preview(Request request) throws IOException, RejectedRequestException {
        Map<String, String> values = values(request);
        Location location = request.query().has("location") ? CatalogRoutes.location(request) : defaults.onlyLocation();
        BackupPolicy policy = policy(location, values);
        request.notes().operation("preview retention").backend(location.toString());

        RetentionPreview preview = services.repositories()
                .ask(location, repository -> RetentionPreview.of(services.backup(), repository, policy));
        return Response.json(200, encode(preview, policy, KeepSetting.among(values.keySet())));
    }

    /** Returns the values by the names of their settings. Ignores nothing, since the operator would then trust the preview of another rule. */
    private static Map<String, String> values(Request request) {
        if (request.body().length > 0) {
            throw ErrorMapping.malformed(
                    "This route reads no body. " + InputNames.of(OPERATION).describe());
        }
        Map<String, String> values = new HashMap<>();
        for (String name : request.query().names()) {
            if (name.equals("location")) {
                continue;
            }
            KeepSetting setting = settingNamed(name)
                    .orElseThrow(() -> ErrorMapping.malformed("The query parameter '" + Excerpt.of(name, MAX_NAME_CHARS)
                            + "' is unknown. " + InputNames.of(OPERATION).describe()));
            for (String value : request.query().all(name)) {
                if (values.put(setting.key(), value) != null) {
                    throw ErrorMapping.malformed(parameter(setting) + ": repeated (expected: one value)");
                }
            }
        }
        return values;
    }

    /** Also accepts the names that operators know from files, variables and Java, such as {@code OUTRIGGER_BACKUP_KEEP_LAST} and {@code keepLast}. */
    private static Optional<KeepSetting> settingNamed(String name) {
        String letters = EditDistance.letters(name).replaceFirst("^(outrigger)?(backup)?", "");
        return Stream.of(KeepSetting.values())
                .filter(setting -> EditDistance.letters(parameter(setting)).equals(letters))
                .findFirst();
    }

    /** Returns the policy that the node would have after a restart with these values. */
    private BackupPolicy policy(Location location, Map<String, String> values) throws RejectedRequestException {
        List<Location> withPolicy = services.policies().locations();
        if (!withPolicy.isEmpty() && !withPolicy.contains(location)) {
            throw ErrorMapping.malformed("No keep setting applies at " + location
                    + ", since it has no policy. Preview a location" + " that has one: "
                    + withPolicy.stream().map(Location::toString).collect(Collectors.joining(", ")));
        }
        BackupPolicy present = services.policies().at(location).orElseGet(() -> BackupPolicy.at(location.toString()));
        BackupPolicy changed = ErrorMapping.parse(() -> applySettings.apply(present, Settings.of(values)));
        try {
            RetentionRule.of(changed);
            return changed;
        } catch (IllegalArgumentException e) {
            throw ErrorMapping.malformed("Without a schedule, keep_for needs keep_last beside it, since no clock alone"
                    + " deletes a backup. Add keep_last, or keep_for=none.");
        }
    }

    private byte[] encode(RetentionPreview preview, BackupPolicy policy, Set<KeepSetting> asked) {
        List<Entry> deleted = preview.backups().stream()
                .filter(backup -> backup.whyKept().isEmpty())
                .toList();
        List<Entry> kept = preview.backups().stream()
                .filter(backup -> backup.whyKept().isPresent())
                .toList();
        return JsonWriter.object(json -> json.field("message", message(preview, policy, asked, deleted.size()))
                .field("location", policy.location())
                .field(
                        "settings",
                        preview.rule().map(RetentionRule::describeSettings).orElse(null))
                .field("delete_count", deleted.size())
                .field("keep_count", kept.size())
                .objects("delete", deleted.stream().limit(MAX_LISTED).toList(), RetentionRoute::write)
                .objects("keep", kept.stream().limit(MAX_LISTED).toList(), RetentionRoute::write));
    }

    private static void write(JsonWriter json, Entry backup) {
        json.field("backup_id", backup.id().clientId()).field("timestamp", backup.time());
        backup.whyKept().ifPresent(reason -> json.field("reason", reason));
    }

    private String message(RetentionPreview preview, BackupPolicy policy, Set<KeepSetting> asked, int deleted) {
        if (preview.rule().isEmpty()) {
            return "Without a keep setting, all backups stay. Add one, such as keep_last=3, to preview it.";
        }
        RetentionRule rule = preview.rule().get();
        return Sentences.join(
                "With " + rule.describeSettings() + ", a cleanup would now delete " + deleted
                        + " of this node's backups and keep "
                        + (preview.backups().size() - deleted),
                notAsked(rule, asked),
                preview.keptByEarlierRule() == 0
                        ? ""
                        : "It would delete " + preview.keptByEarlierRule()
                                + " more once you have acknowledged the stricter rule",
                services.policies().locations().isEmpty()
                        ? "This node has no policy yet, so the preview assumes backup-location=" + policy.location()
                        : "",
                preview.backups().stream().allMatch(Entry::hasRule)
                        ? ""
                        : "A manual backup stays until you delete it, unless its request has set the field rule to "
                                + policy.rule(),
                services.policies().suspensionWarning().map("For now, "::concat).orElse(""),
                "This is a preview, and nothing was changed");
    }

    /** Names the node's own values in the rule, since an operator may believe that the query is the whole rule. */
    private static String notAsked(RetentionRule rule, Set<KeepSetting> asked) {
        Map<KeepSetting, String> own = rule.settings();
        own.keySet().removeAll(asked);
        return asked.isEmpty() || own.isEmpty()
                ? ""
                : "The node's present " + String.join(", ", own.values())
                        + " still applies. To preview the rule without that, add "
                        + own.keySet().stream()
                                .map(setting -> "&" + parameter(setting) + "=none")
                                .collect(Collectors.joining())
                        + " to the query";
    }
}
