package dev.outrigger.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Skips a test on Windows. On a class, it also applies to the subclasses. A fixture uses {@link Systems} instead. */
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs Unix")
public @interface NeedsUnix {

    /** Names what the test needs and Windows lacks, such as "file modes". */
    String value();
}
