// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.util.Optional;

/**
 * The container begins the transaction of a {@code REQUIRED} EJB method before any interceptor runs, and no standard
 * distinguishes it from a caller's. This class asks the container, which it finds on the call stack.
 *
 * <p>Products: Payara 6.2025 and 7.2026, GlassFish 7.0, WildFly 39, Open Liberty 26.
 * Test: {@code ServerGuaranteeIT}.
 */
public final class EjbContainer {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private EjbContainer() {}

    /** Returns whether the transaction has begun for the innermost EJB call; false on an unknown server. */
    public static boolean beganTransaction() {
        return STACK.walk(
                        frames -> frames.flatMap(frame -> began(frame).stream()).findFirst())
                .orElse(false);
    }

    private static Optional<Boolean> began(StackWalker.StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        try {
            return switch (type.getName()) {
                case "com.sun.ejb.containers.BaseContainer" -> Optional.of(beganOnGlassFish(type));
                case "com.ibm.ejs.container.EJSContainer" ->
                    Optional.of((Boolean) ask(type, "getMethodContext", "beganInThisScope"));
                case "org.jboss.as.ejb3.tx.CMTTxInterceptor" ->
                    Optional.of(frame.getMethodName().equals("invokeInOurTx"));
                default -> Optional.empty();
            };
        } catch (ReflectiveOperationException | RuntimeException otherVersion) {
            // The transaction then counts as a caller's, and an exception that commits it logs a warning.
            return Optional.of(false);
        }
    }

    /** A descriptor can set another attribute, for which the container does not note the caller's transaction. */
    private static boolean beganOnGlassFish(Class<?> container) throws ReflectiveOperationException {
        Class<?> services = container.getClassLoader().loadClass("com.sun.ejb.containers.EjbContainerUtilImpl");
        Object call = ask(services, "getInstance", "getCurrentInvocation");
        int attribute = call.getClass().getField("transactionAttribute").getInt(call);
        return attribute == container.getField("TX_REQUIRED").getInt(null)
                && call.getClass().getField("clientTx").get(call) == null;
    }

    private static Object ask(Class<?> type, String staticGetter, String getter) throws ReflectiveOperationException {
        Object target = type.getMethod(staticGetter).invoke(null);
        return target.getClass().getMethod(getter).invoke(target);
    }
}
