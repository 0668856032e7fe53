package dev.outrigger.netty;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.internal.health.BuiltInProblem;
import java.time.Duration;
import java.util.List;

/**
 * The check {@code outrigger-access-files}: fails while a file that grants access cannot be read, or has bad entries or none. Not
 * critical, since the node works. Safe for any thread.
 */
final class AccessFilesCheck implements HealthCheck {

    static final String NAME = "outrigger-access-files";
    static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical().interval(Duration.ofSeconds(1));

    private final List<AccessFile<?>> files;

    AccessFilesCheck(List<AccessFile<?>> files) {
        this.files = List.copyOf(files);
    }

    @Override
    public HealthResult check() {
        List<String> problems = files.stream()
                .flatMap(file -> file.problem().stream())
                .distinct() // Several listeners may have the same file.
                .toList();
        return problems.isEmpty()
                ? HealthResult.healthy()
                : HealthResult.unhealthy(String.join(" ", problems)).withAction(BuiltInProblem.ACCESS_FILES.action());
    }
}
