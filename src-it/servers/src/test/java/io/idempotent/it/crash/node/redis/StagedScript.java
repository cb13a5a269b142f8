// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.redis;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.idempotent.it.crash.node.Gate;
import io.idempotent.it.crash.node.Passing;
import io.idempotent.it.crash.node.Point;
import org.redisson.api.RFuture;
import org.redisson.api.RScriptAsync;
import org.redisson.misc.CompletableFutureWrapper;

/** Scripts whose reply arrives when the test lets it. */
final class StagedScript<S extends RScriptAsync> extends Passing<S> {
    StagedScript(Class<S> type, S script) {
        super(type, script);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Object result = pass(method, arguments);
        Optional<Point> point = method.getName().equals("evalAsync") ? point(arguments) : Optional.empty();
        return point.isPresent() && result instanceof RFuture<?> reply ? staged(reply, point.get(), arguments) : result;
    }

    private RFuture<Object> staged(RFuture<?> reply, Point point, Object[] arguments) {
        CompletableFuture<Object> received = reply.toCompletableFuture().thenApply(content -> (Object) content);
        CompletableFuture<Object> later =
                received.thenCompose(content -> isYes(content, point, arguments) ? later(content, point) : received);
        return new CompletableFutureWrapper<>(later);
    }

    private static CompletableFuture<Object> later(Object content, Point point) {
        return Gate.passLater(point).thenApply(passed -> content);
    }

    /** Acquired, which returns the record that was to be written, or completed, which returns its owner. */
    private static boolean isYes(Object content, Point point, Object[] arguments) {
        return content instanceof List<?> parts
                && parts.get(0) instanceof byte[] first
                && (point != Point.AFTER_REDIS_ACQUIRE || Arrays.equals(first, record(arguments)));
    }

    private static byte[] record(Object[] arguments) {
        return (byte[]) ((Object[]) arguments[arguments.length - 1])[0];
    }

    /** By the first words of the script. */
    private static Optional<Point> point(Object[] arguments) {
        return Arrays.stream(arguments)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst()
                .flatMap(StagedScript::point);
    }

    private static Optional<Point> point(String script) {
        if (script.startsWith("-- Reserves a record")) {
            return Optional.of(Point.AFTER_REDIS_ACQUIRE);
        }
        return script.startsWith("-- Records success") ? Optional.of(Point.BEFORE_RESPONSE) : Optional.empty();
    }
}
