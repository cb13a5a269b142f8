// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package net.gateway;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import java.util.zip.GZIPOutputStream;

import jakarta.annotation.Priority;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import com.shop.Payroll;
import io.idempotent.jaxrs.RepeatableProvider;
import org.corp.Views;

/** Providers in a package that is unrelated to the resources and to the flag. */
public final class Filters {
    public static final ThreadLocal<Map<String, String>> LOG_CONTEXT = ThreadLocal.withInitial(HashMap::new);
    public static volatile Runnable beforeResponse = () -> {};

    private Filters() {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Blanked {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface MaskedByFilter {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface MaskedByInterceptor {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Audited {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Wrapped {}

    @Blanked
    public static class Blanking implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            boolean hides = Views.CURRENT.take();
            if (response.getEntity() instanceof Payroll.Employee employee) {
                if (hides) {
                    employee.salary = "";
                } else {
                    response.getHeaders().add("X-Salary", employee.salary);
                }
            } else if (hides && response.getEntity() instanceof Integer) {
                response.setEntity(0);
            }
        }
    }

    @MaskedByFilter
    public static class MaskingFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            if (Views.CURRENT.take()) {
                response.setEntityStream(new Mask(response.getEntityStream()));
            }
        }
    }

    @MaskedByInterceptor
    public static class MaskingInterceptor implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            if (Views.CURRENT.take()) {
                context.setOutputStream(new Mask(context.getOutputStream()));
            }
            context.proceed();
        }
    }

    public static class Cors implements ContainerResponseFilter {
        private static void allow(ContainerResponseContext response) {
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "*");
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            allow(response);
        }
    }

    public static class Cleanup implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            LOG_CONTEXT.remove();
        }
    }

    public static class Hook implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            beforeResponse.run();
        }
    }

    public static class BodyLog implements ContainerResponseFilter {
        private static final Logger LOG = Logger.getLogger("bodies");

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            LOG.fine(() -> request.getMethod() + " " + response.getEntity());
        }
    }

    @Wrapped
    public static class Envelope implements ContainerResponseFilter {
        private static final Set<String> METHODS = Set.of("POST");

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            if (METHODS.contains(request.getMethod()) && response.getStatus() == 200) {
                response.setEntity(Map.of("data", response.getEntity()));
            }
        }
    }

    public static class Negotiation implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            request.setProperty("gzip", request.getHeaderString("Accept-Encoding"));
        }
    }

    @Priority(Priorities.ENTITY_CODER)
    public static class Gzip implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            if (context.getProperty("gzip") != null) {
                context.getHeaders().putSingle("Content-Encoding", "gzip");
                GZIPOutputStream packed = new GZIPOutputStream(context.getOutputStream());
                context.setOutputStream(packed);
                context.proceed();
                packed.finish();
            } else {
                context.proceed();
            }
        }
    }

    @Audited
    @RepeatableProvider
    public static class Audit implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            LOG_CONTEXT.get().put("body", String.valueOf(response.getEntity()));
        }
    }

    @Audited
    public static class ListedAudit extends Audit {}

    public static class Dynamic implements DynamicFeature {
        @Override
        public void configure(ResourceInfo resource, FeatureContext context) {
            if (resource.getResourceMethod().getName().equals("dynamic")) {
                context.register(new Added());
            }
        }
    }

    public static class Added extends Blanking {}

    /** Replaces the letters of the word SECRET. */
    private static final class Mask extends FilterOutputStream {
        Mask(OutputStream client) {
            super(client);
        }

        @Override
        public void write(int octet) throws IOException {
            out.write("SECRT".indexOf(octet) < 0 ? octet : '*');
        }
    }
}
