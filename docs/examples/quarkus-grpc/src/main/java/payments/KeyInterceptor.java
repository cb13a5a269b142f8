// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.enterprise.context.ApplicationScoped;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.quarkus.grpc.GlobalInterceptor;

/** Copies the idempotency key into the call's context, because a service method cannot read the metadata. */
@GlobalInterceptor
@ApplicationScoped
public class KeyInterceptor implements ServerInterceptor {
    /** The key of the current call. Its value is null if the client has sent none. */
    static final Context.Key<String> KEY = Context.key("idempotency-key");

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String key = headers.get(Metadata.Key.of("idempotency-key", Metadata.ASCII_STRING_MARSHALLER));
        return Contexts.interceptCall(Context.current().withValue(KEY, key), call, headers, next);
    }
}
