// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.keys;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import io.idempotent.it.ordinary.OrdinaryFilters;
import io.idempotent.it.ordinary.ResponseKind.Order;
import io.idempotent.it.ordinary.ResponseKind.View;
import io.idempotent.jaxrs.RepeatableProvider;

/** Receives events under a key expression, for {@link GuessedKeysTest}. */
@Path("notices")
@Produces("application/json")
@ApplicationScoped
@Transactional
@Idempotent(
        key = "#{id}",
        whenInProgress = WhenInProgress.WAIT,
        waitLimit = "20s",
        shared = true,
        payload = {})
public class Notices {
    private static final String DESCRIBED = "application/described+json";
    private static final ThreadLocal<String> LANGUAGE = ThreadLocal.withInitial(() -> "en");

    private static final Archive ARCHIVE =
            () -> List.of(new Entry(UUID.randomUUID().toString()));

    private static Order order() {
        return new Order(UUID.randomUUID().toString());
    }

    @POST
    @Path("headers")
    @WithOfficeHeaders
    public Response headers(@HeaderParam("Event") String id) {
        return Response.ok(new View(order()))
                .header("Link", "<a>")
                .header("X-Margin", "SECRET")
                .header("X-Cost", "SECRET")
                .header("X-Via", "method")
                .build();
    }

    @POST
    @Path("view")
    @OrdinaryFilters.WithDeclaredCors
    public Response view(@HeaderParam("Event") String id) {
        return Response.ok(new View(order())).build();
    }

    @POST
    @Path("plainRecord")
    @OrdinaryFilters.WithDeclaredCors
    public Order plainRecord(@HeaderParam("Event") String id) {
        return order();
    }

    @POST
    @Path("ofService")
    public Response ofService(@HeaderParam("Event") String id) {
        return Response.ok(ARCHIVE.list()).build();
    }

    @POST
    @Path("generic")
    public Response generic(@HeaderParam("Event") String id) {
        return Response.ok(new GenericEntity<Collection<Entry>>(ARCHIVE.list()) {})
                .build();
    }

    /** Only its signature shows the class of the entries. */
    public interface Archive {
        List<Entry> list();
    }

    public record Entry(String id) {}

    @POST
    @Path("undeclared")
    @OrdinaryFilters.WithCors
    public Order undeclared(@HeaderParam("Event") String id) {
        return order();
    }

    @POST
    @Path("stream")
    @OrdinaryFilters.WithDeclaredCors
    public Response stream(@HeaderParam("Event") String id) {
        return Response.ok((StreamingOutput) out -> out.write(1), "text/csv").build();
    }

    @POST
    @Path("map")
    @OrdinaryFilters.WithDeclaredCors
    public Map<String, Object> map(@HeaderParam("Event") String id) {
        return Map.of("order", order());
    }

    @POST
    @Path("inspectedView")
    @WithInspector
    public Response inspectedView(@HeaderParam("Event") String id) {
        return Response.ok(new View(order())).build();
    }

    @POST
    @Path("inspectedRecord")
    @WithInspector
    public Order inspectedRecord(@HeaderParam("Event") String id) {
        return order();
    }

    @POST
    @Path("declined")
    @Produces(DESCRIBED)
    public Response declined(@HeaderParam("Event") String id) {
        return Response.ok(order()).build();
    }

    @POST
    @Path("written")
    @Produces(DESCRIBED)
    public Response written(@HeaderParam("Event") String id) {
        return Response.ok(new Description()).build();
    }

    public record Description() {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithOfficeHeaders {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithInspector {}

    /** Appends to a header for all callers, and removes or masks the others for callers outside the office. */
    @Provider
    @WithOfficeHeaders
    public static class OfficeHeaders implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("X-Via", "filter");
            if (request.getHeaderString("Outside") != null) {
                response.getHeaders().remove("Link");
                response.getHeaders().remove("X-Margin");
                response.getHeaders().putSingle("X-Cost", "*");
            }
        }
    }

    /** Needs the entity's class. */
    @Provider
    @WithInspector
    @RepeatableProvider
    public static class Inspector implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Is-Order", response.getEntity() instanceof Order);
        }
    }

    /** Is an undeclared writer for one class, which its signature does not show. */
    @Provider
    @Produces(DESCRIBED)
    public static class DescriptionWriter implements MessageBodyWriter<Object> {
        @Override
        public boolean isWriteable(Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType) {
            return type == Description.class;
        }

        @Override
        public void writeTo(
                Object entity,
                Class<?> type,
                Type generic,
                Annotation[] annotations,
                MediaType mediaType,
                MultivaluedMap<String, Object> headers,
                OutputStream body)
                throws IOException {
            body.write(LANGUAGE.get().getBytes(StandardCharsets.UTF_8));
        }
    }
}
