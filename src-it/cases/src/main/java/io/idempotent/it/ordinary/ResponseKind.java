// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ordinary;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import javax.xml.namespace.QName;

import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.xml.bind.JAXBElement;
import jakarta.xml.bind.annotation.XmlElement;
import jakarta.xml.bind.annotation.XmlRootElement;

/** Lists the kinds of response that applications commonly return. Many of their classes cannot be deserialized. */
public enum ResponseKind {
    NO_CONTENT,
    REDIRECT,
    TEXT,
    BYTES,
    STREAM,
    NUMBER,
    RECORD,
    BEAN,
    VIEW,
    PRIVATE_CONSTRUCTOR,
    GENERATED_ID,
    COMPUTED_PROPERTY,
    TIME_AND_MONEY,
    INTERFACE_FIELD,
    GENERIC_WRAPPER,
    GENERIC_ENTITY,
    LIST,
    ORDERED_SET,
    ARRAY,
    MAP_OF_STRINGS,
    MAP_OF_OBJECTS,
    CLIENT_ERROR,
    XML_BEAN,
    XML_GENERATED_ID,
    XML_LIST,
    XML_EMPTY_LIST,
    XML_ARRAY,
    XML_ELEMENT;

    /** Returns whether the response needs a runtime with JAXB. */
    public boolean isXml() {
        return name().startsWith("XML_");
    }

    /** Returns a response with a new id, so that a second run of the method would show. */
    public Response create() {
        Order order = Order.next();
        String id = order.id();
        Response.ResponseBuilder response = switch (this) {
            case NO_CONTENT -> Response.noContent();
            case REDIRECT -> Response.seeOther(URI.create("https://shop.example/" + id));
            case TEXT -> Response.ok("thé " + id, "text/plain;charset=UTF-8");
            case BYTES -> Response.ok(id.getBytes(StandardCharsets.UTF_8), "application/pdf");
            case STREAM ->
                Response.ok((StreamingOutput) out -> out.write(id.getBytes(StandardCharsets.UTF_8)), "text/csv");
            case NUMBER -> Response.ok(id.hashCode());
            case RECORD ->
                Response.created(URI.create("https://shop.example/" + id)).entity(order);
            case BEAN -> Response.ok(new Bean());
            case VIEW -> Response.ok(new View(order));
            case PRIVATE_CONSTRUCTOR -> Response.accepted(new Acknowledgement(id));
            case GENERATED_ID -> Response.ok(new Ticket());
            case COMPUTED_PROPERTY -> Response.ok(new Stamped());
            case TIME_AND_MONEY ->
                Response.ok(
                        new Payment(id, OffsetDateTime.parse("2026-03-01T10:15:30+08:00"), new BigDecimal("19.90")));
            case INTERFACE_FIELD -> Response.ok(new Basket(order));
            case GENERIC_WRAPPER -> Response.ok(new Api<>(0, order));
            case GENERIC_ENTITY -> Response.ok(new GenericEntity<Api<Order>>(new Api<>(0, order)) {});
            case LIST -> Response.ok(List.of(order, Order.next()));
            case ORDERED_SET -> Response.ok(new Tagged(new LinkedHashSet<>(List.of("z", id, "a"))));
            case ARRAY -> Response.ok(new Order[] {order});
            case MAP_OF_STRINGS -> Response.ok(Map.of("id", id, "state", "paid"));
            case MAP_OF_OBJECTS -> Response.ok(new HashMap<>(Map.of("order", order, "count", 1)));
            case CLIENT_ERROR -> Response.status(422).entity(new Api<>(7, new View(order)));
            case XML_BEAN -> Response.ok(new XmlBean());
            case XML_GENERATED_ID -> Response.ok(new XmlTicket());
            case XML_LIST -> Response.ok(new GenericEntity<List<XmlBean>>(List.of(new XmlBean(), new XmlBean())) {});
            case XML_EMPTY_LIST ->
                Response.created(URI.create("https://shop.example/" + id))
                        .entity(new GenericEntity<List<XmlBean>>(List.of()) {});
            case XML_ARRAY -> Response.ok(new XmlBean[] {new XmlBean()});
            case XML_ELEMENT ->
                Response.ok(
                        new GenericEntity<JAXBElement<Bean>>(
                                new JAXBElement<>(new QName("urn:shop", "order"), Bean.class, new Bean())) {});
        };
        return (isXml() ? response.type("application/xml") : response).build();
    }

    public interface Item {}

    public record Order(String id) implements Item {
        static Order next() {
            return new Order(UUID.randomUUID().toString());
        }
    }

    public record Api<T>(int code, T data) {}

    public record Basket(Item item) {}

    public record Tagged(Set<String> tags) {}

    public record Payment(String id, OffsetDateTime paidAt, BigDecimal amount) {}

    public static class Bean {
        private String id = Order.next().id();

        public String getId() {
            return id;
        }

        public void setId(String id) {
            this.id = id;
        }
    }

    @XmlRootElement
    public static class XmlBean extends Bean {
        public String article = "thé";
    }

    /** JAXB cannot set the property, so a deserialized ticket has a new id. */
    @XmlRootElement
    public static class XmlTicket {
        private final String id = Order.next().id();

        @XmlElement
        public String getId() {
            return id;
        }
    }

    public static class Stamped extends Bean {
        public long getWrittenAt() {
            return System.nanoTime();
        }
    }

    public static class View {
        private final String id;

        public View(Order order) {
            id = order.id();
        }

        public String getId() {
            return id;
        }
    }

    public static final class Acknowledgement {
        private final String code = "SUCCESS";
        private final String id;

        private Acknowledgement(String id) {
            this.id = id;
        }

        public String getCode() {
            return code;
        }

        public String getId() {
            return id;
        }
    }

    /** JSON-B does not set the final field, so a deserialized ticket has a new id. */
    public static class Ticket {
        private final String id = Order.next().id();

        public String getId() {
            return id;
        }
    }
}
