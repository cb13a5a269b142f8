// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import jakarta.enterprise.inject.spi.BeanContainer;

/**
 * Finds out whether the calling thread serves a servlet request, as for a Faces page or a SOAP endpoint. CDI's bean for
 * the request can be used only during one. The servlet API is optional, so it is loaded by its name.
 *
 * <p>Products: Servlet 6.0. Test: {@code LoginsIT}.
 */
public final class ServletRequests {
    private static final String REQUEST = "jakarta.servlet.http.HttpServletRequest";

    private ServletRequests() {}

    public static boolean isServing(BeanContainer container) {
        try {
            Class<?> type = Class.forName(REQUEST, false, ServletRequests.class.getClassLoader());
            Object request = container.createInstance().select(type).get();
            return type.getMethod("getMethod").invoke(request) != null;
        } catch (ReflectiveOperationException | RuntimeException noRequest) {
            return false;
        }
    }
}
