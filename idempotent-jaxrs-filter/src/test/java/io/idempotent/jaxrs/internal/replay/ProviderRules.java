// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import jakarta.ws.rs.core.Response;

import com.fasterxml.jackson.jakarta.rs.cfg.ObjectWriterInjector;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.jaxrs.internal.replay.Payroll.DeclaredFilter;
import io.idempotent.jaxrs.internal.replay.Payroll.ExtendedFilter;
import io.idempotent.jaxrs.internal.replay.Payroll.HeaderFilter;
import io.idempotent.jaxrs.internal.replay.Payroll.InnermostFilter;
import io.idempotent.jaxrs.internal.replay.Payroll.OpaqueFilter;
import io.idempotent.jaxrs.internal.replay.Payroll.OpaqueMapper;
import io.idempotent.jaxrs.internal.replay.Payroll.OpaqueWriter;
import io.idempotent.jaxrs.internal.replay.Payroll.OutermostFilter;
import io.idempotent.jaxrs.internal.replay.Payroll.Payslip;
import org.glassfish.jersey.tutorial.TutorialFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.internal.replay.Payroll.HIDES_SALARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What the commit stores behind each provider. The implementing class starts a CDI container. */
public interface ProviderRules {
    @AfterEach
    default void clearThreadState() {
        HIDES_SALARY.remove();
        ObjectWriterInjector.getAndClear();
    }

    @Test
    default void undeclaredFilter_letsTheCommitStoreOnlyAStatus() {
        StubbedEndpoint endpoint = new StubbedEndpoint(HeaderFilter.class);

        assertThat(choose(endpoint, new Payslip())).isInstanceOf(Storage.Done.class);
        assertThat(choose(endpoint, Response.accepted().header("X-Salary", 60).build()))
                .isInstanceOf(Storage.Done.class);
        assertThat(choose(endpoint, Response.accepted().build())).isInstanceOf(Storage.Status.class);
    }

    @Test
    default void commit_storesTheResponse_ifEveryProviderIsDeclared() {
        assertThat(choose(new StubbedEndpoint(), new Payslip())).isInstanceOf(Storage.Written.class);
        assertThat(choose(new StubbedEndpoint(DeclaredFilter.class), new Payslip()))
                .isInstanceOf(Storage.Draft.class);
        assertThat(choose(new StubbedEndpoint(DeclaredFilter.class, HeaderFilter.class), new Payslip()))
                .isInstanceOf(Storage.Done.class);
    }

    @Test
    default void subclassOfADeclaredFilter_isNotDeclared() {
        assertThat(choose(new StubbedEndpoint(ExtendedFilter.class), new Payslip()))
                .isInstanceOf(Storage.Done.class);
    }

    @Test
    default void filterInTheApplicationsArchive_isTheApplications_whateverItsPackage() {
        assertThat(choose(new StubbedEndpoint(TutorialFilter.class), new Payslip()))
                .isInstanceOf(Storage.Done.class);
    }

    @Test
    default void undeclaredWriter_countsOnlyIfTheRuntimeChoosesIt() {
        StubbedEndpoint endpoint = new StubbedEndpoint(OpaqueWriter.class);
        assertThat(choose(endpoint, new Payslip())).isInstanceOf(Storage.Written.class);

        endpoint.writer = type -> new OpaqueWriter();
        assertThat(choose(endpoint, new Payslip())).isInstanceOf(Storage.Done.class);
    }

    private static Storage choose(StubbedEndpoint endpoint, Object outcome) {
        return new StorageRule(endpoint.facts(), false).choose(outcome);
    }

    @Test
    default void exception_isReplayedFromTheCommit_unlessItsMapperIsUndeclared() {
        Exception thrown = new IllegalStateException("The account is closed");
        StubbedEndpoint endpoint = new StubbedEndpoint();
        assertThat(choose(endpoint, thrown)).isInstanceOf(Storage.Draft.class);

        endpoint.mapper = new OpaqueMapper();
        assertThat(choose(endpoint, thrown)).isInstanceOf(Storage.Done.class);
    }

    @ParameterizedTest
    @ValueSource(classes = {OutermostFilter.class, InnermostFilter.class})
    default void filterOutsideTheLibrarysProviders_causesAWarning(Class<?> filter) {
        StubbedEndpoint endpoint = new StubbedEndpoint(filter, HeaderFilter.class);

        assertThat(endpoint.facts().providers().filters()).hasSize(2);
        assertThat(endpoint.warnings).containsExactly(Message.PROVIDER_NOT_OBSERVED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void otherThread_hasTheMethodsStateOnlyWhileItResponds(boolean ownState) {
        List<Boolean> seen = new ArrayList<>();
        Runnable respond = responding(seen);

        CompletableFuture.runAsync(
                        () -> {
                            HIDES_SALARY.set(ownState);
                            respond.run();
                            seen.add(HIDES_SALARY.get());
                        },
                        task -> new Thread(task).start())
                .join();

        assertThat(seen).containsExactly(true, ownState);
    }

    @Test
    default void stateThatAProviderClearsOnTheMethodsThread_staysCleared() {
        List<Boolean> seen = new ArrayList<>();

        responding(seen).run();

        assertThat(seen).containsExactly(true);
        assertThat(HIDES_SALARY.get()).isFalse();
    }

    @Test
    default void responseThatFails_leavesNoStateForTheThreadsNextRequest() {
        RequestFacts facts = new StubbedEndpoint(OpaqueFilter.class).facts();
        HIDES_SALARY.set(true);
        Runnable failing = facts.pipeline().movedTo(facts.providers(), () -> {
            HIDES_SALARY.remove();
            throw new IllegalStateException("The writer has failed");
        });

        assertThatThrownBy(failing::run).hasMessage("The writer has failed");

        assertThat(HIDES_SALARY.get()).isFalse();
    }

    /** Sets state as a method would, and returns a task that reads and clears it as a provider would. */
    private static Runnable responding(List<Boolean> seen) {
        RequestFacts facts = new StubbedEndpoint(OpaqueFilter.class).facts();
        HIDES_SALARY.set(true);
        return facts.pipeline().movedTo(facts.providers(), () -> {
            seen.add(HIDES_SALARY.get());
            HIDES_SALARY.remove();
        });
    }
}
