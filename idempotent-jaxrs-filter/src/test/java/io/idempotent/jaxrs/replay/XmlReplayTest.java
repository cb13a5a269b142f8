// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.io.Writer;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.AbstractCollection;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.xml.namespace.QName;
import javax.xml.transform.Source;
import javax.xml.transform.stream.StreamSource;

import jakarta.activation.DataHandler;
import jakarta.activation.DataSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import jakarta.xml.bind.JAXB;
import jakarta.xml.bind.JAXBElement;
import jakarta.xml.bind.Marshaller;
import jakarta.xml.bind.annotation.XmlElement;
import jakarta.xml.bind.annotation.XmlMimeType;
import jakarta.xml.bind.annotation.XmlRootElement;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.hidden.Disturbances;
import io.idempotent.it.hidden.HiddenFieldCases;
import io.idempotent.it.hidden.Hiders;
import io.idempotent.it.hidden.Hirings;
import io.idempotent.it.hidden.Wire;
import io.idempotent.it.ordinary.OrdinaryCases;
import io.idempotent.it.ordinary.OrdinaryCases.Sent;
import io.idempotent.it.ordinary.OrdinaryFilters;
import io.idempotent.it.ordinary.Purchases;
import io.idempotent.it.ordinary.ResponseKind;
import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.fixtures.RetryNode;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A response that the runtime's JAXB writes is replayed as one in JSON is, also after a crash. */
@Tag("slow")
public class XmlReplayTest {
    private static final String KEY = "Idempotency-Key";

    /** A crashed node's duplicates wait for one lease, and only the database has what the commit has stored. */
    private static final Map<String, String> FOR_CRASHES =
            Map.of("idempotent.lease", "5s", "idempotent.redis.address", "");

    /** Shows in its XML how often it has been written. */
    @XmlRootElement
    public static class Counted {
        public int writes;

        void beforeMarshal(Marshaller marshaller) {
            writes++;
        }
    }

    @XmlRootElement
    public static class WithSource {
        @XmlMimeType("application/xml")
        public Source scan = new StreamSource(new StringReader("<scan/>"));
    }

    @XmlRootElement
    public static class WithAttachment {
        public DataHandler scan = new DataHandler(new Download());
    }

    @XmlRootElement
    public static class WithCursor {
        public Collection<String> row = new Cursor();
    }

    /** Has its rows only for the first reader. */
    static final class Cursor extends AbstractCollection<String> {
        private final Iterator<String> rows = List.of("first").iterator();

        @Override
        public Iterator<String> iterator() {
            return rows;
        }

        @Override
        public int size() {
            return 1;
        }
    }

    /** Has a getter that reads shared state, and that no JSON serializer calls. */
    @XmlRootElement
    public static class Owned {
        private static final ThreadLocal<String> USER = new ThreadLocal<>();

        public String id = UUID.randomUUID().toString();

        @JsonbTransient
        public boolean isOfUser() {
            return id.equals(USER.get());
        }
    }

    /** Has a getter that may depend on the caller, and that only JAXB calls. */
    @XmlRootElement
    @RepeatableProvider
    public static class Personal {
        private static final ThreadLocal<String> USER = new ThreadLocal<>();

        @JsonbTransient
        @XmlElement
        public String getGreeting() {
            return "Hello " + USER.get();
        }
    }

    /** Binds {@link Greeting}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Greeted {}

    /** Gives {@link Personal} the current caller. */
    @Provider
    @Greeted
    public static class Greeting implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            Personal.USER.set(request.getSecurityContext().getUserPrincipal().getName());
        }
    }

    /** Binds {@link Locating}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Located {}

    /** Needs the entity's class. */
    @Provider
    @Located
    @RepeatableProvider
    public static class Locating implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getEntity() instanceof Receipt receipt) {
                response.getHeaders().putSingle("Location", "urn:uuid:" + receipt.id);
            }
        }
    }

    @XmlRootElement
    public static class Receipt {
        public String id = UUID.randomUUID().toString();
    }

    @Path("xml-greetings")
    @Produces("application/xml")
    @ApplicationScoped
    @Transactional
    public static class Greetings {
        @POST
        @Greeted
        @Idempotent(key = "#{id}", shared = true)
        public Response greet(@HeaderParam(KEY) String id) {
            return Response.ok(new Personal()).build();
        }
    }

    /** Binds {@link Tracing}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Traced {}

    /** Reads state, and never touches the body. */
    @Provider
    @Traced
    public static class Tracing implements ContainerResponseFilter {
        private static final ThreadLocal<String> TRACE = new ThreadLocal<>();

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Trace", String.valueOf(TRACE.get()));
        }
    }

    /** Has a getter that reads state. A deserialized ticket has another id. */
    @RepeatableProvider
    public static class LocalizedTicket extends ResponseKind.Ticket {
        private static final ThreadLocal<String> LANGUAGE = new ThreadLocal<>();

        public String getLanguage() {
            return String.valueOf(LANGUAGE.get());
        }
    }

    /** Has its content only for the first reader, and no field that shows a stream. */
    static final class Download implements DataSource {
        private String content = "scan";

        @Override
        public InputStream getInputStream() {
            byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
            content = "";
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            throw new IOException("A download cannot be changed");
        }

        @Override
        public String getContentType() {
            return "application/octet-stream";
        }

        @Override
        public String getName() {
            return "scan";
        }
    }

    @Path("xml-orders")
    @Produces({"application/xml", "application/json"})
    @ApplicationScoped
    @Transactional
    @Hiders.Pausable
    @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public static class Orders {
        @POST
        @Path("kinds/{kind}")
        public Response respond(@HeaderParam(KEY) String key, @PathParam("kind") ResponseKind kind) {
            return kind.create();
        }

        @POST
        @Path("negotiated")
        public Response negotiate(@HeaderParam(KEY) String key) {
            return Response.ok(new ResponseKind.XmlBean()).build();
        }

        @POST
        @Path("list")
        public List<ResponseKind.XmlBean> list(@HeaderParam(KEY) String key) {
            return List.of(new ResponseKind.XmlBean());
        }

        @POST
        @Path("element")
        public JAXBElement<String> element(@HeaderParam(KEY) String key) {
            return new JAXBElement<>(
                    new QName("id"), String.class, UUID.randomUUID().toString());
        }

        @POST
        @Path("number")
        @Produces("text/plain")
        public long number(@HeaderParam(KEY) String key) {
            return key.hashCode();
        }

        @POST
        @Path("once/{entity}")
        public Response writeOnce(@HeaderParam(KEY) String key, @PathParam("entity") String entity) {
            Map<String, Object> entities = Map.of(
                    "callback",
                    new Counted(),
                    "source",
                    new WithSource(),
                    "attachment",
                    new WithAttachment(),
                    "cursor",
                    new WithCursor());
            return Response.ok(entities.get(entity)).build();
        }

        @POST
        @Path("json/listed-first")
        @Produces({"application/json", "application/xml"})
        public Owned listJsonFirst(@HeaderParam(KEY) String key) {
            return new Owned();
        }

        @POST
        @Path("json/ranked-first")
        @Produces({"application/xml;qs=0.5", "application/json"})
        public Receipt rankJsonFirst(@HeaderParam(KEY) String key) {
            return new Receipt();
        }

        @POST
        @Path("json/traced")
        @Produces("application/json")
        @Traced
        public LocalizedTicket trace(@HeaderParam(KEY) String key) {
            return new LocalizedTicket();
        }

        @POST
        @Path("located")
        @Located
        public Receipt locate(@HeaderParam(KEY) String key) {
            return new Receipt();
        }

        @POST
        @Path("written")
        @Produces("application/x-hiring")
        public Response writeItself(@HeaderParam(KEY) String key) {
            return Response.ok(new Hirings.Employee()).build();
        }
    }

    /** Holds the first response to a request, and the key whose record is as a crash would have left it. */
    private record Crashed(String path, String key, String response) {}

    @Test
    void retryAfterACrash_getsTheFirstResponse_onAnotherNode(@TempDir File directory) throws Exception {
        File records = new File(directory, "records.sql");
        Stream<String> ofKinds =
                Stream.of(ResponseKind.values()).filter(ResponseKind::isXml).map(kind -> "kinds/" + kind);
        List<Crashed> firsts;
        try (RetryNode node = startOrders()) {
            firsts = Stream.concat(ofKinds, Stream.of("negotiated", "list", "element"))
                    .map(path -> crash(node, path))
                    .toList();
            node.saveRecords(records);
        }
        try (RetryNode node = startOrders()) {
            node.loadRecords(records);

            assertThat(firsts).allSatisfy(first -> {
                assertThat(first.response()).matches("(?s)20. \\[application/xml.*<\\?xml.*");
                // The interceptor that holds the request needs an equal entity, which this body does not give.
                boolean isRestorable = !first.path().equals("kinds/XML_GENERATED_ID");
                assertThat(retry(node, first.path(), first.key()))
                        .contains(isRestorable ? first.response() : "answer-gone");
                assertThat(retry(node, first.path(), UUID.randomUUID().toString()))
                        .isNotEqualTo(first.response());
            });
        }
    }

    @Test
    void primitiveResultBesideXml_isReplayed() throws Exception {
        try (RetryNode node = startOrders()) {
            Crashed first = crash(node, "number");

            assertThat(retry(node, first.path(), first.key()))
                    .isEqualTo(first.response())
                    .contains(String.valueOf(first.key().hashCode()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"json/listed-first", "json/ranked-first"})
    void jsonBesideXml_isReplayedAsJson(String path) throws Exception {
        try (RetryNode node = startOrders()) {
            Crashed first = crash(node, path);

            assertThat(retry(node, path, first.key()))
                    .isEqualTo(first.response())
                    .contains("application/json");
        }
    }

    @Test
    void entityThatAFilterNeeds_isRestoredForIt() throws Exception {
        try (RetryNode node = startOrders()) {
            String key = UUID.randomUUID().toString();
            String first = send(node, "located", key).join();

            assertThat(retry(node, "located", key)).isEqualTo(first).contains("urn:uuid:");
        }
    }

    @Test
    void entityThatOnlyJaxbWritesForItsCaller_isRebuiltForAnother() throws Exception {
        try (RetryNode node = startOrders()) {
            String first = greet(node, "alice");

            assertThat(greet(node, "alice")).isEqualTo(first).contains("Hello alice");
            assertThat(greet(node, "bob")).contains("Hello bob").doesNotContain("alice");
        }
    }

    private static String greet(RetryNode node, String user) {
        Map<String, String> headers = new HashMap<>(node.login(user));
        headers.put(KEY, "greeting");
        return describe(node.post("xml-greetings", headers).join());
    }

    @Test
    void entityThatCanBeWrittenOnlyOnce_isNotWrittenBeforeItsResponse() throws Exception {
        try (RetryNode node = startOrders()) {
            assertThat(crash(node, "once/source").response()).contains("<scan>").doesNotContain("<scan></scan>");
            assertThat(crash(node, "once/attachment").response())
                    .contains(Base64.getEncoder().encodeToString("scan".getBytes(StandardCharsets.UTF_8)));
            assertThat(crash(node, "once/cursor").response()).contains("<row>first</row>");
            Crashed counted = crash(node, "once/callback");
            // JAXB may call the callback of a root element more than once for one document.
            Counted writtenOnce = new Counted();
            JAXB.marshal(writtenOnce, Writer.nullWriter());

            assertThat(counted.response()).contains("<writes>" + writtenOnce.writes + "</writes>");
            assertThat(retry(node, counted.path(), counted.key())).contains("answer-gone");
        }
    }

    @Test
    void undeclaredFilter_isNamedAsTheCause() throws Exception {
        try (RetryNode node = startOrders()) {
            Crashed first = crash(node, "json/traced");

            assertThat(retry(node, first.path(), first.key())).contains("answer-gone");
            assertThat(node.log()).contains("Tracing is not declared repeatable");
        }
    }

    @Test
    void ownWriter_isNamedAsTheCause() throws Exception {
        try (RetryNode node = new RetryNode(FOR_CRASHES, Orders.class, Hiders.class, Disturbances.class)) {
            Crashed first = crash(node, "written");

            assertThat(first.response()).contains("salary=");
            assertThat(retry(node, first.path(), first.key())).contains("answer-gone");
            assertThat(node.log()).contains("HidingWriter is not declared repeatable");
        }
    }

    @Test
    void retry_getsTheFirstResponse_behindOrdinaryFilters(@TempDir File directory) throws Exception {
        File records = new File(directory, "records.sql");
        List<Sent> firsts;
        try (RetryNode node = new RetryNode(Purchases.class, OrdinaryFilters.class)) {
            firsts = OrdinaryCases.xmlCases(1).stream().map(node.cases()::first).toList();

            assertThat(firsts).flatMap(node.cases()::breaches).isEmpty();
            assertThat(firsts)
                    .filteredOn(first -> first.of().sharesKey())
                    .flatMap(first -> node.cases().leaks(first, "bob"))
                    .isEmpty();
            node.saveRecords(records);
        }
        try (RetryNode node = new RetryNode(Purchases.class, OrdinaryFilters.class)) {
            node.loadRecords(records);

            assertThat(firsts).flatMap(node.cases()::breaches).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hiddenField_staysHidden(boolean allowsGuests) throws Exception {
        Map<String, String> settings = Map.of(RetryNode.ALLOW_ANONYMOUS, String.valueOf(allowsGuests));
        try (RetryNode node = new RetryNode(settings, Hirings.class, Hiders.class, Disturbances.class)) {
            assertThat(HiddenFieldCases.xmlCases(1))
                    .flatMap(new HiddenFieldCases(node, allowsGuests)::breaches)
                    .isEmpty();
        }
    }

    @Test
    void hiddenField_staysHidden_afterACrash() throws Exception {
        try (RetryNode node = new RetryNode(FOR_CRASHES, Hirings.class, Hiders.class, Disturbances.class)) {
            assertThat(new HiddenFieldCases(node)
                            .findBreachesAfterCrash(HiddenFieldCases.xmlCases(1), node::saveNewestRecord))
                    .isEmpty();
        }
    }

    private static RetryNode startOrders() throws Exception {
        return new RetryNode(FOR_CRASHES, Orders.class, Disturbances.class);
    }

    /** Sends a first request, and then undoes what was stored after its commit. */
    private static Crashed crash(RetryNode node, String path) {
        String key = UUID.randomUUID().toString();
        node.post("disturbances/hold/committed-" + key, Map.of()).join();
        CompletableFuture<String> first = send(node, path, key);
        node.post("disturbances/await/committed-" + key, Map.of()).join();
        Runnable restoreRecord = node.saveNewestRecord();
        node.post("disturbances/release/committed-" + key, Map.of()).join();
        String response = first.join();
        assertThat(retry(node, path, key)).isEqualTo(response);
        restoreRecord.run();
        return new Crashed(path, key, response);
    }

    private static String retry(RetryNode node, String path, String key) {
        Eventually.holds(
                Duration.ofMinutes(1), () -> !send(node, path, key).join().contains("in-progress"));
        return send(node, path, key).join();
    }

    private static CompletableFuture<String> send(RetryNode node, String path, String key) {
        Map<String, String> headers = new HashMap<>(Wire.newHeaders());
        headers.put(KEY, key);
        headers.put("Accept", path.startsWith("json/") ? "*/*" : "application/xml, application/x-hiring, text/plain");
        return node.post("xml-orders/" + path, headers).thenApply(XmlReplayTest::describe);
    }

    private static String describe(HttpResponse<byte[]> response) {
        return response.statusCode() + " " + response.headers().allValues("Content-Type")
                + response.headers().allValues("Location") + Wire.body(response);
    }
}
