// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.cert.X509Certificate;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

/**
 * Reports a user or a client certificate, as a container does after a TLS handshake. A test names the caller in a header
 * that the library ignores when it compares credentials.
 */
@Provider
@PreMatching
public class TlsLogin implements ContainerRequestFilter {
    static final String USER = "Trace-User";
    static final String CERTIFICATE = "Trace-Certificate";

    /** Has the user of the thread's request, for a resolver to read. */
    static final ThreadLocal<String> CURRENT_USER = new ThreadLocal<>();

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        String user = request.getHeaderString(USER);
        CURRENT_USER.set(user);
        if (user != null) {
            request.setSecurityContext(new Login(user));
        }
        String owner = request.getHeaderString(CERTIFICATE);
        if (owner != null) {
            X509Certificate[] chain = {loadTrustedCertificates()[owner.equals("ann") ? 0 : 1]};
            request.setProperty("jakarta.servlet.request.X509Certificate", chain);
        }
    }

    /** Any two certificates will do, and the JDK has no API that makes one. */
    private static X509Certificate[] loadTrustedCertificates() throws IOException {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            return ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers();
        } catch (GeneralSecurityException unreadable) {
            throw new IOException(unreadable);
        }
    }

    private record Login(String name) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return () -> name;
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
        }

        @Override
        public boolean isSecure() {
            return true;
        }

        @Override
        public String getAuthenticationScheme() {
            return CLIENT_CERT_AUTH;
        }
    }
}
