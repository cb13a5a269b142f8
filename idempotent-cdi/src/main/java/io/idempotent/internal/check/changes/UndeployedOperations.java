// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check.changes;

import java.util.Collection;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DeployedOperation;
import io.idempotent.internal.store.sql.admin.SqlOperationNames;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Warns at startup of recent records whose operation no longer exists, for example after a rename. Retries of those
 * calls would run again.
 *
 * <p>A record with an unknown operation name does not prove that the operation is gone, because the application can
 * still define it with a builder after startup. So a name is reported only if it belonged to an annotated method.
 * Either it has the default form {@code Class#method}, or an earlier startup has noted in the database that a method
 * had this name.
 */
public final class UndeployedOperations {
    private static final Pattern DEFAULT_NAME = Pattern.compile(
            "((?:\\p{javaJavaIdentifierPart}+\\.)+\\p{Lu}\\p{javaJavaIdentifierPart}*)#(\\p{javaJavaIdentifierPart}+)");

    private UndeployedOperations() {}

    /**
     * Warns of each recently used operation that is gone. This runs before any builder defines an operation, and never
     * fails the startup.
     */
    public static void warn(SqlOperationNames stored, Collection<DeployedOperation> deployed, Findings findings) {
        Set<String> names = deployed.stream().map(DeployedOperation::name).collect(Collectors.toSet());
        stored.markAsMethods(names);
        stored.recentExcept(names).stream()
                .filter(UndeployedOperations::isGone)
                .forEach(recent -> findings.warn(warning(recent.name())));
    }

    private static boolean isGone(SqlOperationNames.Recent recent) {
        Matcher parts = DEFAULT_NAME.matcher(recent.name());
        if (!parts.matches()) {
            return recent.isOfMethod();
        }
        // The operation is not gone if its resource method still exists. Some servers hide resource classes from the
        // library during deployment, so the operation may only become known with its first HTTP request.
        return BeanClassCheck.idempotentMethods(parts.group(1)).stream()
                .noneMatch(
                        method -> method.method().getName().equals(parts.group(2)) && isUnnamedResourceMethod(method));
    }

    private static boolean isUnnamedResourceMethod(BeanMethod method) {
        return method.servesRequests()
                && Binding.find(method.method(), method.beanClass())
                        .filter(binding -> binding.annotation().name().isEmpty())
                        .isPresent();
    }

    private static Problem warning(String name) {
        return new Problem(
                Message.RECORDS_WITHOUT_OPERATION,
                "operation '" + name + "'",
                "recent records belong to this operation, but no deployed method has its name. If the method was renamed, moved or"
                        + " given another name, retries of those calls run again; put name = \"" + name
                        + "\" into its @Idempotent. If it belongs to another application, the two share these tables,"
                        + " and operations with equal names share their keys; give each application its own"
                        + " idempotent.sql.table-prefix, as docs/operations/runbooks.md#changing-the-prefix describes."
                        + " If it was removed or is programmatic now, or if the sharing is intended, add "
                        + name
                        + ":216 to idempotent.suppress-checks, or *:216 for all operations");
    }
}
