// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt;

import java.io.IOException;
import java.nio.file.Path;

import io.idempotent.it.cmt.app.EnterpriseApplication;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The classes of the application beside this package, and some from the documentation, on the libraries of the sample. */
final class EnterpriseWar {

    private static final String PERSISTENCE = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="purchases">
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
                </properties>
              </persistence-unit>
            </persistence>
            """;

    private static final String DESCRIPTOR = """
            <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
              <assembly-descriptor>
                <container-transaction>
                  <method><ejb-name>DescribedDesk</ejb-name><method-name>*</method-name></method>
                  <trans-attribute>NotSupported</trans-attribute>
                </container-transaction>
              </assembly-descriptor>
            </ejb-jar>
            """;

    private EnterpriseWar() {}

    static Path write(Path documented, Path file) throws IOException {
        WebArchive war = TestArchives.war(
                        Libraries.ownAndRedisson(), "idempotent.datasource=java:comp/DefaultDataSource")
                .addPackage(EnterpriseApplication.class.getPackage())
                .addAsResource(new StringAsset(PERSISTENCE), "META-INF/persistence.xml")
                .addAsWebInfResource(new StringAsset(DESCRIPTOR), "ejb-jar.xml");
        return TestArchives.write(TestArchives.addClasses(war, documented, ".*/shop/.*"), file);
    }
}
