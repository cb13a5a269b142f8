// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/** Records how each attempt of a channel ends. The channel's caller sees only the last one. */
final class Attempts extends ClientStreamTracer.Factory implements ClientInterceptor {
    private final List<Status> statuses = new CopyOnWriteArrayList<>();

    /** Returns the descriptions of the attempts that have ended with {@code UNAVAILABLE}. */
    List<String> unavailable() {
        return statuses.stream()
                .filter(status -> status.getCode() == Status.Code.UNAVAILABLE)
                .map(status -> String.valueOf(status.getDescription()))
                .toList();
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withStreamTracerFactory(this));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void streamClosed(Status status) {
                statuses.add(status);
            }
        };
    }
}
