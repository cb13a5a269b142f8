// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Method;
import java.util.Locale;
import java.util.stream.Stream;

import jakarta.interceptor.Interceptor;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.support.settings.Message;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Rejects a {@code @Retry} or {@code @Fallback} of MicroProfile Fault Tolerance that runs inside the idempotent call or its
 * transaction. There, it can apply an effect twice or lose it.
 */
final class FaultToleranceCheck {
    private static final String PRIORITY = "mp.fault.tolerance.interceptor.priority";
    private static final int DEFAULT_PRIORITY = Interceptor.Priority.PLATFORM_AFTER + 10;
    private static final int TRANSACTION_PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 200;

    /** The prefix of SmallRye's own settings. Quarkus also finds those below {@code quarkus.fault-tolerance} by it. */
    private static final String SMALLRYE = "smallrye.faulttolerance.";

    private FaultToleranceCheck() {}

    static void check(BeanMethod method, ProblemReport check) {
        boolean retries = has(method, "Retry");
        boolean fallsBack = has(method, "Fallback");
        if (!retries && !fallsBack) {
            return;
        }
        int priority = ConfigProvider.getConfig()
                .getOptionalValue(PRIORITY, String.class)
                .map(String::strip)
                .filter(text -> text.matches("-?\\d{1,9}"))
                .map(Integer::parseInt)
                .orElse(DEFAULT_PRIORITY);
        boolean isAsynchronous = has(method, "Asynchronous");
        boolean isTransactional = method.transaction().isTransactional() && !isAsynchronous;
        boolean beginsEarlier = method.isEjb() || method.alwaysJoins();
        boolean isInTransaction = isTransactional && (beginsEarlier || priority >= TRANSACTION_PRIORITY);
        boolean timesOutInAttempt = has(method, "Timeout") && priority >= DeploymentChecks.OUTSIDE_PRIORITY;
        String outside = " to a method of another bean that calls this one outside the transaction"
                + (beginsEarlier ? "" : ", or set " + PRIORITY + "=180");
        check.rejectIf(
                        retries && isInTransaction,
                        Message.RETRY_IN_TRANSACTION,
                        "all tries of @Retry share one transaction, so what a failed try has written commits with the try that"
                                + " succeeds, or rolls it back. Move @Retry" + outside
                                + ". If a failed try writes nothing, suppress this check")
                .rejectIf(
                        retries && timesOutInAttempt && (isAsynchronous || method.isAsync()),
                        Message.RETRY_AFTER_TIMEOUT,
                        "@Retry starts the next try while one that has timed out may still run, so both can take effect. Move"
                                + " @Retry to a method of another bean that calls this one, or set " + PRIORITY
                                + "=100")
                .rejectIf(
                        fallsBack && isInTransaction,
                        Message.FALLBACK_IN_CALL,
                        "what the fallback writes rolls back with the failed method, although the caller gets its result. Move"
                                + " @Fallback" + outside)
                .rejectIf(
                        fallsBack && timesOutInAttempt && !isTransactional,
                        Message.FALLBACK_IN_CALL,
                        "if the method returns after its @Timeout, duplicates can get the fallback's result. Move @Fallback to a"
                                + " method of another bean that calls this one, or set " + PRIORITY + "=100");
    }

    /**
     * Returns whether the method or its class has the named Fault Tolerance annotation, and the configuration does not
     * disable it.
     */
    private static boolean has(BeanMethod method, String annotation) {
        return BeanMethod.annotations(method.method(), method.beanClass())
                        .contains("org.eclipse.microprofile.faulttolerance." + annotation)
                && listSwitches(method.method(), annotation)
                        .flatMap(name -> ConfigProvider.getConfig().getOptionalValue(name, String.class).stream())
                        .findFirst()
                        .filter("false"::equalsIgnoreCase)
                        .isEmpty();
    }

    /** Returns the settings that turn an annotation on or off, in order of precedence. */
    private static Stream<String> listSwitches(Method method, String annotation) {
        String type = method.getDeclaringClass().getName();
        String standard = annotation + "/enabled";
        String ofSmallRye = annotation.toLowerCase(Locale.ROOT) + ".enabled";
        Stream<String> ofPlaces = Stream.of(type + "/" + method.getName(), type)
                .flatMap(place -> Stream.of(SMALLRYE + '"' + place + "\"." + ofSmallRye, place + "/" + standard));
        Stream<String> global = Stream.of(SMALLRYE + "global." + ofSmallRye, standard);
        Stream<String> ofAllButFallback = annotation.equals("Fallback")
                ? Stream.empty()
                : Stream.of(SMALLRYE + "enabled", "MP_Fault_Tolerance_NonFallback_Enabled");
        return Stream.concat(ofPlaces, Stream.concat(global, ofAllButFallback));
    }
}
