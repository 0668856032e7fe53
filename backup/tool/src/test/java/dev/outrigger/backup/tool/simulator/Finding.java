package dev.outrigger.backup.tool.simulator;

import dev.outrigger.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Something that a node asks its operator to acknowledge. */
record Finding(Reason reason, Optional<String> location, Optional<String> table, String message) {

    enum Reason {
        STRICTER_RULE("stricter-rule"),
        SHRUNK_TABLE("shrunk-table"),
        REPLACED_TABLE("replaced-table"),
        MISSING_BACKUP("missing-backup"),
        MISSING_SCHEDULE("missing-schedule"),
        MISSING_SIGNING_KEY("missing-signing-key");

        final String label;

        Reason(String label) {
            this.label = label;
        }

        static Reason of(String label) {
            return List.of(values()).stream()
                    .filter(reason -> reason.label.equals(label))
                    .findFirst()
                    .orElseThrow();
        }
    }

    static List<Finding> in(JsonObject answer, String field) {
        return answer.objects(field).stream()
                .map(each -> new Finding(
                        Reason.of(each.string("reason")),
                        each.optionalString("location"),
                        each.optionalString("table"),
                        each.string("message")))
                .toList();
    }

    boolean is(Reason other, Site site) {
        return reason == other && location.map(site.url()::equals).orElse(true);
    }
}
