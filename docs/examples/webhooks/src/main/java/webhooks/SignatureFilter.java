// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;

import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Verifies the raw body before the library reads the key, and hands it on to the method.
 *
 * <p>A subclass checks one sender's signature over those raw bytes, and a {@code @NameBinding} ties the subclass to
 * that sender's method. A forged request gets 403. A body above 1 MiB gets 413, unless the subclass allows more.
 *
 * <p>Do not verify inside the idempotent method instead. An exception there does release the key, but duplicates skip
 * the check.
 */
public abstract class SignatureFilter implements ContainerRequestFilter {
    protected static final int MEBIBYTE = 1024 * 1024;

    protected abstract boolean isSigned(byte[] body, ContainerRequestContext request) throws GeneralSecurityException;

    /** Returns the size of the largest body that the sender delivers, in bytes. */
    protected int maxBody() {
        return MEBIBYTE;
    }

    protected static String setting(String name) {
        return ConfigProvider.getConfig().getValue(name, String.class);
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        byte[] body = request.getEntityStream().readNBytes(maxBody() + 1);
        request.setEntityStream(new ByteArrayInputStream(body));
        try {
            if (body.length > maxBody()) {
                request.abortWith(Response.status(413).build());
            } else if (!isSigned(body, request)) {
                request.abortWith(Response.status(403).build());
            }
        } catch (GeneralSecurityException misconfigured) {
            throw new IllegalStateException(misconfigured);
        }
    }
}
