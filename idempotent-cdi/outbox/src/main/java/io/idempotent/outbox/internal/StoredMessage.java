// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

import io.idempotent.spi.Bytes;

/**
 * The data of one row. Its first byte is 1 without a tenant. With a tenant it is 2, and the tenant follows as
 * {@link DataOutputStream#writeUTF} writes it. The rest is the content, as the application's codec has written it.
 */
record StoredMessage(Optional<String> tenant, Bytes content) {
    private static final int WITHOUT_TENANT = 1;
    private static final int WITH_TENANT = 2;

    static StoredMessage parse(byte[] data) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(data));
        Optional<String> tenant = switch (in.readByte()) {
            case WITHOUT_TENANT -> Optional.empty();
            case WITH_TENANT -> Optional.of(in.readUTF());
            default -> throw new IOException("The format is unknown");
        };
        return new StoredMessage(tenant, Bytes.of(in.readAllBytes()));
    }

    byte[] toData() {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(data)) {
            out.writeByte(tenant.isPresent() ? WITH_TENANT : WITHOUT_TENANT);
            if (tenant.isPresent()) {
                out.writeUTF(tenant.get());
            }
            out.write(content.toArray());
        } catch (IOException tenantTooLong) {
            throw new UncheckedIOException(tenantTooLong);
        }
        return data.toByteArray();
    }
}
