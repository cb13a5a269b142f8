// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.util.List;

import io.idempotent.it.archive.Ee11Compiler;
import io.idempotent.it.archive.ShopWar;
import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;

import static org.assertj.core.api.Assertions.assertThat;

/** Applications with a Jakarta Data repository, by what implements it. */
enum JakartaData {
    BY_THE_SERVER("-proc:none"),
    BY_HIBERNATE("-processor org.hibernate.processor.HibernateProcessor");

    static final String REJECTION = "IDEMPOTENT-391 shop.Bookings";

    static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>%s</jta-data-source>
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
                </properties>
              </persistence-unit>
            </persistence>
            """.formatted(Shop.DATASOURCE);

    private static final String ENTITY = """
            @jakarta.persistence.Entity
            public class Booking {
                @jakarta.persistence.Id
                public String id = java.util.UUID.randomUUID().toString();
            }
            """;

    private static final String REPOSITORY = """
            import jakarta.data.repository.*;

            @Repository
            public interface Bookings extends BasicRepository<Booking, String> {
                @Insert %s
                void add(Booking booking);
            }
            """;

    private static final String RESOURCE = """
            import jakarta.ws.rs.*;

            @Path("bookings")
            @jakarta.enterprise.context.RequestScoped
            @jakarta.transaction.Transactional
            public class Desk {
                @jakarta.inject.Inject
                Bookings bookings;

                @POST @Path("{order}") %s
                public String book(@PathParam("order") String order) {
                    Booking booking = new Booking();
                    bookings.add(booking);
                    return booking.id;
                }

                @GET
                public String count() {
                    return String.valueOf(bookings.findAll().count());
                }
            }
            """;

    private final String options;

    JakartaData(String options) {
        this.options = options;
    }

    /** Without a key, since Hibernate's processor would copy it without its quotes. */
    Deployment annotatedRepository() {
        return war("annotated", "@io.idempotent.Idempotent", "").refused();
    }

    Deployment annotatedCaller() {
        return war("bookings", "", "@io.idempotent.Idempotent(key = \"#{order}\")");
    }

    private Deployment war(String name, String onRepository, String onResource) {
        return new ShopWar(name, "")
                .with(Ee11Compiler.compile(
                        List.of(options.split(" ")),
                        ENTITY,
                        REPOSITORY.formatted(onRepository),
                        RESOURCE.formatted(onResource)))
                .resource("META-INF/persistence.xml", UNIT)
                .write();
    }

    static void assertBooksOnce(Http http) {
        ServerSuite.assertSameResponse(http.call("bookings/A"), http.call("bookings/A"), 200);
        assertThat(http.get("bookings")).isEqualTo("1");
    }
}
