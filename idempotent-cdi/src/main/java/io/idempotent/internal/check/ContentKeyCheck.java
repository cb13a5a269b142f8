// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.List;
import java.util.function.BiConsumer;

import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.MethodParameters;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Durations;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.key.ContentParts;
import io.idempotent.internal.value.key.KeyTemplate;

/** Finds the declarations under which a content key loses a submission, or runs one twice. */
public final class ContentKeyCheck {
    private ContentKeyCheck() {}

    static void check(
            BeanMethod method, Definition definition, KeyTemplate keys, BiConsumer<Message, String> findings) {
        ContentParts contents = new ContentParts(keys);
        if (contents.isEmpty()) {
            return;
        }
        contents.checkTypes(findings);
        checkRetention(definition, findings);
        List<Integer> outside = MethodParameters.withData(method).stream()
                .filter(index -> !keys.reads(index))
                .toList();
        if (!outside.isEmpty() && definition.whenSucceeded() != WhenSucceeded.RUN_AGAIN) {
            findings.accept(
                    Message.PARAMETER_OUTSIDE_CONTENT_KEY,
                    "calls that differ only in " + MethodParameters.describe(method, outside)
                            + " have one content key, so the second is lost; add a part #{content(...)} for each to 'key',"
                            + " with an upload as a byte[]. That changes the key, so deploy it when no retry is"
                            + " pending. Suppress this check only for a value that differs between two equal"
                            + " submissions, such as the time, and not for the customer's id");
        }
    }

    /** The default retention suits ids, and so does one that the settings have for all operations. */
    public static void checkRetention(Definition definition, BiConsumer<Message, String> findings) {
        if (!definition.isRetentionDeclared() && definition.whenSucceeded() != WhenSucceeded.RUN_AGAIN) {

            findings.accept(
                    Message.CONTENT_KEY_WITHOUT_RETENTION,
                    "calls with equal content count as one for the default retention of "
                            + Durations.format(definition.retention())
                            + "; set 'retention', such as 5s against a double click, and includePrincipal if several"
                            + " users call it. A retry after that time runs again, so use a token for an order or a"
                            + " payment");
        }
    }
}
