// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

import io.idempotent.Durability;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.feature.job.PeriodCheck;
import io.idempotent.internal.feature.reconcile.RecoveryCheck;
import io.idempotent.internal.feature.waiting.SkippedResultCheck;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.value.result.EntityRelations;
import io.idempotent.internal.value.result.JsonbResultCodec;
import io.idempotent.internal.value.result.ResultTypes;

/**
 * Checks an operation's {@link Definition} against the application's settings, stores and beans. The definition may
 * come from an annotated method or from an operation that the application builds in code.
 */
public final class DefinitionCheck {
    private static final Pattern EXPRESSION = Pattern.compile("[#$]\\{.*}");

    private final DeploymentContext context;
    private final ProblemReport check;

    public DefinitionCheck(DeploymentContext context, ProblemReport check) {
        this.check = check;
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
                            + " org.eclipse.yasson:yasson, or a bean of type io.idempotent.spi.ResultCodec"));
        }
    }

    /**
     * Runs all checks that do not depend on how the operation is called.
     *
     * @param result the type of the result that is replayed to a duplicate call
     * @param notTransactional the reason why the operation is not transactional, for the error message; empty if it is
     *     transactional
     */
    public void all(Definition definition, Type result, Optional<String> notTransactional) {
        ResultTypes.problem(
                        result,
                        use(definition),
                        context.json(),
                        text -> check.warnIf(true, Message.UNCHECKED_RESULT_TYPE, text))
                .ifPresent(text -> check.rejectIf(true, Message.UNSTORABLE_RESULT_TYPE, "the result type " + text));
        if (definition.whenSucceeded() == WhenSucceeded.REPLAY && !definition.isForRequests()) {
            EntityRelations.warning(result).ifPresent(text -> check.warnIf(true, Message.JPA_RELATION_IN_RESULT, text));
        }
        allButResult(definition, result, notTransactional);
    }

    /** Rejects a Kotlin function that returns a {@code Result}, if the library's own codec would have to store it. */
    void kotlinResult(Definition definition) {
        check.rejectIf(
                use(definition) == ResultTypes.Use.JSON,
                Message.UNSTORABLE_RESULT_TYPE,
                "the result type is kotlin.Result or Any, so the class of the value is unknown and it could not be"
                        + " replayed; return the value itself and throw the failure, or return a sealed class");
    }

    /**
     * Runs the checks of {@link #all}, except whether the result type can be stored. An HTTP response needs no such
     * check, because it is not serialized like other results.
     */
    void allButResult(Definition definition, Type result, Optional<String> notTransactional) {
        checkName(definition);
        PeriodCheck.check(definition, check);
        SkippedResultCheck.check(definition, result, check);
        checkRejections(definition);
        checkDurability(definition, notTransactional);
        RecoveryCheck.check(definition, context, check);
    }

    private void checkName(Definition definition) {
        check.rejectIf(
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

    private void checkRejections(Definition definition) {
        definition.replayOn().stream()
                .filter(type -> type.isAssignableFrom(RuntimeException.class))
                .forEach(type -> check.rejectIf(
                        true,
                        Message.INVALID_REPLAY_ON,
                        "replayOn names " + type.getName()
                                + ", which a database outage also throws, so retries would get that failure replayed;"
                                + " list your own exception types"));
        definition.replayOn().stream()
                .filter(type -> !isBuildable(type))
                .forEach(type -> check.rejectIf(
                        true,
                        Message.INVALID_REPLAY_ON,
                        "replayOn names " + type.getName()
                                + (isInstantiable(type)
                                        ? ", which needs a public constructor with one String or without parameters"
                                        : ", which must be a public class that is not abstract")));
        definition.replayOn().stream()
                .filter(type -> isBuildable(type) && !preservesMessage(type))
                .forEach(type -> check.rejectIf(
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
            check.rejectIf(
                    context.knowsStore() && !context.hasVolatileStore(),
                    Message.VOLATILE_WITHOUT_REDIS,
                    "a VOLATILE operation needs Redis; set idempotent.redis.address"
                            + ", or remove 'durability' to use your database. With Redis alone, a retry can repeat a"
                            + " call after a crash");
        }
    }

    private void checkDurable(Definition definition, Optional<String> notTransactional) {
        check.rejectIf(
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
        check.rejectIf(
                context.settings().hasCustomStore() && definition.datasource().isPresent(),
                Message.DATASOURCE_BESIDE_CUSTOM_STORE,
                "names a datasource, but idempotent.store=custom stores all durable records in the store bean; remove"
                        + " the operation's datasource if it writes to that bean's database, or else replace that"
                        + " setting with idempotent.datasource"
                        + Problem.HIDES_RECORDS);
        if (notTransactional.isPresent()) {
            check.rejectIf(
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
    public void claim(Definition definition, TransactionBoundary transaction) {
        if (definition.durability() != Durability.CLAIMED) {
            return;
        }
        // A header key waits by default, and the developer cannot remove a WAIT that the method does not declare.
        boolean needsReservation = definition.isWaitDeclared()
                || !definition.replayOn().isEmpty()
                || definition.recovery() == Recovery.RECONCILE;
        check.rejectIf(
                        transaction != TransactionBoundary.REQUIRED || definition.isForRequests(),
                        Message.CLAIMED_WITHOUT_REQUIRED,
                        "durability = CLAIMED is for a REQUIRED transaction, a key from the arguments and a result that"
                                + " is not a CompletionStage; choose DURABLE, which keeps the records valid")
                .rejectIf(
                        needsReservation,
                        Message.CLAIMED_WITH_WAIT,
                        "durability = CLAIMED cannot wait, and stores nothing after a rollback; choose DURABLE, or"
                                + " remove WAIT, 'replayOn' and RECONCILE if a retry may run after any rollback."
                                + " Existing records stay valid under DURABLE");
    }
}
