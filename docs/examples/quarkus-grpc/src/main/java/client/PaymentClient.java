// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import payments.api.Payment;
import payments.api.PaymentsGrpc;
import payments.api.Receipt;

/**
 * A plain grpc-java client. Its channel repeats a call by itself, and sends the same metadata in each attempt.
 *
 * <p>A hedge is no faster than the first call, because it waits for that call's result.
 */
public final class PaymentClient implements AutoCloseable {
    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("idempotency-key", Metadata.ASCII_STRING_MARSHALLER);

    /** Describes when the channel sends another attempt. A gRPC method can have only one of these policies. */
    public enum Policy {
        /** Another attempt follows one that has failed. */
        RETRY("/retry.json"),
        /** Another attempt also starts beside one that is slow, and the first response wins. */
        HEDGING("/hedging.json");

        private final String resource;

        Policy(String resource) {
            this.resource = resource;
        }

        private Map<String, ?> serviceConfig() throws IOException {
            try (InputStream file = Policy.class.getResourceAsStream(resource)) {
                String json = new String(file.readAllBytes(), StandardCharsets.UTF_8);
                return new Gson().fromJson(json, new TypeToken<Map<String, Object>>() {});
            }
        }
    }

    private final ManagedChannel channel;

    public PaymentClient(ManagedChannelBuilder<?> target, Policy policy) throws IOException {
        channel = target.defaultServiceConfig(policy.serviceConfig())
                .enableRetry()
                .build();
    }

    /**
     * Books a payment. Create its key once, and store the key with the payment: after {@code UNAVAILABLE} or
     * {@code DEADLINE_EXCEEDED} the payment may be booked, and only another call with that key finds out.
     */
    public Receipt pay(String key, Payment payment) {
        Metadata headers = new Metadata();
        headers.put(KEY, key);
        return PaymentsGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .pay(payment);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
