// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists the orders in which a client may have sent the fields of a form. A servlet container loses the order when it
 * parses the form, but the oldest fingerprint format depends on the exact bytes of the body.
 */
final class FormOrders {
    /**
     * The maximum number of fields for which every order of a form is tried. The number of orders grows very fast, so
     * this limit and {@link #MOST_BYTES} bound the work: one request hashes at most 720 orders, or 3 MB.
     */
    private static final int MOST_FIELDS = 6;

    private static final int MOST_BYTES = 4096;

    private FormOrders() {}

    /**
     * Returns the form's bytes for each order of its fields, or nothing if the form is too large. The values of one
     * field name stay in their order, because that order is significant.
     */
    static Stream<byte[]> of(SpooledBody form) throws IOException {
        if (!form.hasAtMost(MOST_BYTES)) {
            return Stream.empty();
        }
        List<String> fields =
                List.of(new String(form.content().readAllBytes(), StandardCharsets.ISO_8859_1).split("&", -1));
        return fields.size() > MOST_FIELDS
                ? Stream.empty()
                : orders(fields).map(order -> order.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static Stream<String> orders(List<String> fields) {
        if (fields.size() == 1) {
            return fields.stream();
        }
        List<String> names =
                fields.stream().map(field -> field.split("=", 2)[0]).toList();
        return IntStream.range(0, fields.size())
                .filter(first -> names.indexOf(names.get(first)) == first)
                .boxed()
                .flatMap(first -> {
                    List<String> rest = new ArrayList<>(fields);
                    String field = rest.remove(first.intValue());
                    return orders(rest).map(others -> field + "&" + others);
                });
    }
}
