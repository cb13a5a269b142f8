// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jackson;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import javax.xml.namespace.QName;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import jakarta.xml.bind.JAXBElement;
import jakarta.xml.bind.Marshaller;
import jakarta.xml.bind.annotation.XmlRootElement;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Returns XML in each form that Quarkus writes. There is a subclass without the annotation, and one for each key. */
@Produces("application/xml")
public abstract class XmlShapes {
    private static final String KEY = "Idempotency-Key";

    @XmlRootElement
    public static class Receipt {
        public String name = "Ann";
    }

    /** Only Quarkus writes a class without JAXB's annotations. */
    public static class Unannotated {
        public String name = "Ann";
    }

    /** Shows in its XML how often it has been written. */
    @XmlRootElement
    public static class Counted extends Receipt {
        public int writes;

        void beforeMarshal(Marshaller marshaller) {
            writes++;
        }
    }

    @XmlRootElement
    public static class WithCursor {
        public Collection<String> name = new Cursor();
    }

    /** Has its rows only for the first reader. */
    static final class Cursor extends AbstractCollection<String> {
        private final Iterator<String> rows = List.of("Ann").iterator();

        @Override
        public Iterator<String> iterator() {
            return rows;
        }

        @Override
        public int size() {
            return 1;
        }
    }

    @POST
    @Path("entity")
    public Receipt asEntity(@HeaderParam(KEY) String id) {
        return new Receipt();
    }

    @POST
    @Path("response")
    public Response inResponse(@HeaderParam(KEY) String id) {
        return Response.status(201).entity(new Receipt()).build();
    }

    @POST
    @Path("element")
    public Response inElement(@HeaderParam(KEY) String id) {
        return Response.ok(new JAXBElement<>(new QName("paid"), Receipt.class, new Receipt()))
                .build();
    }

    @POST
    @Path("unannotated")
    public Unannotated withoutAnnotations(@HeaderParam(KEY) String id) {
        return new Unannotated();
    }

    @POST
    @Path("callback")
    public Response withCallback(@HeaderParam(KEY) String id) {
        return Response.ok(new Counted()).build();
    }

    @POST
    @Path("cursor")
    public Response withCursor(@HeaderParam(KEY) String id) {
        return Response.ok(new WithCursor()).build();
    }

    @Path("xml/plain")
    @ApplicationScoped
    @Transactional
    public static class PlainXml extends XmlShapes {}

    @Path("xml/optional")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public static class XmlByHeader extends XmlShapes {}

    @Path("xml/argument")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            payload = {})
    public static class XmlByExpression extends XmlShapes {}
}
