// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;

import io.idempotent.jaxrs.internal.problem.ProblemDocument;
import org.jspecify.annotations.Nullable;

/** Reads the body of an operator's request. */
public final class RequestJson {
    private static final int LARGEST_BODY = 1_048_576;
    private static final int MAX_DEPTH = 200;

    /** Converting a number like 1e99999999 to an integer would take minutes. */
    private static final int MAX_EXPONENT = 1000;

    private RequestJson() {}

    /**
     * Reads a JSON object.
     *
     * @throws IllegalArgumentException if the body is anything else, or exceeds a limit
     */
    public static JsonObject read(@Nullable InputStream body) {
        JsonObject request = parse(readBytes(body));
        requireWithinLimits(request, 0);
        return request;
    }

    private static byte[] readBytes(@Nullable InputStream body) {
        try {
            byte[] all = body == null ? new byte[0] : body.readNBytes(LARGEST_BODY + 1);
            if (all.length > LARGEST_BODY) {
                throw new IllegalArgumentException("The request is too large.");
            }
            return all;
        } catch (IOException interrupted) {
            throw new IllegalArgumentException("The request has not arrived completely.", interrupted);
        }
    }

    /** Parsers report their own limits with various exceptions, and some have no limit on nesting. */
    private static JsonObject parse(byte[] body) {
        try (JsonReader reader = ProblemDocument.JSON.createReader(new ByteArrayInputStream(body))) {
            return reader.readObject();
        } catch (RuntimeException | StackOverflowError unreadable) {
            throw new IllegalArgumentException(
                    "The request is not a JSON object, is nested too deeply, or has too long a number.", unreadable);
        }
    }

    private static void requireWithinLimits(JsonValue value, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("The request is nested more than " + MAX_DEPTH + " levels deep.");
        }
        if (value instanceof JsonObject object) {
            object.values().forEach(member -> requireWithinLimits(member, depth + 1));
        } else if (value instanceof JsonArray array) {
            array.forEach(element -> requireWithinLimits(element, depth + 1));
        } else if (value instanceof JsonNumber number
                && Math.abs((long) number.bigDecimalValue().scale()) > MAX_EXPONENT) {
            throw new IllegalArgumentException("A number has an exponent above " + MAX_EXPONENT + ".");
        }
    }
}
