// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.security.Principal;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.server.quarkus.ReactiveTransactions;
import io.idempotent.internal.support.settings.Problem;

/**
 * Recognizes the product-specific names of things that no specification names, such as the anonymous principal or the
 * transaction interceptor.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0, WildFly 39, Open Liberty 26.0, Helidon 4.2, Quarkus 3.33,
 * Jersey 3.1. Tests: {@code PrincipalTest} and {@code ServerSuite.callersWithoutLogin}, {@code InterceptorOrderTest},
 * {@code WrongResourcesTest}.
 */
public final class ServerNames {
    /** The name of Jersey's result type for a response that is sent in chunks. */
    public static final String CHUNKED_OUTPUT = "org.glassfish.jersey.server.ChunkedOutput";

    /** How the names of Quarkus's annotations for request parameters begin, such as {@code RestPath}. */
    public static final String QUARKUS_REQUEST_PARAMETER = "org.jboss.resteasy.reactive.Rest";

    /** Explains a failure for which {@link #needsXa} returns true. */
    public static final String XA_REMEDY =
            "the transaction already uses another datasource, and XA is required for two. If the method writes to one,"
                    + " name that one in idempotent.datasource, or make both XA. To name it for this operation alone,"
                    + " use @IdempotencyDatasource. Without XA, read the other one in a NOT_SUPPORTED method of another"
                    + " bean. An idempotent method whose caller uses another datasource needs REQUIRES_NEW; see"
                    + " docs/operations/several-datasources.md. Records stay in their old datasource, so change it when"
                    + " no retry is pending. The pools of Quarkus and WildFly report a broken connection in the same"
                    + " way: if retries succeed, let the pool validate connections on borrow";

    /**
     * The principal names of unauthenticated callers, in lower case and without angle brackets. GlassFish, Payara,
     * WildFly and Helidon use the first, Open Liberty the second, and Spring Security the third. Other products give
     * such callers no name or an empty one.
     */
    private static final Set<String> UNAUTHENTICATED = Set.of("anonymous", "unauthenticated", "anonymoususer");

    /**
     * Matches the classes of the nameless principals that Quarkus and SmallRye JWT use for an unauthenticated caller.
     */
    private static final Pattern NOBODY =
            Pattern.compile("io\\.(quarkus|smallrye)\\..*(AnonymousIdentityProvider|NullJsonWebToken).*");

    private static final Pattern BRACKETS = Pattern.compile("^<|>$");

    /**
     * Matches the name of the interceptor that begins transactions: its class name on Narayana, GlassFish and Payara,
     * and its package name on Open Liberty.
     */
    private static final Pattern TRANSACTIONAL = Pattern.compile("Transaction|\\.tx\\.");

    /**
     * Matches the JDBC URL of a database in memory, or in the temporary directory that Payara Micro creates at each
     * start.
     */
    private static final Pattern TEMPORARY_DATABASE = Pattern.compile(":(mem|memory):|payaramicro-rt\\d+tmp");

    /**
     * Matches the error messages with which Agroal, WildFly, GlassFish, Payara and Open Liberty reject a second non-XA
     * connection in one transaction.
     */
    private static final Pattern SECOND_RESOURCE = Pattern.compile(
            "another datasource is already enlisted|Unable to enlist connection to existing|IJ000461|non-XA Resource|multiple (1PC|one.phase)");

    private ServerNames() {}

    /**
     * Returns whether the JNDI name denotes a server's default datasource. The servers' own names are included, because
     * at the level of an EAR, WildFly resolves only its own name and not the standard one.
     */
    public static boolean isDefaultDatasource(String name) {
        return Set.of(PersistenceUnits.DEFAULT_DATASOURCE, "java:jboss/datasources/ExampleDS", "jdbc/__default")
                .contains(name);
    }

    /** Returns whether a transaction's key comes from Narayana, or from the layer that WildFly has around it. */
    public static boolean isNarayana(Object transactionKey) {
        return transactionKey.getClass().getName().matches("(com\\.arjuna|org\\.wildfly)\\..*");
    }

    /** Returns whether the database at the JDBC URL is lost when the server's process ends. */
    public static boolean isTemporaryDatabase(String url) {
        return TEMPORARY_DATABASE.matcher(url).find();
    }

    /**
     * Returns whether the failure means that a pool rejected a connection because the transaction already has another
     * non-XA connection.
     */
    public static boolean needsXa(Throwable failure) {
        return Problem.causes(failure)
                .anyMatch(cause -> SECOND_RESOURCE
                        .matcher(String.valueOf(cause.getMessage()))
                        .find());
    }

    /**
     * Returns whether a principal's name belongs to an authenticated caller, and is not empty or a placeholder such as
     * "anonymous".
     */
    public static boolean isAuthenticated(String name) {
        String plain = BRACKETS.matcher(name.strip().toLowerCase(Locale.ROOT)).replaceAll("");
        return !plain.isEmpty() && !UNAUTHENTICATED.contains(plain);
    }

    /**
     * Returns whether the principal is an authenticated user who has no name. For an unauthenticated request, JAX-RS
     * normally has no principal at all. Some products supply a nameless placeholder instead, which {@code NOBODY}
     * matches and for which the result is false.
     */
    public static boolean lacksName(Principal principal) {
        String name = principal.getName();
        return (name == null || name.isBlank())
                && !NOBODY.matcher(principal.getClass().getName()).matches();
    }

    /**
     * Returns whether the server is known to ignore the interceptor bindings of a WebSocket endpoint that has no scope.
     * Open Liberty does that.
     */
    public static boolean ignoresUnscopedEndpoints() {
        return System.getProperty("wlp.install.dir") != null;
    }

    /**
     * Returns whether the interceptor is the one that begins JTA transactions. Servers bind other interceptors to
     * {@code @Transactional} too.
     */
    public static boolean isTransactionInterceptor(Class<?> interceptor) {
        return TRANSACTIONAL.matcher(interceptor.getName()).find() && !ReactiveTransactions.areBegunBy(interceptor);
    }

    /** Returns whether this is the second interceptor that Payara and GlassFish bind to {@code @Transactional}. It never retries. */
    public static boolean isBesideTransactionInterceptor(Class<?> interceptor) {
        return interceptor
                .getName()
                .equals("org.glassfish.jersey.ext.cdi1x.transaction.internal.WebAppExceptionInterceptor");
    }
}
