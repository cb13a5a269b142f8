// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.declaration.MethodParameters;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.feature.async.AsynchronyCheck;
import io.idempotent.internal.feature.http.MvcControllerCheck;
import io.idempotent.internal.feature.http.ReplyParameterCheck;
import io.idempotent.internal.feature.http.RequestCheck;
import io.idempotent.internal.feature.job.FireTimeCheck;
import io.idempotent.internal.feature.jpa.LateObserverCheck;
import io.idempotent.internal.feature.reconcile.RecoveryCheck;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.Kotlin;
import io.idempotent.internal.value.key.CollisionWarnings;
import io.idempotent.internal.value.key.KeyCompiler;
import io.idempotent.internal.value.key.KeyTemplate;

/** Finds all problems of one idempotent method. The same checks run at deployment and at the method's first call. */
public final class MethodCheck {

    private static final String SET_RECOVERY =
            "'recovery': RETRY runs the method again, RECONCILE asks your Reconciler bean. A retry repeats a remote"
                    + " call, even after a rollback, so choose RECONCILE unless that is harmless";
    private static final String ADD_A_TRANSACTION =
            "If one transactional method of another bean has all its writes, move @Idempotent to that method."
                    + " Otherwise use @Transactional(rollbackOn = Exception.class), which delays every commit to the"
                    + " method's end, so send messages through an outbox";
    private static final String ADD_A_TRANSACTION_TO_AN_EJB =
            "Use container-managed transactions with @TransactionAttribute(REQUIRED)";

    private static final String ASYNC =
            "the work of a CompletionStage or Uni runs outside the method's transaction, so a crash leaves its outcome"
                    + " unknown. Set " + SET_RECOVERY;

    private static final Set<String> CALLBACKS = Set.of(
            "jakarta.annotation.PostConstruct",
            "jakarta.annotation.PreDestroy",
            "jakarta.inject.Inject",
            "jakarta.interceptor.AroundInvoke",
            "jakarta.ejb.PostActivate",
            "jakarta.ejb.PrePassivate");
    private static final String STATIC = "a static method is not intercepted; make it an instance method";
    private static final String DECORATOR = "jakarta.decorator.Decorator";

    private final BeanMethod method;
    private final Definition definition;
    private final DeploymentContext context;
    private final ProblemReport check;

    private MethodCheck(BeanMethod method, Definition definition, DeploymentContext context) {
        this.method = method;
        this.definition = definition;
        this.context = context;
        this.check = new ProblemReport(Problem.place(method.method()), context.findings());
    }

    public static List<Problem> problems(BeanMethod method, Definition definition, DeploymentContext context) {
        return new MethodCheck(method, definition, context).checkAll();
    }

    private List<Problem> checkAll() {
        RequestCheck requests = new RequestCheck(method, definition, context, check);
        if (method.isExemptFromClassAnnotation()) {
            requests.checkHttpModule();
            return check.problems();
        }
        checkPlace();
        checkModifiers();
        checkKeys();
        requests.run();
        new AsynchronyCheck(method, definition, check).run();
        RecoveryCheck.checkJoining(method, definition, check);
        LateObserverCheck.warn(method, check);
        ReplyParameterCheck.check(method, definition, check);
        MvcControllerCheck.warn(method, definition, check);
        FaultToleranceCheck.check(method, check);
        CheckedExceptionCheck.warn(method, definition, check);
        checkDefinition(new DefinitionCheck(context, check));
        check.report(context.claimName(definition.name(), method).stream().toList());
        return check.problems();
    }

    private void checkDefinition(DefinitionCheck declared) {
        declared.claim(definition, method.businessLogicTransaction());
        boolean isResponse = (definition.isForRequests() && method.returnsResponse())
                || RequestCheck.replaysResponseByArguments(method, definition);
        // The JVM sees Object as the return type of a Kotlin function that suspends, or that returns a Result.
        if (isResponse || method.isCoroutine()) {
            declared.allButResult(definition, method.result(), explainMissingTransaction());
        } else if (Kotlin.mayReturnResult(method.method())) {
            declared.kotlinResult(definition);
            declared.allButResult(definition, method.result(), explainMissingTransaction());
        } else {
            declared.all(definition, method.result(), explainMissingTransaction());
        }
    }

    /**
     * Returns whether the method is not a business method. Either the container calls it without the interceptors of
     * business methods, for example for {@code @PostConstruct}, or it is a standard method such as {@code toString}.
     */
    static boolean isNonBusinessMethod(Method method) {
        return BeanMethod.isOfPlatform(method) || !Collections.disjoint(CALLBACKS, BeanMethod.annotations(method));
    }

    private void checkPlace() {
        check.rejectIf(
                        isNonBusinessMethod(method.method()),
                        Message.CALLBACK_METHOD,
                        "the container calls the method itself, and runs no interceptor around it; call an @Idempotent"
                                + " method of another bean from it")
                .rejectIf(
                        BeanMethod.annotations(method.beanClass()).contains(DECORATOR),
                        Message.ANNOTATED_DECORATOR,
                        "no interceptor runs around a decorator; annotate the method of the bean that it decorates");
    }

    private void checkModifiers() {
        int modifiers = method.method().getModifiers();
        Class<?> beanClass = method.beanClass();
        boolean isPackagePrivate = (modifiers & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE)) == 0;
        boolean isOfAnotherPackage =
                !method.method().getDeclaringClass().getPackageName().equals(beanClass.getPackageName());
        check.rejectIf(
                        Modifier.isPrivate(modifiers),
                        Message.PRIVATE_METHOD,
                        "a private method is not intercepted; make it package-private, and call it from another bean")
                .rejectIf(Modifier.isStatic(modifiers), Message.STATIC_METHOD, STATIC)
                .rejectIf(
                        Modifier.isFinal(modifiers),
                        Message.FINAL_METHOD,
                        "a final method cannot be intercepted; remove 'final', or in Kotlin add 'open'")
                .rejectIf(
                        isPackagePrivate && isOfAnotherPackage,
                        Message.PACKAGE_PRIVATE_METHOD,
                        "a package-private method is not intercepted for a bean of another package, "
                                + beanClass.getName() + "; make it protected or public");
    }

    private void checkKeys() {
        if (definition.isForRequests()) {
            return;
        }
        KeyCompiler compiler = createCompiler(method);
        KeyTemplate keys = compileKeys(compiler, method, definition);
        ContentKeyCheck.check(method, definition, keys, check::report);
        CollisionWarnings.checkTypes(keys, check::report, (message, text) -> check.warnIf(true, message, text));
        if (!definition.takesCallersKey()) {
            FireTimeCheck.check(method, definition, keys, check);
        }
        check.report(compiler.problems());
        if (compiler.problems().isEmpty()) {
            ParameterCheck.check(method, definition, keys, check);
        }
    }

    private static KeyCompiler createCompiler(BeanMethod method) {
        return new KeyCompiler(method.method(), method.beanClass(), Problem.place(method.method()));
    }

    /** Returns the template that builds the key from the method's arguments. The method must have passed the checks. */
    public static KeyTemplate keys(BeanMethod method, Definition definition) {
        return definition.isForRequests()
                ? KeyTemplate.none()
                : compileKeys(createCompiler(method), method, definition);
    }

    private static KeyTemplate compileKeys(KeyCompiler compiler, BeanMethod method, Definition definition) {
        if (definition.takesCallersKey()) {
            List<Integer> compared = definition.isPayloadDeclared() ? List.of() : MethodParameters.withData(method);
            return compiler.compileForHeader(definition.payload(), compared);
        }
        return compileExpressions(compiler, definition).withRequestBody(MethodParameters.requestBody(method));
    }

    private static KeyTemplate compileExpressions(KeyCompiler compiler, Definition definition) {
        if (definition.hasPeriod()) {
            return compiler.compileForPeriod(definition.key(), definition.payload());
        }
        return compiler.compile(
                definition.key(),
                definition.payload(),
                definition.isLock() || definition.includePrincipal() || definition.isPayloadDeclared());
    }

    private Optional<String> explainMissingTransaction() {
        if (method.isAsync()) {
            return Optional.of(ASYNC);
        }
        if (method.transaction().isTransactional()) {
            return Optional.empty();
        }
        return Optional.of("the method is not itself transactional, so a crash leaves its outcome unknown. "
                + (method.isEjb() ? ADD_A_TRANSACTION_TO_AN_EJB : ADD_A_TRANSACTION)
                + "; a constraint violation may then be thrown at the commit, outside the method's own catch, unless it"
                + " calls flush(). Or set " + SET_RECOVERY);
    }

    /**
     * Returns a problem if the method is static. This check is run separately for resource classes that are not CDI
     * beans.
     */
    static Optional<Problem> ofStatic(Method method) {
        return Modifier.isStatic(method.getModifiers())
                ? Optional.of(new Problem(Message.STATIC_METHOD, Problem.place(method), STATIC))
                : Optional.empty();
    }
}
