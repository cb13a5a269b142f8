// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.check;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import io.idempotent.Durability;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.internal.value.result.EntityRelations;
import io.idempotent.internal.value.result.JsonbResultCodec;
import io.idempotent.internal.value.result.ResultTypes;

/**
 * Checks an operation's {@link Definition} against the application's settings, stores and beans. The definition may
 * come from an annotated method or from an operation that the application builds in code.
 */
public final class DefinitionCheck {
    private static final Pattern EXPRESSION = Pattern.compile("[#$]\\{.*}");

    private final String place;
    private final DeploymentContext context;
    private final List<Problem> problems = new ArrayList<>();

    public DefinitionCheck(String place, DeploymentContext context) {
        this.place = place;
        this.context = context;
    }

    /**
     * Returns a problem if there is no JSON-B implementation. Results cannot be stored without one, unless the
     * application has its own {@code ResultCodec}.
     */
    public static Optional<Problem> withoutJson() {
        try {
            new JsonbResultCodec();
            return Optional.empty();
        } catch (RuntimeException | LinkageError missing) {
            return Optional.of(new Problem(
                    Message.NO_JSONB,
                    "results",
                    "they are stored as JSON, but there is no JSON-B implementation (" + missing
                            + "); add an implementation, such as"
                            + " org.eclipse:yasson, or a bean of type io.idempotent.spi.ResultCodec"));
        }
    }

    public List<Problem> problems() {
        return context.findings().remaining(problems);
    }

    /** Reports a problem as a warning or an error, according to its message. */
    void report(Message message, String text) {
        report(List.of(new Problem(message, place, text)));
    }

    /** Reports each problem as a warning or an error, according to its message. */
    void report(List<Problem> found) {
        for (Problem problem : found) {
            if (problem.message().severity() == Message.Severity.WARNING) {
                context.findings().warn(problem);
            } else {
                problems.add(problem);
            }
        }
    }

    /**
     * Runs all checks that do not depend on how the operation is called.
     *
     * @param result the type of the result that is replayed to a duplicate call
     * @param notTransactional the reason why the operation is not transactional, for the error message; empty if it is
     *     transactional
     */
    public DefinitionCheck all(Definition definition, Type result, Optional<String> notTransactional) {
        ResultTypes.problem(
                        result,
                        use(definition),
                        context.json(),
                        text -> warnIf(true, Message.UNCHECKED_RESULT_TYPE, text))
                .ifPresent(text -> rejectIf(true, Message.UNSTORABLE_RESULT_TYPE, "the result type " + text));
        if (definition.whenSucceeded() == WhenSucceeded.REPLAY && !definition.isForRequests()) {
            EntityRelations.warning(result).ifPresent(text -> warnIf(true, Message.JPA_RELATION_IN_RESULT, text));
        }
        return allButResult(definition, result, notTransactional);
    }

    /** Rejects a Kotlin function that returns a {@code Result}, if the library's own codec would have to store it. */
    DefinitionCheck kotlinResult(Definition definition) {
        return rejectIf(
                use(definition) == ResultTypes.Use.JSON,
                Message.UNSTORABLE_RESULT_TYPE,
                "the result type is kotlin.Result or Any, so the class of the value is unknown and it could not be"
                        + " replayed; return the value itself and throw the failure, or return a sealed class");
    }

    /**
     * Runs the checks of {@link #all}, except whether the result type can be stored. An HTTP response needs no such
     * check, because it is not serialized like other results.
     */
    DefinitionCheck allButResult(Definition definition, Type result, Optional<String> notTransactional) {
        checkName(definition);
        checkPeriod(definition);
        checkSkipping(definition, result);
        checkRejections(definition);
        checkDurability(definition, notTransactional);
        checkRecovery(definition);
        return this;
    }

    private void checkName(Definition definition) {
        rejectIf(
                EXPRESSION.matcher(definition.name()).find(),
                Message.EXPRESSION_IN_NAME,
                "the expression in the operation's name is plain text, so calls that differ only there share a key;"
                        + " move the value into the key, and use a constant name. Existing records are then not found:"
                        + " if the key already identifies each call, keep the name and suppress this check");
    }

    private ResultTypes.Use use(Definition definition) {
        if (definition.whenSucceeded() != WhenSucceeded.REPLAY) {
            return ResultTypes.Use.NONE;
        }
        if (definition.isForRequests()) {
            return ResultTypes.Use.RESPONSE;
        }
        return context.json().isPresent() ? ResultTypes.Use.JSON : ResultTypes.Use.OTHER;
    }

    /**
     * Checks {@code whenInProgress = SKIP}. A skipped duplicate gets no result, so the method must return {@code void}
     * or an {@code Optional}.
     */
    private void checkSkipping(Definition definition, Type type) {
        boolean skips = definition.whenInProgress() == WhenInProgress.SKIP;
        boolean lacksResult = skips && type != void.class && type != Void.class && !OutcomeFormat.isOptional(type);
        rejectIf(
                        lacksResult && definition.hasPeriod(),
                        Message.PERIOD_WITH_RESULT,
                        "'period' skips a call while another one runs, which leaves no result to return;"
                                + " return void or an Optional, or set whenSucceeded = REJECT to reject all other calls")
                .rejectIf(
                        lacksResult && !definition.hasPeriod(),
                        Message.SKIP_WITH_RESULT,
                        "whenInProgress = SKIP returns no result to a duplicate, but the method has one; choose REJECT"
                                + " or WAIT, or return an Optional")
                .rejectIf(
                        skips && definition.isForRequests() && !definition.hasPeriod(),
                        Message.SKIP_ON_ENDPOINT,
                        "whenInProgress = SKIP would report success to a client while its request may still fail;"
                                + " choose REJECT or WAIT");
    }

    private void checkPeriod(Definition definition) {
        if (definition.hasPeriod()) {
            rejectIf(
                    definition.isForRequests(),
                    Message.PERIOD_CONFLICT,
                    "'period' cannot be combined with a key from the request, because a retry of that request would"
                            + " run the method again once the period is over; remove 'period'");
            rejectIf(
                    definition.whenSucceeded() == WhenSucceeded.RUN_AGAIN,
                    Message.PERIOD_CONFLICT,
                    "'period' cannot be combined with RUN_AGAIN, which stores no run; remove 'whenSucceeded' to skip"
                            + " further calls within the period, or remove 'period' to keep a lock");
            rejectIf(
                    definition.recovery() == Recovery.RECONCILE,
                    Message.PERIOD_CONFLICT,
                    "'period' cannot be combined with RECONCILE, since all runs have the same key; move the remote"
                            + " call to another bean's method that has RECONCILE and a key for the work, and then"
                            + " remove 'recovery'");
        }
    }

    private void checkRejections(Definition definition) {
        definition.replayOn().stream()
                .filter(type -> type.isAssignableFrom(RuntimeException.class))
                .forEach(type -> rejectIf(
                        true,
                        Message.INVALID_REPLAY_ON,
                        "replayOn names " + type.getName()
                                + ", which a database outage also throws, so retries would get that failure replayed;"
                                + " list your own exception types"));
        definition.replayOn().stream()
                .filter(type -> !isBuildable(type))
                .forEach(type -> rejectIf(
                        true,
                        Message.INVALID_REPLAY_ON,
                        "replayOn names " + type.getName()
                                + (isInstantiable(type)
                                        ? ", which needs a public constructor with one String or without parameters"
                                        : ", which must be a public class that is not abstract")));
        definition.replayOn().stream()
                .filter(type -> isBuildable(type) && !preservesMessage(type))
                .forEach(type -> rejectIf(
                        true,
                        Message.INVALID_REPLAY_ON,
                        "replayOn names " + type.getName()
                                + ", whose constructor changes the message that it is given, so a replay would differ;"
                                + " let it take the whole message"));
    }

    /**
     * Returns whether the exception's {@code String} constructor leaves the message unchanged. A replay passes the
     * stored message to that constructor, so a prefix such as "No stock of " would appear twice.
     */
    private static boolean preservesMessage(Class<? extends Exception> type) {
        String message = "a";
        try {
            return message.equals(
                    type.getConstructor(String.class).newInstance(message).getMessage());
        } catch (ReflectiveOperationException noneOrRejectsTheSample) {
            return true;
        }
    }

    private static boolean isBuildable(Class<?> type) {
        return isInstantiable(type)
                && Arrays.stream(type.getConstructors()).anyMatch(DefinitionCheck::takesMessageOrNothing);
    }

    private static boolean isInstantiable(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && !Modifier.isAbstract(type.getModifiers());
    }

    private static boolean takesMessageOrNothing(Constructor<?> constructor) {
        Class<?>[] types = constructor.getParameterTypes();
        return types.length == 0 || (types.length == 1 && types[0] == String.class);
    }

    private void checkDurability(Definition definition, Optional<String> notTransactional) {
        if (definition.isDurable()) {
            checkDurable(definition, notTransactional);
        } else {
            rejectIf(
                    context.knowsStore() && !context.hasVolatileStore(),
                    Message.VOLATILE_WITHOUT_REDIS,
                    "a VOLATILE operation needs Redis; set idempotent.redis.address");
        }
    }

    private void checkDurable(Definition definition, Optional<String> notTransactional) {
        rejectIf(
                context.knowsStore()
                        && !context.settings().hasDurableStore()
                        && (definition.datasource().isEmpty()
                                || context.settings().isInMemory()),
                Message.DURABLE_WITHOUT_DATABASE,
                context.settings().isInMemory()
                        ? "a DURABLE operation needs a database, which idempotent.store=memory does not use;"
                                + " remove that setting or 'durability'"
                        : "a DURABLE operation needs a database; set idempotent.datasource, or"
                                + " idempotent.store=custom if your store bean completes in transactions");
        rejectIf(
                context.settings().hasCustomStore() && definition.datasource().isPresent(),
                Message.DATASOURCE_BESIDE_CUSTOM_STORE,
                "names a datasource, but idempotent.store=custom stores all durable records in the store bean; remove"
                        + " the operation's datasource if it writes to that bean's database, or else replace that"
                        + " setting with idempotent.datasource"
                        + Problem.HIDES_RECORDS);
        if (notTransactional.isPresent()) {
            rejectIf(
                    definition.recovery() == Recovery.UNSPECIFIED && !definition.hasPeriod(),
                    Message.DURABLE_WITHOUT_TRANSACTION,
                    "the operation is durable, but " + notTransactional.get());
        }
    }

    /**
     * Rejects the attributes that cannot be combined with {@code durability = CLAIMED}. That mode writes the key's
     * record inside the method's own transaction. So the record does not survive a rollback, and the call cannot wait
     * for another transaction that holds the key.
     */
    public DefinitionCheck claim(Definition definition, TransactionBoundary transaction) {
        if (definition.durability() != Durability.CLAIMED) {
            return this;
        }
        // A header key waits by default, and the developer cannot remove a WAIT that the method does not declare.
        boolean needsReservation = definition.isWaitDeclared()
                || !definition.replayOn().isEmpty()
                || definition.recovery() == Recovery.RECONCILE;
        return rejectIf(
                        transaction != TransactionBoundary.REQUIRED || definition.isForRequests(),
                        Message.CLAIMED_WITHOUT_REQUIRED,
                        "durability = CLAIMED is for a REQUIRED transaction, a key from the arguments and a result that"
                                + " is not a CompletionStage; choose DURABLE")
                .rejectIf(
                        needsReservation,
                        Message.CLAIMED_WITH_WAIT,
                        "durability = CLAIMED cannot wait, and stores nothing after a rollback; choose DURABLE, or"
                                + " remove WAIT, 'replayOn' and RECONCILE if a retry may run after any rollback");
    }

    /**
     * Checks {@code recovery = RECONCILE} and {@code acknowledgeInDoubt}. Reconciliation needs a {@code Reconciler}
     * bean, which finds out whether an attempt with an unknown outcome took effect.
     */
    private void checkRecovery(Definition definition) {
        boolean reconciles = definition.recovery() == Recovery.RECONCILE;
        if (reconciles) {
            checkReconciler(definition);
        }
        definition.acknowledgeInDoubt().ifPresent(status -> {
            rejectIf(
                    status < 200 || status > 299,
                    Message.INVALID_ACKNOWLEDGE_STATUS,
                    "'acknowledgeInDoubt' is " + status + ", but must be a status from 200 to 299");
        });
    }

    private void checkReconciler(Definition definition) {
        if (context.settings().hasCustomStore()) {
            problems.add(new Problem(
                    Message.RECONCILE_WITH_CUSTOM_STORE,
                    place,
                    "recovery = RECONCILE needs the library's SQL store, because a custom store cannot list calls in"
                            + " doubt; set recovery = RETRY if the remote system deduplicates by a child key, or"
                            + " replace idempotent.store=custom with idempotent.datasource if your methods write to"
                            + " that datasource"
                            + Problem.HIDES_RECORDS));
            return;
        }
        rejectIf(
                context.knowsStore() && definition.durability() == Durability.VOLATILE,
                Message.RECONCILE_WITHOUT_DATABASE,
                "recovery = RECONCILE needs a database, since neither Redis nor a store bean retains calls in doubt;"
                        + " set idempotent.datasource and remove 'durability', or choose another recovery if a retry"
                        + " may repeat the method's effect");
        int beans = context.reconcilers().applyAsInt(definition.name());
        String bean = "a bean of type io.idempotent.spi.Reconciler with @Reconciles(\"" + definition.name() + "\")";
        rejectIf(beans == 0, Message.NO_RECONCILER, "recovery = RECONCILE needs " + bean + ", but there is none");
        rejectIf(
                beans > 1,
                Message.AMBIGUOUS_RECONCILER,
                "recovery = RECONCILE needs " + bean + ", but there are several; remove all but one");
    }

    /**
     * Logs a warning once if {@code risky} is true, unless the application suppresses it. A warning does not fail the
     * deployment.
     */
    public DefinitionCheck warnIf(boolean risky, Message message, String text) {
        if (risky) {
            context.findings().warn(new Problem(message, place, text));
        }
        return this;
    }

    /** Reports an error if the check is certain, and a warning if it only suspects the problem. */
    DefinitionCheck rejectOrWarnIf(boolean isCertain, boolean isPossible, Message message, String text) {
        return rejectIf(isCertain, message, text).warnIf(!isCertain && isPossible, message, text);
    }

    public DefinitionCheck rejectIf(boolean wrong, Message message, String text) {
        if (wrong) {
            problems.add(new Problem(message, place, text));
        }
        return this;
    }
}
