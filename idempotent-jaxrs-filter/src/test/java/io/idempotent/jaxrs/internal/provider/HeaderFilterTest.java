// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.it.hidden.Hiders;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class HeaderFilterTest {
    @ParameterizedTest
    @ValueSource(classes = {Fixed.class, ByOrigin.class, Configured.class, WithPreflight.class})
    void filterThatOnlySetsHeaders_isProved(Class<?> filter) {
        assertThat(HeaderFilter.isProved(filter)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                ReadsEntity.class,
                SetsStatus.class,
                RemovesHeader.class,
                ReadsProperty.class,
                ReadsFlag.class,
                ReadsFlagOfAnother.class,
                ReadsMutableSet.class,
                ReadsArray.class,
                PrintsBean.class,
                SetsFlag.class,
                HidesInHelper.class,
                HidesInLambda.class,
                Throws.class,
                Intercepted.class,
                InterceptsItself.class,
                Subclass.class,
                AlsoWriterInterceptor.class
            })
    void filterThatDoesAnythingElse_isNotProved(Class<?> filter) {
        assertThat(HeaderFilter.isProved(filter)).isFalse();
    }

    @Test
    void noHider_isProved() {
        assertThat(Hiders.class.getDeclaredClasses())
                .contains(Hiders.HidingFilter.class)
                .noneMatch(HeaderFilter::isProved);
    }

    @Test
    void lambda_isNotProved() {
        ContainerResponseFilter lambda = (_, _) -> {};

        assertThat(HeaderFilter.isProved(lambda.getClass())).isFalse();
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Bound {}

    @Provider
    @Priority(1)
    @Bound
    @ApplicationScoped
    static class Fixed implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Access-Control-Allow-Origin", "*");
        }
    }

    static class ByOrigin implements ContainerResponseFilter {
        private static final Set<String> ORIGINS = Set.of("https://shop.example");

        private static void allow(MultivaluedMap<String, Object> headers, String origin) {
            headers.putSingle("Access-Control-Allow-Origin", origin);
            headers.putSingle("Access-Control-Max-Age", 600);
            headers.addAll("Vary", "Origin", "Accept");
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            String origin = request.getHeaders().getFirst("Origin");
            if (origin != null
                    && ORIGINS.contains(origin)
                    && !request.getUriInfo().getPath().startsWith("admin")) {
                allow(response.getHeaders(), origin);
            }
        }
    }

    static class Configured implements ContainerResponseFilter {
        @Inject
        @ConfigProperty(name = "host")
        String host;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "https://" + host);
        }
    }

    static class WithPreflight implements ContainerRequestFilter, ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.abortWith(Response.ok().build());
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Cost", "*");
        }
    }

    static class ReadsEntity implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("X-Entity", response.getEntity());
        }
    }

    static class SetsStatus implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.setStatus(204);
        }
    }

    static class RemovesHeader implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().remove("X-Cost");
        }
    }

    static class ReadsProperty implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getProperty("hides") != null) {
                response.getHeaders().putSingle("X-Cost", "*");
            }
        }
    }

    static class ReadsFlag implements ContainerResponseFilter {
        static volatile boolean hides;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (hides) {
                response.getHeaders().putSingle("X-Cost", "*");
            }
        }
    }

    static class ReadsFlagOfAnother implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (ReadsFlag.hides) {
                response.getHeaders().putSingle("X-Cost", "*");
            }
        }
    }

    static class ReadsMutableSet implements ContainerResponseFilter {
        static final Set<String> HIDDEN = ConcurrentHashMap.newKeySet();

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (HIDDEN.contains(request.getMethod())) {
                response.getHeaders().putSingle("X-Cost", "*");
            }
        }
    }

    static class ReadsArray implements ContainerResponseFilter {
        static final boolean[] HIDES = new boolean[1];

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (HIDES[0]) {
                response.getHeaders().putSingle("X-Cost", "*");
            }
        }
    }

    static class PrintsBean implements ContainerResponseFilter {
        @Inject
        Object view;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("X-View", "" + view);
        }
    }

    static class SetsFlag implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            ReadsFlag.hides = true;
        }
    }

    static class HidesInHelper implements ContainerResponseFilter {
        private void hide(ContainerResponseContext response) {
            response.setEntity(null);
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            hide(response);
        }
    }

    static class HidesInLambda implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("X-Entity", "".transform(_ -> response.getEntity()));
        }
    }

    static class Throws implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            throw new ForbiddenException();
        }
    }

    @Transactional
    static class Intercepted implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Cost", "*");
        }
    }

    static class InterceptsItself implements ContainerResponseFilter {
        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            return call.proceed();
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Cost", "*");
        }
    }

    static class Subclass extends Fixed {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Cost", "*");
        }
    }

    static class AlsoWriterInterceptor implements ContainerResponseFilter, WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) {
            context.setEntity("");
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Cost", "*");
        }
    }
}
