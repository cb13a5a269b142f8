// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.ejb;

import java.util.Optional;

/**
 * Finds out whether the current transaction was begun by the EJB container for this call, or earlier by the caller. The
 * container begins the transaction of a {@code REQUIRED} method before any interceptor runs, and no standard API tells
 * the two cases apart. So this class finds the container on the call stack and asks it.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0, WildFly 39, Open Liberty 26. Test: {@code ServerGuaranteeIT}.
 */
public final class EjbContainer {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private EjbContainer() {}

    /**
     * Returns whether the container began the current transaction for the innermost EJB call. On an unknown server it
     * returns false.
     */
    public static boolean beganTransaction() {
        return STACK.walk(frames ->
                        frames.flatMap(frame -> inspectFrame(frame).stream()).findFirst())
                .orElse(false);
    }

    private static Optional<Boolean> inspectFrame(StackWalker.StackFrame frame) {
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
            // This server version has other internals than expected, so the EJB container cannot be asked who began the
            // transaction. Assume that the caller did. If the transaction then commits despite an exception, the
            // library logs a warning.
            return Optional.of(false);
        }
    }

    /**
     * Returns whether the EJB container of GlassFish or Payara began the current transaction. It did if the method's
     * transaction attribute is {@code REQUIRED} and the caller had no transaction. The attribute is read from the
     * container, because a deployment descriptor can override the annotation. It must be checked: for other attributes
     * the container does not record the caller's transaction, so it would look as if the caller had none.
     */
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
