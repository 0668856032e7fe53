package dev.outrigger.backup.internal.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.internal.runtime.ExpectedFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class UnreadablePlanTrackerTest {

    private static IOException failureOfListing(IOException ofHost) {
        PlanStore failing = (PlanStore) Proxy.newProxyInstance(
                PlanStore.class.getClassLoader(), new Class<?>[] {PlanStore.class}, (proxy, method, arguments) -> {
                    throw ofHost;
                });
        return assertThrows(IOException.class, new UnreadablePlanTracker(failing)::list);
    }

    @Test
    void aFailureOfTheHostIsNotBlamedOnTheStoreOfBackups() {
        IOException failure = failureOfListing(new IOException("canary"));

        assertThat(failure).as("logged without a stack").isInstanceOf(ExpectedFailure.class);
        assertThat(RepositoryFactory.describe(failure))
                .startsWith("The cluster's shared state (PlanStore) does not answer.")
                .doesNotContain("canary")
                .isEqualTo(RepositoryFactory.describe(StoreException.of("the plan store", failure)));
    }

    @Test
    void anInterruptKeepsItsType() {
        IOException interrupt = new InterruptedIOException();

        assertThat(failureOfListing(interrupt)).isSameAs(interrupt);
    }
}
