// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.security.Principal;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.idempotent.internal.settings.Problem;

/**
 * Things that the specifications leave unnamed, and what the products call them.
 *
 * <p>Products: Payara 6.2025 and 7.2026, GlassFish 7.0, WildFly 39, Open Liberty 26.0, Helidon 4.2, Quarkus 3.33, Jersey 3.1.
 * Tests: {@code PrincipalTest} and {@code ServerSuite.callersWithoutLogin}, {@code InterceptorOrderTest}, {@code WrongResourcesTest}.
 */
public final class ServerNames {
    /** Jersey's result type for a response that is sent in pieces. */
    public static final String CHUNKED_OUTPUT = "org.glassfish.jersey.server.ChunkedOutput";

    /**
     * Unauthenticated callers, without angle brackets: on GlassFish, Payara, WildFly and Helidon; on Open Liberty; with Spring
     * Security. Others give them no name or an empty one.
     */
    private static final Set<String> UNAUTHENTICATED = Set.of("anonymous", "unauthenticated", "anonymoususer");

    /** These classes stand for an unauthenticated caller, and have no name: on Quarkus, and with SmallRye JWT. */
    private static final Pattern NOBODY =
            Pattern.compile("io\\.(quarkus|smallrye)\\..*(AnonymousIdentityProvider|NullJsonWebToken).*");

    private static final Pattern BRACKETS = Pattern.compile("^<|>$");

    /** A part of the class name on Narayana, GlassFish and Payara, of the package name on Open Liberty. */
    private static final Pattern TRANSACTIONAL = Pattern.compile("Transaction|\\.tx\\.");

    /** In memory, or in the temporary directory that Payara Micro makes at each start. */
    private static final Pattern TEMPORARY_DATABASE = Pattern.compile(":(mem|memory):|payaramicro-rt\\d+tmp");

    /** The words of Agroal, WildFly, GlassFish and Payara, and Open Liberty. */
    private static final Pattern SECOND_RESOURCE = Pattern.compile(
            "another datasource is already enlisted|Unable to enlist connection to existing|IJ000461|non-XA Resource|multiple (1PC|one.phase)");

    private ServerNames() {}

    /** Whether a JNDI name is that of a server's default datasource. At the level of an EAR, WildFly resolves only its own name. */
    public static boolean isDefaultDatasource(String name) {
        return Set.of(PersistenceUnits.DEFAULT_DATASOURCE, "java:jboss/datasources/ExampleDS", "jdbc/__default")
                .contains(name);
    }

    /** Whether the database of a JDBC URL ends with the server's process. */
    public static boolean isTemporaryDatabase(String url) {
        return TEMPORARY_DATABASE.matcher(url).find();
    }

    /** Whether a pool has refused a connection because the transaction has another one without XA. */
    public static boolean needsXa(Throwable failure) {
        return Problem.causes(failure)
                .anyMatch(cause -> SECOND_RESOURCE
                        .matcher(String.valueOf(cause.getMessage()))
                        .find());
    }

    /** Whether the name of a principal is that of an authenticated caller. */
    public static boolean isAuthenticated(String name) {
        String plain = BRACKETS.matcher(name.strip().toLowerCase(Locale.ROOT)).replaceAll("");
        return !plain.isEmpty() && !UNAUTHENTICATED.contains(plain);
    }

    /** Whether a request's principal is a user without a name. JAX-RS gives an unauthenticated request none at all. */
    public static boolean lacksName(Principal principal) {
        String name = principal.getName();
        return (name == null || name.isBlank())
                && !NOBODY.matcher(principal.getClass().getName()).matches();
    }

    /** Whether the server is known to ignore the interceptor bindings of a WebSocket endpoint without a scope: Open Liberty. */
    public static boolean ignoresUnscopedEndpoints() {
        return System.getProperty("wlp.install.dir") != null;
    }

    /** Whether an interceptor begins transactions. Servers bind more than that one to {@code @Transactional}. */
    public static boolean isTransactionInterceptor(Class<?> interceptor) {
        return TRANSACTIONAL.matcher(interceptor.getName()).find();
    }
}
