package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.host.calendar.DurationText;
import dev.outrigger.backup.spi.KeptPeriods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists for people what is kept. Stateless. */
public final class KeptText {

    private KeptText() {}

    /**
     * Returns words such as {@code the last 9, all for 14d, 7 daily}; an empty text if no value is set.
     *
     * @param last 0 if it is not set
     */
    public static String of(long last, Optional<Duration> age, Optional<KeptPeriods> periods) {
        List<String> parts = new ArrayList<>();
        if (last > 0) {
            parts.add("the last " + last);
        }
        age.ifPresent(duration -> parts.add("all for " + DurationText.of(duration)));
        for (PeriodUnit unit : PeriodUnit.values()) {
            periods.map(unit::countIn)
                    .filter(count -> count > 0)
                    .ifPresent(count -> parts.add(count + " " + unit.label()));
        }
        return String.join(", ", parts);
    }
}
