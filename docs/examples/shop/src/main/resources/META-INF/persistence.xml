<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <!-- This unit uses the server's default datasource. Do not name java:comp/DefaultDataSource here, because
         Payara could then roll back the writes of a REQUIRES_NEW EJB with those of its caller. -->
    <properties>
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
    </properties>
  </persistence-unit>
</persistence>
