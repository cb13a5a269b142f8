// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.upgrade;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

/** Is an undeclared provider, behind which a node stores the response that it has sent. */
@Provider
@Audit.Audited
public class Audit implements ContainerResponseFilter {
    private final AtomicReference<String> last = new AtomicReference<>("");

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Audited {}

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        last.set(String.valueOf(response.getEntity()));
    }
}
